"""Sets up Jetbridge on one machine, and holds the files that ship for that."""
