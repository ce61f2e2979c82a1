"""Probes of a real guest's virtual hardware: its addresses, its drives and its TPM."""

import io
import struct

import pycdlib
from lxml import etree


def machine_and_addresses(xml):
    root = etree.fromstring(xml)
    placed = [each for each in root.xpath("devices/*[address/@type='pci']") if each.get("model") != "pcie-root-port"]
    names = [(each.tag, *each.xpath("@type|mac/@address|target/@dev|source/address/@*")) for each in placed]
    return root.find("os/type").get("machine"), {
        (name, *each.xpath("address/@bus|address/@slot|address/@function"))
        for name, each in zip(names, placed, strict=True)
    }


# Keeps a CD mounted, which locks its tray, and reports what the guest has whenever that changes.
REPORT = b"""
report() {
    cd=$(ls /dev/sr[1-9] 2>/dev/null | tail -n 1)
    label=$(dd if=${cd:-/dev/null} bs=2048 skip=16 count=1 iflag=direct 2>/dev/null | head -c 43 | tail -c 3)
    [ -z "$label" ] || grep -q $cd /proc/mounts || mount -t iso9660 -o ro $cd /mnt
    echo "gib=$(($(cat /sys/block/vda/size) / 2097152)) cd=$label end"
}
while :; do now=$(report); [ "$now" = "$last" ] || echo "$now"; last=$now; sleep 1; done &
"""


def labelled_iso(label):
    iso = pycdlib.PyCdlib()
    iso.new(vol_ident=label)
    iso.add_fp(io.BytesIO(bytes(1 << 20)), 1 << 20, "/DATA.;1")
    iso.write_fp(content := io.BytesIO())
    return content.getvalue()


OWNER, INDEX, PASSWORD_SESSION = "40000001", "01000001", "00000009 40000009 0000 00 0000"


def tpm_command(code, body, missing=0):
    """Return a TPM 2.0 command as escapes for printf. The guest appends the ``missing`` bytes."""
    data = bytes.fromhex(body)
    return "".join(f"\\{byte:03o}" for byte in struct.pack(">HII", 0x8002, 10 + len(data) + missing, code) + data)


NV_DEFINE = tpm_command(0x12A, f"{OWNER} {PASSWORD_SESSION} 0000 000e {INDEX} 000b 00020002 0000 0008")
NV_READ = tpm_command(0x14E, f"{OWNER} {INDEX} {PASSWORD_SESSION} 0008 0000")
NV_WRITE = tpm_command(0x137, f"{OWNER} {INDEX} {PASSWORD_SESSION} 0008", missing=10)
TPM_FUNCTION = """
tpm() { printf "$1" >/command; (dd if=/command bs=4096 >&3; dd bs=4096 count=1 <&3) 3<>/dev/tpm0 2>/dev/null; }"""
