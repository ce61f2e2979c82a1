"""Gives servers and volumes the disks that a host or the image store still has, and the database has lost track of.

- ``unused_disks.py`` lists those disks.
- ``disk_recovery.py`` starts the recovery of one, and ``guest_volumes.py`` attaches the volumes that its guest has.
- ``other_copies.py`` handles a volume's file on another host than the recorded one.
"""
