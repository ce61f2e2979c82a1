"""The conductor's part of each operation."""
