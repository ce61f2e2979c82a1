"""``jetbridge backups``: nightly backups to a restic repository, and restoring from them."""
