"""The command line: one module per command group."""

import gc

# A short command then ends before the first garbage collection, which would only walk its imports. This must precede
# the import of Typer. A service sets its own thresholds once it has started.
gc.set_threshold(100_000)
