"""Explains a span: its purpose, the data it carried, and whether it caused a failure or was part of a rollback. Pure.

A journey is the trace of one request, and a hop is one of its spans. ``Span.what`` is the span's operation name, and
``Span.essentials`` holds its attributes.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta

from jetbridge.accelerator.profile import PROFILE
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.holdings import VGPU, Holding
from jetbridge.db.verdicts import StoredVerdict
from jetbridge.journey.tree import Step
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.span import Span
from jetbridge.model.workflow import SELECT_HOST
from jetbridge.model.workflow.common import FIND_HOST
from jetbridge.placement.groups import groups_of
from jetbridge.views.console_journeys import DeviceRequestForm

HOPS = {
    "api": ("Accept the request", "The API checks the caller and the request, stores it, and responds before the work is done."),
    "scheduler select_destinations": ("Choose a host", "The scheduler filters the hosts by their free devices and ranks those that pass. Filtering consumes no device."),
    "scheduler select_move": ("Choose a host", "The scheduler finds a host with free devices. The server keeps its present devices meanwhile."),
    "scheduler check_move": ("Check that it fits", "The API asks first, so that it can refuse a request that cannot succeed."),
    "scheduler promised_disk": ("Check the promises", "The scheduler says how much of the host's free space reservations and waiting requests will need."),
    "scheduler check_devices": ("Check the promises", "The server gets no further device that is promised to another."),
    "scheduler check_request": ("Check the reservations", "A reservation for the server must have room for its new flavor."),
    "scheduler try_remedies": ("Try the advice", "The scheduler checks which servers the caller could free to let the refused request start."),
    "scheduler serve_queue": ("Serve the queue", "The scheduler checks whether free devices let a waiting request start."),
    "placement GET /resource_providers": ("Find resource providers", "Placement reports which providers have the free resources and the traits that the request needs."),
    "placement GET /allocations": ("Read the allocation", "Placement reports what is allocated to this server."),
    "placement PUT /allocations": ("Reserve the resources", "Placement records the whole allocation or none of it, so two schedulers cannot promise the same resource."),
    "placement POST /allocations": ("Transfer the allocation", "Placement moves resources between the server and its migration in one transaction."),
    "placement DELETE /allocations": ("Delete the allocation", "Any resources that Placement reserved for this server become free."),
    "accelerator GET /device_profiles": ("Read the device profile", "Each group of the profile becomes a request to Placement."),
    "accelerator POST /accelerator_requests": ("Create accelerator requests", "The accelerator service creates one request (ARQ) for each device of the profile."),
    "accelerator PATCH /accelerator_requests": ("Bind the accelerator requests", "The accelerator service assigns a device of the chosen provider to each request."),
    "accelerator GET /accelerator_requests": ("Read the accelerator requests", "A bound request has an attach handle: the address of its device."),
    "accelerator DELETE /accelerator_requests": ("Delete the accelerator requests", "The accelerator service frees their devices."),
    "network bind": ("Bind the port", "The network service records the port's host and, for SR-IOV, its virtual function."),
    "network release": ("Free the port", "The port is unbound, or deleted if it was created for this server."),
    "volume create_volume": ("Create the volume", "The volume service creates it empty, or from an image or a snapshot."),
    "volume delete_volume": ("Delete the volume", "Only a volume that was marked for deletion with its server, or made for a failed build, is deleted."),
    "volume create_attachment": ("Reserve the volume", "The volume service records the server, so no other guest can get the volume."),
    "volume connect_attachment": ("Connect the volume", "The volume service says how the host reaches the data."),
    "volume complete_attachment": ("Mark the volume as in use", "The guest has the disk."),
    "volume delete_attachment": ("Delete the attachment", "The volume becomes available once no guest has it."),
    "libvirt node_devices": ("Inspect the host's devices", "The agent verifies that the hardware still matches its records."),
    "libvirt create_mdev": ("Create the vGPU", "The GPU's driver creates a mediated device, which is identified by a UUID."),
    "libvirt destroy_mdev": ("Remove the vGPU", "Its share of the card becomes free."),
    "libvirt create_root_disk": ("Create the root disk", "The guest's disk is created from its image."),
    "libvirt create_rescue_disk": ("Create the rescue disk", "A temporary disk is created from the rescue image, with a config drive for its login."),
    "libvirt plug_rescue_disks": ("Attach the server's disks", "The rescue system has mounted its own root, so it cannot mistake the server's for it."),
    "libvirt fetch_volume": ("Copy a volume", "Its allocated data is copied from the other host and verified."),
    "libvirt deactivate_volume": ("Take the old file out of use", "It is renamed, so that no guest can write to it."),
    "libvirt fetch_disk": ("Copy a disk", "The disk is copied from the source host and verified. The original stays in place."),
    "libvirt define_domain": ("Define the guest", "libvirt receives the guest's XML, with an element for each device."),
    "libvirt prepare_shares": ("Prepare the shares", "The agent checks each share's folder. libvirt then starts a virtiofsd for it, with the share's restrictions."),
    "libvirt start_domain": ("Start the guest", "QEMU opens the devices through VFIO. Once the guest runs, claimed devices become allocated."),
    "libvirt shutdown_domain": ("Shut the guest down", "The guest is asked to power off."),
    "libvirt destroy_domain": ("Power the guest off", "QEMU exits and closes the devices."),
    "libvirt undefine_domain": ("Remove the guest's definition", "libvirt deletes the guest's XML."),
    "libvirt attach_device": ("Add the device to the guest", "libvirt plugs the volume or NIC in, and adds it to the guest's definition."),
    "libvirt detach_device": ("Remove the device from the guest", "The agent waits until libvirt confirms that the guest has let go of it."),
    "libvirt grow_disk": ("Grow the root disk", "The disk file gets its new size. A running guest's QEMU does that itself, and tells the guest."),
    "libvirt copy_cd": ("Copy a CD", "The ISO image is copied into the guest's folder, so that it moves with the guest."),
    "libvirt change_cd": ("Change the CDs", "The guest's drives get their new media, in its definition and while it runs."),
    "libvirt resize_volume": ("Grow the guest's disk", "QEMU tells the running guest the volume's new size."),
    "libvirt export_guest": ("Capture the disks", "All disks are copied from one point in time."),
    "libvirt import_disk": ("Put an imported disk in place", "The disk of the export replaces the new guest's empty one."),
    "libvirt delete_guest_files": ("Delete the guest's disk", "The guest's files are removed from the host."),
}  # fmt: skip
"""The title and explanation of a span, keyed by its target service and operation."""

WORKFLOW_STEPS = {
    "select-host": ("Hand the build to the conductor", "The API has turned the flavor into a request spec. Every later step reads that stored copy."),
    "claim": ("Claim the devices on the host", "The compute agent checks the fit again under the host's lock and assigns specific devices to the server."),
    "stop": ("Delete the server on its host", "The compute agent removes the guest first and frees its devices afterwards."),
    "power-off": ("Stop the server on its host", "A stopped server keeps its devices."),
    "define-again": ("Define the guest again", "The undeleted server gets a guest on its kept disk, and stays stopped."),
    "stop-guest": ("Stop the server and release it", "The guest shuts down. Its GPUs, CPUs and memory then become free, and its disks stay."),
    "give-back": ("Give the devices back", "The devices leave the guest's definition first, and are freed afterwards."),
    "claim-again": ("Claim devices again", "A released server gets equivalent devices on its own host, and starts."),
    "find-host": ("Find the server a host", "An existing server's own host comes first. Hosts on which this request has failed are left out."),
    "end-attempt": ("End the attempt", "After a failure on one host, the request goes back to the scheduler and keeps its place in the queue."),
    "define-guest": ("Define the guest on the new host", "The server stays released."),
    "begin-move": ("Move the server first", "The scheduler chose another host. Only the disks are allocated there for now."),
    "reschedule": ("Choose another host", "The chosen host could not take the disks."),
    "hand-over": ("Prepare the disks for the move", "The old host saves the UEFI variables and the TPM with the disks, and unbinds the ports."),
    "await-copy": ("Wait for a turn to copy", "Each host takes part in a limited number of copies at once."),
    "transfer-disks": ("Bring the disks to the new host", "The old host keeps its copy until the guest has started."),
    "allocate-disks": ("Record the new host", "Placement now counts the disks on both hosts."),
    "schedule-devices": ("Ask for devices on the new host", "The copy has ended, so preemptible servers now make way."),
    "claim-devices": ("Claim devices on the new host", "The server gets equivalent devices there, and starts."),
    "start-guest": ("Start the guest on the new host", "Once it may have run there, the server no longer returns to its old disks."),
    "finish-start": ("Finish the start", "The conductor makes Placement show what the server holds now."),
    "report-owner": ("Report the owner", "Placement counts the server for its new owner."),
    "write-note": ("Describe the server", "The host stores the new flavor, shares or owner next to the disk, for use after a restore."),
    "update-allocation": ("Update the allocation", "The conductor makes Placement show what the server holds now."),
    "wait": ("Wait in the queue", "The request continues when the scheduler has devices for it."),
    "schedule-visit": ("Find room for a fetch", "The server gets a small size on its own host, and no GPUs."),
    "hold-visit": ("Run the guest for a fetch", "It runs while a client renews its lease. The server stays stopped."),
    "close-visit": ("End the fetch", "The server is as it was, with its place in the queue."),
    "await-visit": ("End a fetch first", "The guest that runs for a fetch shuts down before this request goes on."),
    "end-visit": ("End a fetch with the wait", "The guest that runs for a fetch shuts down when its server leaves the queue."),
    "requeue": ("Return to the queue", "A preempted server waits for devices again."),
    "reserve-volumes": ("Reserve the volumes", "No other server can take them while this one waits for a host."),
    "create-volumes": ("Create the volumes", "They are created for the host that the server has claimed."),
    "connect-volumes": ("Connect the volumes", "The volume service records the attachment, and says how the host reaches the data."),
    "renew-volumes": ("Renew the volumes' connections", "Ceph's monitors or the volumes' limits may have changed."),
    "fetch-volumes": ("Fetch the volumes", "Each local volume that is on another host moves to the server's host."),
    "copy-volumes": ("Copy the volumes", "The new host copies their data. The old host still has the valid copies."),
    "switch-volumes": ("Switch to the copy", "The old host takes its file out of use, and the copy becomes the valid one."),
    "return-volumes": ("Return the volumes", "They go back to the old host, with what the guest wrote to them."),
    "recall-volumes": ("Return the unused volumes", "The old host's copies are still up to date, so nothing is copied."),
    "wake-copies": ("Let other copies begin", "Each host takes part in only a few copies at once."),
    "set-firmware": ("Change the firmware", "The host checks that the disk has a boot loader for it. The next start uses it."),
    "grow-root-disk": ("Grow the disk on the host", "The new size already counts in the host's capacity."),
    "change-cds": ("Change the CDs on the host", "The old CD's copy is deleted only after the guest has let go of it."),
    "plug-volume": ("Attach the volume on the host", "The compute agent adds the volume to the guest as a disk."),
    "unplug-volume": ("Detach the volume on the host", "The volume stays attached unless libvirt confirms that QEMU has closed it."),
    "release-volume": ("Free the volume", "A shelved server has no guest to remove it from."),
    "grow-volume": ("Extend the volume on the host", "A stopped guest sees the new size when it starts."),
    "remove-guest": ("Remove the guest first", "Its volumes must be free before the server disappears."),
    "free-volumes": ("Free the volumes", "They keep their data, unless they were marked for deletion with the server."),
    "settle-volumes": ("Settle the attachments", "The conductor completes the attachments that a guest uses, and deletes the others."),
    "send-export": ("Export the server on its host", "The host captures the disks, and offers the file for one download."),
    "schedule": ("Ask for devices", "The conductor asks the scheduler where the server can run."),
    "reserve": ("Claim the destination", "The destination assigns what the server holds, before the guest is interrupted."),
    "shut-down": ("Stop the guest on the source", "A stopped guest leaves its disks in a consistent state."),
    "copy-disks": ("Bring the disks to the destination", "The source keeps its copy until the move is confirmed."),
    "recover-disks": ("Recover the disks", "Disks on shared storage are reused. Otherwise the root disk is created from the image."),
    "allocate": ("Update the allocation", "The conductor gives the server the resources of its destination in Placement."),
    "free-disk": ("Free the unused disk", "A guest that still runs on it is shut down and undefined."),
    "set-aside": ("Stop the server on its present disk", "That disk is kept."),
    "take-disk": ("Bring the recovered disk to the destination", "The original stays until the guest has started."),
    "drop-disk": ("Delete the original of the recovered disk", "The server now has its content."),
    "check-space": ("Check the free space", "The guest keeps running if its disk cannot be copied."),
    "create-image": ("Prepare an image", "The conductor creates the image that will hold the root disk."),
    "upload": ("Save the disk as an image", "The host uploads the root disk."),
    "offload": ("Take the server off its host", "The image is complete, so the devices can be freed."),
    "create-disks": ("Create the new disks", "The old disks are kept until the new guest has started."),
    "check-disk": ("Check the new disk", "The old copy is deleted only if the new one is in place."),
    "check-old-disk": ("Check the old disk", "The server leaves its new disk only if the old one is in place."),
    "halt": ("Stop the new guest", "The guest must be off before the previous one may start."),
    "switch-back": ("Return to the previous claim", "The server owns its previous devices and disks again."),
    "swap-back": ("Put the old disks back", "The new disks are discarded."),
    "restore": ("Restore the guest", "The guest returns to the state it had before the operation."),
    "release": ("Record the result", "The conductor records which devices and disks are no longer needed."),
    "clean": ("Clean up the host", "The host frees those devices and deletes those disks."),
    "finish": ("Finish the operation", "The conductor settles the allocation and the server's status."),
}  # fmt: skip
"""The title and explanation of a span, keyed by the step of ``model.workflow`` that a message starts."""

RETURNED_BUILD = ("Return the failed build", "The host has undone its changes. The conductor tries another host or marks the server as failed.")  # fmt: skip
JOINED_QUEUE = ("Join the queue", "No host has room now, so the scheduler lets the request wait.")
LEFT_QUEUE = ("Leave the queue", "The wait has ended, and the scheduler hands the request back to the conductor.")

DEVICE_KEYS = ("pci_passthrough:alias", "resources", PROFILE)
"""Prefixes of the flavor keys that request devices."""

_ROLLBACK_STEPS = ("halt", "switch-back", "swap-back", "restore", "clean")
_UNDO_VERBS = ("destroy", "undefine", "delete", "release", "clear", "detach")


@dataclass(frozen=True)
class Facts:
    """The database records that explain a request's spans.

    ``devices`` were assigned at some time during the request. ``verdicts`` are the scheduler's filter results.
    ``node`` is the server's current host.
    """

    server: Server
    spec: RequestSpec | None
    devices: Sequence[Holding]
    verdicts: Sequence[StoredVerdict]
    node: ComputeNode | None
    request_id: str


def service_of(name: str) -> str:
    """Return the service of a span's source or target, without its host."""
    return "network" if name == "neutron" else name.partition(":")[0]


