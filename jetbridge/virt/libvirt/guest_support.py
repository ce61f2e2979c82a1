"""Asks libvirt what the host's guests can have: domain capabilities and CPU features."""

from __future__ import annotations

from typing import Any

from lxml import etree

from jetbridge.virt.xml import child_text, parse_xml

_MACHINES = {"x86_64": "q35", "aarch64": "virt"}


def domain_capabilities(libvirt: Any, virt: Any, virt_type: str | None) -> str | None:
    """Describe Jetbridge's default machine. Return None if the driver or the virtualisation type offers none."""
    arch = child_text(parse_xml(virt.getCapabilities()), "host/cpu/arch")
    try:
        return str(virt.getDomainCapabilities(None, arch, _MACHINES.get(arch or ""), virt_type, 0))
    except libvirt.libvirtError as error:
        if error.get_error_code() in (libvirt.VIR_ERR_NO_SUPPORT, libvirt.VIR_ERR_INVALID_ARG):
            return None
        raise


def cpu_features(libvirt: Any, virt: Any, virt_type: str) -> tuple[str, ...]:
    """List all features of the best guest CPU. Capability documents omit those that the model's name implies."""
    document = domain_capabilities(libvirt, virt, virt_type)
    model = parse_xml(document).findall("cpu/mode[@name='host-model']/*") if document else []
    if not model:
        return ()
    cpu = etree.Element("cpu", mode="custom")
    cpu.extend(model)
    expand = libvirt.VIR_CONNECT_BASELINE_CPU_EXPAND_FEATURES
    try:
        expanded = virt.baselineHypervisorCPU(
            None, None, None, virt_type, [etree.tostring(cpu, encoding="unicode")], expand
        )
        cpu = parse_xml(expanded)
    except libvirt.libvirtError as error:
        if error.get_error_domain() == libvirt.VIR_FROM_RPC:
            raise  # any other error means that libvirt cannot expand this model
    return tuple(feature.get("name", "") for feature in cpu.findall("feature[@policy='require']"))
