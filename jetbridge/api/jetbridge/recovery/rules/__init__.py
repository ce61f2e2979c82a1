"""What a recovery refuses, and what it plans. Pure: the callers read the facts, and carry out the verdict.

A rule named ``require_...`` raises the error that the API's user gets.

- ``save_checks.py``: whether a server can be saved to an archive.
- ``data_state.py``: whether a server or volume has its files, as far as its record tells.
- ``restore_checks.py``: whether a restore may give an archive's data to these servers and volumes.
- ``import_checks.py``: which networks and security groups an imported server gets, and whether it has room.
- ``destination.py``: the host that gets the data, and what a restored server claims there.
- ``saved_hardware.py``: the flavor and the image properties that suit an archive.
- ``disk_checks.py``: which unused disk is meant, and whether it may be recovered or discarded.
- ``disk_owner.py``: the server that gets an unused disk, and the flavor and system of its request.
- ``after_recovery.py``: whether a recovered server runs, and which volumes and CDs it gets.
- ``adoption_items.py``: the changes that hosts report, and the starts that an earlier adoption owes.

``model/recovery.py`` finds the risks that need consent, and ``model/adoption.py`` gives each change its goal.
"""
