"""Stores the objects of a Nova cloud. Each module has one kind, and never changes a value that exists."""
