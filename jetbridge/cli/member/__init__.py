"""The commands of a project's members. They only talk to the API."""
