"""Tests that kill the service at every point of every step: `make suite NAME=kill`."""
