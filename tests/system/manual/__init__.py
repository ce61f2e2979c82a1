"""The manual's transcripts, and a team's first week and term."""
