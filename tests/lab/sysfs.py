"""Reads the lab's PCI devices from sysfs, without Jetbridge's code."""

from typing import Any

from lab.machine import Machine


def by_sysfs(machine: Machine) -> dict[str, tuple[Any, ...]]:
    output = machine.run(
        "cd /sys/bus/pci/devices; for a in *; do read v <$a/vendor; read d <$a/device; read n <$a/numa_node;"
        " echo $a $v $d $n $(readlink $a/iommu_group || echo -) $(readlink $a/driver || echo -); done",
    )
    found: dict[str, tuple[Any, ...]] = {}
    for line in output.splitlines():
        address, vendor, product, node, group, driver = line.split()
        found[address] = (
            vendor.removeprefix("0x"),
            product.removeprefix("0x"),
            None if int(node) < 0 else int(node),
            None if group == "-" else group.rsplit("/", 1)[-1],
            None if driver == "-" else driver.rsplit("/", 1)[-1],
        )
    return found
