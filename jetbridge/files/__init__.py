"""Small tools for local files."""
