"""Reads what `jetbridge nova import` copies, and finds what would mean something else in Jetbridge."""
