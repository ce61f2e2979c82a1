"""Gives servers and volumes the data of an uploaded archive.

Before the upload:

- ``missing_data.py`` asks the hosts which servers and volumes have lost their files.
- ``import_plan.py`` turns the manifest into the request for a new server, and ``origin_image.py`` finds its image.
- ``server_draft.py`` makes a server's record fit the archive, and stores it.

The upload goes to the image store (``upload.py``) or straight to a host (``host_upload.py``).
Then ``handover.py`` starts the workflow in which the server takes its disks.

``in_place.py`` runs these stages for servers and volumes that keep their IDs, ``server_copy.py`` for a new server, and
``single_volume.py`` for a new volume.
"""