def operation_of(what: str) -> str:
    """Return a span's operation without object ids."""
    return "/".join(what.split("/")[:2])


def describe(span: Span) -> tuple[str, str]:
    """Return a title and an explanation."""
    service = service_of(span.target)
    if _returns_build(span):
        return RETURNED_BUILD
    if span.essentials.get("outcome") == "queued":
        return JOINED_QUEUE
    if _leaves_queue(span):
        return LEFT_QUEUE
    known = (
        WORKFLOW_STEPS.get(span.essentials.get("step", ""))
        or HOPS.get(f"{service} {operation_of(span.what)}")
        or HOPS.get(service)
    )
    return known or (span.what[:1].upper() + span.what[1:].replace("_", " "), "")


def _returns_build(span: Span) -> bool:
    is_search = span.essentials.get("kind") == "build" and span.essentials.get("step") in (FIND_HOST, SELECT_HOST)
    return is_search and service_of(span.source) == "compute"


def _leaves_queue(span: Span) -> bool:
    return (service_of(span.source), service_of(span.target)) == ("scheduler", "conductor")


def request_forms(span: Span, facts: Facts) -> list[DeviceRequestForm]:
    """Return the representations of the device request in this span: alias, request, pool, device or xml."""
    service = service_of(span.target)
    found: dict[str, list[str]] = {"xml": span.essentials.get("xml", "").splitlines()}
    if service == "api" and facts.spec:
        extra = facts.spec.flavor.extra_specs
        found["alias"] = [f"{key}={value}" for key, value in extra.items() if key.startswith(DEVICE_KEYS)]
    elif service == "conductor" and span.source == "api" and facts.spec:
        found["request"] = list(_requests(facts.spec))
    elif service == "scheduler":
        ended = span.started_at + timedelta(seconds=span.seconds)
        found["pool"] = [
            f"{each.group.hosts[0]} was {each.group.reason.text}"
            for each in facts.verdicts
            if each.group.reason and each.group.reason.rule == "chosen" and span.started_at <= each.created_at <= ended
        ]
    elif service == "compute":
        found["device"] = [
            f"{each.model} {each.device_key}" for each in facts.devices if span.target == f"compute:{each.host}"
        ]
    return [{"form": form, "value": "\n".join(lines)} for form, lines in found.items() if lines]


