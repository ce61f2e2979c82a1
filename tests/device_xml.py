"""The XML of single devices, as an administrator would give it to ``virsh``."""


def hostdev_xml(address, *, managed):
    domain, bus, slot, function = address.replace(".", ":").split(":")
    return (
        f'<hostdev mode="subsystem" type="pci" managed="{"yes" if managed else "no"}"><source>'
        f'<address domain="0x{domain}" bus="0x{bus}" slot="0x{slot}" function="0x{function}"/></source></hostdev>'
    )
