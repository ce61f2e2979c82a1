"""The words of the sentences that only notices use. ``template.py`` has the syntax."""

from __future__ import annotations

from jetbridge.sentences.wording import Words

WORDS = {
    "started.after_wait": Words("The server's turn has come, and it is running[ until {until:time}]"),
    "failed.start": Words("The server could not be started when its turn came", "start"),
    "failed.create": Words("The server could not be created when its turn came", "recreate"),
    "soon.time_limit": Words("The server will be stopped at {at:time}, when its time limit is reached"),
    "soon.idle": Words("The server is idle, and may be stopped from {at:time}", "keep"),
    "soon.reservation_end": Words("The server will be stopped at {at:time}, when its reservation ends"),
    "reservation.begins": Words("The reservation[ {reservation}] begins at {at:time}"),
    "reservation.at_risk": Words(
        "The reservation[ {reservation}] from {at:time} is at risk, because a host or a GPU is out of service",
        "ask_admin",
    ),
}
