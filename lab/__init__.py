"""The VFIO lab: stock libvirt passes emulated devices through to real guests.

L1 is the emulated machine with an IOMMU that runs libvirt and Jetbridge. See docs/development/lab.md.
"""
