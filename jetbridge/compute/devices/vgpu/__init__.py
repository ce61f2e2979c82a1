"""vGPUs: mediated devices and vendor-typed VFs."""