def _requests(spec: RequestSpec) -> Iterator[str]:
    of_aliases = [group for request in spec.pci_requests for group in groups_of(request, spec.groups)]
    for request in spec.pci_requests:
        wanted = " or ".join(", ".join(f"{key}={value}" for key, value in each.items()) for each in request.spec)
        classes = {name for group in groups_of(request, spec.groups) for name in group.resources}
        yield f"{request.count} × {', '.join(classes) or request.alias_name or 'port'} ({wanted})"
    for group in spec.groups:
        if group not in of_aliases:
            yield from (f"{amount} × {name}" for name, amount in group.resources.items())


def device_models(facts: Facts) -> list[str]:
    """Return the request's device assignment methods, such as alias passthrough or vGPU."""
    spec = facts.spec
    if spec is None:
        return []
    in_placement = [bool(groups_of(each, spec.groups)) for each in spec.pci_requests if each.alias_name]
    used = {
        "Alias passthrough": False in in_placement,
        "PCI in Placement": True in in_placement,
        "vGPU": any(each.kind == VGPU for each in facts.devices) or any("VGPU" in g.resources for g in spec.groups),
        "Cyborg": PROFILE in spec.flavor.extra_specs or bool(spec.port_profiles),
        "SR-IOV port": any(not each.alias_name for each in spec.pci_requests),
    }
    return [name for name, is_used in used.items() if is_used]


