"""What is wrong with the installation, and how admins are told."""
