# Mutants that cannot change behaviour, by file, source line and change. `make suite NAME=mutants` skips them.
- file: jetbridge/pci/address.py
  line: "return all(mine in (ANY, theirs) for mine, theirs in zip(self.texts, address.texts, strict=True))"
  changes: [True -> False]
  reason: both sides always have four fields
- file: jetbridge/pci/address.py
  line: "return all(mine in (ANY, theirs) for mine, theirs in zip(self.texts, other.texts, strict=True))"
  changes: [True -> False]
  reason: both sides always have four fields
- file: jetbridge/pci/address.py
  line: "return all(_match(mine, theirs) for mine, theirs in zip(self.texts, address.texts, strict=True))"
  changes: [True -> False]
  reason: both sides always have four fields
- file: jetbridge/pci/device_spec.py
  line: "return False  # no device can have this address"
  changes: [returns None]
  reason: the answer is only ever a condition
- file: jetbridge/pci/pool.py
  line: 'pool.rp_uuid or "",'
  changes: ["'' -> 'x'"]
  reason: a pool with a provider and one without differ in the number of keys, or in the interface, which both come first
- file: jetbridge/numa/cell.py
  line: "available: int = 0"
  changes: [0 -> 1]
  reason: it is compared only between shortages of the same rule and text, and these leave it out all or none
- file: jetbridge/numa/fit.py
  line: "break"
  changes: [break -> continue]
  reason: it saves the work; nothing does better than no harm at all
- file: jetbridge/numa/fit.py
  line: "for guest_cell, (host_cell, plan) in zip(guest.cells, pairs, strict=True):"
  changes: [True -> False]
  reason: a placement has one host cell per guest cell
- file: jetbridge/numa/fit.py
  line: "for cell, plan in zip(cells, row, strict=True):"
  changes: [True -> False]
  reason: a row has one plan per host cell
- file: jetbridge/numa/request.py
  line: "for number, (cell_cpus, cell_memory) in enumerate(zip(cpus, memory, strict=True))"
  changes: [True -> False]
  reason: CPUs and memory are given for as many nodes
- file: jetbridge/numa/search.py
  line: "return False"
  changes: [returns None]
  reason: the answer of augment only decides an or and an all
- file: jetbridge/numa/search.py
  line: "MAX_PLACEMENTS = 512"
  changes: [512 -> 513]
  reason: nothing depends on exactly how much is tried before one gives up
- file: jetbridge/numa/search.py
  line: "MAX_WAYS = 20_000"
  changes: [20000 -> 20001]
  reason: nothing depends on exactly how much is tried before one gives up
- file: jetbridge/numa/search.py
  line: "MAX_CHECKS = 100_000"
  changes: [100000 -> 100001]
  reason: nothing depends on exactly how much is tried before one gives up
- file: jetbridge/numa/search.py
  line: "and (not rest or not demands or any(map(can_complete, extensions(placed, plain.classes))))"
  changes: [not removed]
  reason: without demands the matching has told already that there is a way on
- file: jetbridge/numa/search.py
  line: "shared = dict(zip(groups, self.shared, strict=True))"
  changes: [True -> False]
  reason: there is one group per host
- file: jetbridge/numa/search.py
  line: "alike = _Symmetry(groups, list(zip(classes, signatures, strict=True)))"
  changes: [True -> False]
  reason: there is one class per host
- file: jetbridge/numa/search.py
  line: "kinds = list(zip(groups, fingerprints, strict=True))"
  changes: [True -> False]
  reason: there is one group per host, as many as fingerprints
- file: jetbridge/numa/devices.py
  line: "for weight in {1} if as_vfs.issuperset(members) else whole_card_weights:"
  changes: [1 -> 2]
  reason: it goes only to those who want no parts, and here there are none
- file: jetbridge/numa/devices.py
  line: "MAX_TOGETHER = 3"
  changes: [3 -> 4]
  reason: more sums only end the search sooner
- file: jetbridge/numa/devices.py
  line: "MAX_DEMANDS = 100"
  changes: [100 -> 101]
  reason: more sums only end the search sooner
