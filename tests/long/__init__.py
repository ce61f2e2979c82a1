"""Long-running load, failover and randomised tests: `make suite NAME=long`."""
