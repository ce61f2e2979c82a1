"""Benchmarks that measure Jetbridge and Nova in the same run. See docs/reference/performance.md."""
