"""Gives servers and volumes the data of an uploaded archive.

Before the upload:

- ``missing_data.py`` asks the hosts which servers and volumes have lost their files.
- ``import_plan.py`` turns the manifest into the request for a new server, and ``origin_image.py`` finds its image.
- ``server_draft.py`` makes a server's record fit the archive, and stores it.

The upload goes to the image store (``upload.py``) or straight to a host (``host_upload.py``).
Then ``handover.py`` starts the workflow in which the server takes its disks.

``server_copy.py`` runs these stages for a new server, and ``single_volume.py`` for a new volume.
"""
