"""Joined hosts: the control plane runs their ``ComputeAgent``, and each host runs only a thin agent."""
