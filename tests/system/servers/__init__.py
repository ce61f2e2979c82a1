"""A server's life: boots, moves, releases and deletes."""
