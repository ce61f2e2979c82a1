"""What runs in a guest, and what it reports."""
