"""What a running guest has reported about itself, and what its owner should do about it. Pure."""
