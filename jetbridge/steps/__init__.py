"""The engine that runs every operation as a workflow of recorded steps."""
