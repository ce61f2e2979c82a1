"""Advice for command lines that other programs have taught: `jetbridge rm`, or a server's name in the wrong place."""

from __future__ import annotations

_ADVICE = {
    "ls ps show info describe": "`jetbridge list` shows your servers",
    "rm del remove destroy terminate": "`jetbridge delete NAME` deletes a server, with its files",
    "create new run": "`jetbridge launch NAME` creates a server",
    "shutdown poweroff halt down kill pause suspend": "`jetbridge stop NAME` stops a server, and keeps its files",
    "resume boot wake": "`jetbridge start NAME` starts a stopped server",
    "restart reboot": "`jetbridge ssh NAME -- sudo reboot` restarts a server, which keeps its GPU",
    "connect shell exec attach": "`jetbridge ssh NAME` opens a shell in a server",
    "cp scp rsync copy upload download": "`jetbridge ssh --help` says how to set up scp and rsync",
    "notebook lab jupyterlab": "`jetbridge jupyter NAME` opens JupyterLab",
    "log logs": "`jetbridge notices` says what happened to your servers, and `jetbridge console NAME` shows a screen",
    "gpu gpus flavors avail available": "`jetbridge capacity` shows the GPUs",
    "resize change-gpu": "`jetbridge change-flavor NAME --gpu MODEL` changes the GPUs of a stopped server",
    "extend renew": "`jetbridge deadline NAME --extend 2h` asks for more time",
    "wait watch": "`jetbridge queue` shows the requests that wait",
    "cancel": "`jetbridge queue --cancel NAME` leaves the queue",
}
FOR_COMMAND = {word: advice for words, advice in _ADVICE.items() for word in words.split()}
"""By words that are no commands. Their nearest spellings mislead: `restore` is near to `remove` and `restart`."""

FOR_EXTRA_ARGUMENT = {
    "jetbridge status": "`jetbridge list` shows the state of your servers.",
    "jetbridge list": "It lists all servers of your project, and takes no name.",
    "jetbridge deadline": "To ask for more time, write --extend 2h.",
    "jetbridge launch": "Give one name. To choose a GPU, write --gpu MODEL.",
    **{f"jetbridge {verb}": "Name one server at a time." for verb in ("stop", "start", "delete")},
}
