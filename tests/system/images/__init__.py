"""Images, snapshots and flavors."""
