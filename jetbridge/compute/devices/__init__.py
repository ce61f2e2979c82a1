"""One driver per device kind, behind the interface in ``base``."""
