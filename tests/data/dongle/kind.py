# ruff: noqa: F821 - this class goes into jetbridge/db/kinds.py


class _Dongle(DeviceKind):
    _t = tables.dongles.c

    owner = _t.instance_uuid
    in_use = sa.exists().where(_t.compute_node_id == _n.id, _t.instance_uuid.is_not(None))

    def add_to_views(self, conn, views):
        for row in conn.execute(tables.dongles.select().where(self._t.instance_uuid.in_(list(views)))):
            views[row.instance_uuid]["dongles"].append({"held_as": row.address})
            views[row.instance_uuid]["held_as"].append(row.address)

    def counts(self, conn, only):
        for row in conn.execute(tables.dongles.select()):
            group = DeviceGroup("dongle", "Dongle", USED if row.instance_uuid else FREE, row.address if only else "")
            yield row.compute_node_id, group, 1

    def inventories(self, conn, nodes):
        for row in conn.execute(tables.dongles.select()):
            free, traits = int(row.instance_uuid is None), frozenset({OWNER_TRAIT})
            yield row.compute_node_id, DeviceInventory("dongle", row.address, "CUSTOM_DONGLE", free, 1, traits)

    def forget(self, conn, node_id, now):
        conn.execute(tables.dongles.delete().where(self._t.compute_node_id == node_id))
