"""A real OpenSSH server with its own keys. It listens on no port: the client starts it for each connection."""

import os
import subprocess
from pathlib import Path


def ssh_command(folder: Path, root: Path) -> str:
    """Return an ssh command that reaches the server under any host name, confined by rrsync to reading ``root``."""
    folder.mkdir()
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(exist_ok=True)  # sshd's empty chroot
    for name in ("host", "user"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / name], check=True)
    (folder / "authorized").write_text(f'restrict,command="rrsync -ro {root}" {(folder / "user.pub").read_text()}')
    (folder / "known").write_text(f"* {(folder / 'host.pub').read_text()}")
    (folder / "sshd").write_text(
        f"HostKey {folder}/host\nAuthorizedKeysFile {folder}/authorized\nStrictModes no\nAuthenticationMethods publickey\n"
    )
    (folder / "ssh").write_text(
        f"ProxyCommand /usr/sbin/sshd -i -f {folder}/sshd\nIdentityFile {folder}/user\nIdentitiesOnly yes\n"
        f"IdentityAgent none\nUserKnownHostsFile {folder}/known\n"
    )
    return f"ssh -F {folder}/ssh"
