"""Whole PCI functions, requested by alias or by a port."""
