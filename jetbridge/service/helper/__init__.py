"""The root process that performs a fixed list of privileged actions for the unprivileged agent."""
