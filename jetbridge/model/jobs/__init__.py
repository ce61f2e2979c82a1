"""A server's job, its folder and its result. Pure."""
