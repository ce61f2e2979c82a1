"""Sends notices by mail and chat. It runs in the API's process, which knows the users and their roles."""
