"""Enforces the routed network on this machine. Apart from ``lan``, it needs root.

    rows ─> NetworkFeed ─> Planner ─> NetworkSync ══ host call ══> helper ─> Keeper ─> nft, ip, wg

Security groups and floating IPs are host state, and not operations, because one change can touch every host.
``compute/network_feed.py`` polls for changes, and ``model/networks/host_network_plan.py`` builds each host's update. A digest
names the state, so a restart sends nothing again.

``keeper.py`` stores the update, and applies it again whenever it goes missing. It mends only our own tables, bridge,
routes, forwarding and processes. ``problems.py`` names the rest.

dnsmasq cannot keep projects apart, so the rules redirect DNS to ``responder.py``, which knows a guest by its address.
"""
