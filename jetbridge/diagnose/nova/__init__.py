"""Read-only diagnosis of an existing Nova cloud. Nothing here imports Nova."""
