"""Lines of configuration that both `jetbridge scan` and `jetbridge init` propose."""

VGPU_LINES = (
    "",
    "# For vGPUs, choose a type from `jetbridge vgpu types` while the service runs, and restart it.",
    "# `jetbridge flavor generate` then creates the flavor.",
    "#[devices]",
    "#enabled_mdev_types = TYPE",
)
"""The last lines of a proposed configuration, if a card is set up for vGPUs."""
