"""Advice for command lines that other programs have taught: `jetbridge rm`, or a server's name in the wrong place."""

from __future__ import annotations


def _elsewhere(in_console: str, command: str) -> str:
    return (
        f"Use {in_console} in the web console, whose address `jetbridge whoami` shows. With python-openstackclient,"
        f" use `openstack {command}`"
    )


_ADVICE = {
    "ls ps show info describe": "`jetbridge list` shows your servers",
    "server vm vms instance instances": "Leave that word out, as in `jetbridge list` or `jetbridge launch NAME`",
    "rm del remove destroy terminate": "`jetbridge delete NAME` deletes a server, with its files",
    "create new": "`jetbridge launch NAME` creates a server",
    "job submit sbatch srun": "`jetbridge run NAME -- COMMAND` submits a job, and `jetbridge jobs` shows its state",
    "squeue sacct history": "`jetbridge jobs` shows the jobs that wait, run and have run",
    "scancel": "`jetbridge jobs NAME --cancel NUMBER` cancels a job",
    "shutdown poweroff halt down kill pause suspend": "`jetbridge stop NAME` stops a server, and keeps its files",
    "release shelve": "`jetbridge stop NAME` gives back a server's GPUs, and keeps its files",
    "resume boot wake unshelve": "`jetbridge start NAME` starts a stopped server",
    "chown transfer": "`jetbridge give NAME USER` gives a server to another member",
    "restart reboot": "`jetbridge ssh NAME -- sudo reboot` restarts a server, which keeps its GPU",
    "connect shell exec attach": "`jetbridge ssh NAME` opens a shell in a server",
    "download get pull": "`jetbridge fetch NAME PATH` copies files from a server",
    "cp scp sftp rsync copy upload code ssh-config config-ssh": "After `jetbridge ssh --setup`, scp, rsync and editors reach NAME.jetbridge",
    "notebook lab jupyterlab": "`jetbridge jupyter NAME` opens JupyterLab",
    "log tail output": "`jetbridge logs NAME` shows the output of a job, and `jetbridge console NAME` shows a screen",
    "gpu gpus flavors avail available": "`jetbridge capacity` shows the GPUs",
    "resize change-gpu": "`jetbridge change-flavor NAME --gpu MODEL` changes the GPUs of a stopped server",
    "extend renew": "`jetbridge deadline NAME --extend 2h` asks for more time",
    "wait watch": "`jetbridge queue` shows the requests that wait",
    "cancel": "`jetbridge queue --cancel NAME` leaves the queue, and `jetbridge jobs NAME --cancel NUMBER` cancels a job",
    "me id account": "`jetbridge whoami` shows your user and project",
    "signin sign-in log-in": "`jetbridge login` accepts your invitation",
    "signout sign-out log-out logoff": "`jetbridge logout` removes your login from this computer",
    "passwd password": "`jetbridge user passwd` changes your password",
    "volume": f"`jetbridge volumes` lists them. {_elsewhere('the page Volumes', 'volume --help')}",
    "snapshot snapshots clone": _elsewhere("a server's action Snapshot", "server image create NAME"),
    "images": _elsewhere("the page Images", "image list"),
    "rename": "With python-openstackclient, use `openstack server set --name NEW NAME`",
    "rebuild reinstall": _elsewhere("a server's action Rebuild", "server rebuild --help"),
    "security security-group security-groups firewall": _elsewhere("the page Network", "security group --help"),
    "floating floating-ip floating-ips": "With python-openstackclient, use `openstack floating ip --help`",
    "key keys keypair keypairs": "`jetbridge launch` registers your SSH key, and `jetbridge rekey` gives a server a new one",
}
FOR_COMMAND = {word: advice for words, advice in _ADVICE.items() for word in words.split()}
"""By words that are no commands. Their nearest spellings mislead: `restore` is near to `remove` and `restart`."""

FOR_SUBCOMMAND = {
    "jetbridge image": f"{_elsewhere('the page Images', 'image --help')}.",
    "jetbridge flavor": "`jetbridge capacity` lists the GPUs' flavors, and `openstack flavor` has more commands.",
}
"""For the groups that have only some of the commands of OpenStack's group of the same name."""

FOR_EXTRA_ARGUMENT = {
    "jetbridge queue": "To leave the queue, write --cancel NAME.",
    "jetbridge status": "`jetbridge list` shows the state of your servers.",
    "jetbridge list": "It lists all servers of your project, and takes no name.",
    "jetbridge volumes": f"It only lists them. {_elsewhere('the page Volumes', 'volume --help')}.",
    "jetbridge deadline": "To ask for more time, write --extend 2h.",
    "jetbridge jobs": "To cancel a job, write NAME --cancel NUMBER. `jetbridge logs NAME --job NUMBER` reads one.",
    "jetbridge logs": "To choose a job, write --job NUMBER.",
    "jetbridge launch": "Give one name. To choose a GPU, write --gpu MODEL. The command of a job follows --.",
    "jetbridge run": "Write -- before the command, as in `jetbridge run train -- python train.py`.",
    **{f"jetbridge {verb}": "Name one server at a time." for verb in ("stop", "start")},
}


def for_usage_error(error_class: str, command: str) -> str | None:
    """Return the advice for an error of the parser. An extra argument and an unknown command are a plain UsageError."""
    if error_class == "UsageError" or (error_class, command) == ("NoSuchOption", "jetbridge run"):
        return FOR_EXTRA_ARGUMENT.get(command) or FOR_SUBCOMMAND.get(command)
    return None
