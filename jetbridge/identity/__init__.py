"""Authentication: the password file, tokens and Keystone."""
