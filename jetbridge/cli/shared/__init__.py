"""The options, output and prompts that commands share."""
