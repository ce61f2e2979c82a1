"""Side by side with Nova's released package (docs/development/tests.md)."""
