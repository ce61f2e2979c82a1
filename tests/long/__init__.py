"""Long-running load, failover and randomised tests: `make test-long`."""
