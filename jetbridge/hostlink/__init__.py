"""The link between the control plane and a joined host, which serves the interfaces of ``virt/`` and nothing else."""
