"""Saves the data of servers and volumes, and brings it back: from an archive, or from a disk that a host still has.

A restore begins at ``create`` in ``routes/restores.py``. Its caller is ``jetbridge backups restore --all``, whose
stages are in ``cli/machine/backups/everything.py``. It ends in the workflow ``recovery``, which a host carries out.

    Command                   routes/                  Does the work
    backups run               archives.py, backups.py  the routes themselves
    backups restore --all     restores.py              from_archive/in_place.py
    backups restore NAME      imports.py               from_archive/server_copy.py, single_volume.py
    import                    imports.py               from_archive/import_plan.py, single_volume.py
    disks                     disks.py                 from_disk/unused_disks.py, disk_recovery.py
    adopt                     adoption.py              from_disk/unused_disks.py, disk_recovery.py

``rules/`` decides what is refused and what is planned, without reading or writing anything. To refuse an import, add a
rule to ``rules/import_checks.py``, and call it from ``plan`` in ``import_plan.py``, which runs before the upload.
The docstring of each folder lists its files.
"""
