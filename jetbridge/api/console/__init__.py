"""The web console: its static files and the endpoints that only it uses."""
