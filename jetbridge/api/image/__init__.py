"""The embedded Image API."""
