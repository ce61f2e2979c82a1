"""The routes of recovery, one module for each resource.

- ``archives.py`` streams the archive of a server or volume, and ``backups.py`` records the nightly backup's results.
- ``restores.py`` gives an archive's data to the server it was saved from, and ``imports.py`` to a new one.
- ``disks.py`` recovers or discards one unused disk, and ``adoption.py`` plans the recovery of all that the hosts have.
"""