def cause_of(trace: Sequence[Step]) -> int | None:
    """Return the index of the span that caused the request to fail."""
    failed = [index for index, step in enumerate(trace) if step.span.error or _returns_build(step.span)]
    if not failed:
        # The error arose between two calls, so the last span before the rollback is the closest.
        rollback = (
            index
            for index, step in enumerate(trace)
            if step.span.essentials.get("step") in (*_ROLLBACK_STEPS, "release")
        )
        return max(next(rollback, len(trace)) - 1, 0) if trace else None
    resumed = max((index for index, step in enumerate(trace) if _leaves_queue(step.span)), default=0)
    failed = [index for index in failed if index >= resumed] or failed  # ignore the attempts before a wait
    cause = failed[0]
    for index in failed[1:]:  # errors propagate to parent spans, so take the innermost
        if trace[cause].span.error and trace[index].span.parent_id == trace[cause].span.span_id:
            cause = index
    return cause


def is_undo(span: Span, action: str, after_failure: bool) -> bool:
    """Return whether a span of a failed request is part of a rollback. In a server create, every removal is."""
    if span.essentials.get("step") in _ROLLBACK_STEPS:
        return after_failure
    removed = span.what.lower().startswith(_UNDO_VERBS) and not span.error and span.essentials.get("status") != "404"
    return removed and (action == "create" or (after_failure and action != "delete"))