- file: jetbridge/numa/devices.py
  line: "groups.setdefault(tuple(at in users for supply in supplies for users in supply.users), []).append(at)"
  changes: [In -> NotIn]
  reason: the same requests are of one team
- file: jetbridge/numa/devices.py
  line: "whole_card_weights = {1, min(parts - {0}, default=1), max(parts, default=1)} - {0}"
  changes: [min -> max, 0 -> 1, max -> min, 1 -> 2]
  reason: which sums are made decides only how soon the search ends
- file: jetbridge/numa/devices.py
  line: "for size in dict.fromkeys([1, len(groups), *range(2, min(MAX_TOGETHER, len(groups)) + 1)]):"
  changes: [2 -> 3, Add -> Sub, min -> max, 1 -> 2]
  reason: which sums are made decides only how soon the search ends
- file: jetbridge/numa/devices.py
  line: "yield {at: 1 if at in as_vfs else weight for at in members}"
  changes: [1 -> 2]
  reason: which sums are made decides only how soon the search ends
- file: jetbridge/mdev/capacity.py
  line: "idle=0,"
  changes: [0 -> 1]
  reason: counted once the share is there, two lines below
- file: jetbridge/pci/proximity.py
  line: "_STEP = 2**40"
  changes: [2 -> 3, 40 -> 41]
  reason: every step that is greater than the number of devices does
- file: jetbridge/pci/proximity.py
  line: "_SAME_GROUP_DISCOUNT = {Level.FABRIC: _STEP**10, Level.NODE: _STEP**9, Level.SWITCH: _STEP**8, Level.CARD: _STEP**6}"
  changes: [10 -> 11]
  reason: the highest price may be higher still
- file: jetbridge/pci/proximity.py
  line: "if missing < total(tiers[key]):"
  changes: [Lt -> LtE]
  reason: it saves the work; there is one way to take them all
- file: jetbridge/pci/proximity.py
  line: "break"
  changes: [break -> continue]
  reason: it saves the work; nothing is missing any more
- file: jetbridge/pci/proximity.py
  line: "largest_first = sorted(groups.items(), key=lambda group: 1 if group[0] is None else -prices.free[level, group[0]])"
  changes: [0 -> 1, 1 -> 2]
  reason: no group has fewer free devices than what is of none, and any number above 0 is last
- file: jetbridge/pci/proximity.py
  line: "_REUSE_DISCOUNT = 1"
  changes: [1 -> 2]
  reason: nothing costs less than the lowest price, so that it is only compared with itself
- file: jetbridge/pci/proximity.py
  line: "if count > 0:"
  changes: [Gt -> GtE]
  reason: none of a tier is picked when none is wanted
- file: jetbridge/pci/eligible.py
  line: "apart: bool = False"
  changes: [False -> True]
  reason: it narrows what providers allow, and whoever names providers says whether they are kept apart
- file: jetbridge/numa/order.py
  line: "single_nodes = [cell.id for cell in host.cells if device_counts[cell.id]] if len(guest.cells) == 1 else []"
  changes: ["filter device_counts[cell.id] dropped"]
  reason: cells that have none of the devices come last, and get the same ones of other cells
- file: jetbridge/pci/fit.py
  line: "if pool.dev_type not in VIRTUAL and not pool.wiring and eligible.could_serve(pool, request)"
  changes: [NotIn -> In]
  reason: of a card that could be given whole and in parts the parts are kept, so that enough of them are enough, too
- file: jetbridge/pci/fit.py
  line: "return usable >= request.count > 0"
  changes: [returns None, 0 -> 1]
  reason: the longer way gives the same answer
- file: jetbridge/pci/fit.py
  line: "takes |= {request.request_id: (device,) for request, device in zip(team, devices, strict=True)}"
  changes: [True -> False]
  reason: a team gets as many devices as it has members
- file: jetbridge/pci/iommu.py
  line: 'if member != address and member in reports and not reports[member].get("class", "").startswith(_BRIDGE_CLASSES)'
  changes: ["'' -> 'x'"]
  reason: neither default is a bridge's class
- file: jetbridge/pci/usage.py
  line: 'PROCESS = "process"'
  changes: ["'process' -> 'processx'"]
  reason: a kind is only compared with other kinds, and is never stored, sent or shown
