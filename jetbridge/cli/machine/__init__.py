"""The commands that work on this machine: its set-up, services, database and backups."""
