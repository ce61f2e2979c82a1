"""Creates volumes from an archive, such as that of a single volume, which the nightly backup writes."""

from __future__ import annotations

from dataclasses import replace

from pydantic import TypeAdapter, ValidationError

from jetbridge.api.agents import read_for
from jetbridge.api.call import Call
from jetbridge.api.fields import Description
from jetbridge.api.jetbridge.recovery.from_archive.host_upload import HostUpload, choose_host, volume_target
from jetbridge.api.jetbridge.recovery.from_archive.import_plan import ImportOptions, name_clashes
from jetbridge.api.jetbridge.recovery.from_archive.upload import ImageUpload, Upload, temporary_image
from jetbridge.errors import Conflict, Invalid
from jetbridge.formats import archive
from jetbridge.model.firmware import recorded, with_property
from jetbridge.model.volume import NewVolume, Volume, VolumeStatus
from jetbridge.quota import volumes as volume_quotas
from jetbridge.views.archives import ImportedVolume

_NAME = TypeAdapter[str | None](Description | None)


def wanted(manifest: archive.Manifest, options: ImportOptions) -> archive.Member | None:
    """Return the one volume to create, or None if the import is of a server."""
    if manifest.is_volume:
        return manifest.files[0]
    return next(
        (each for each in manifest.files if options.origin and archive.volume_id_of(each) == options.origin), None
    )


def create(call: Call, reader: archive.Reader, options: ImportOptions, only_check: bool) -> ImportedVolume:
    """Return when the volume has its data."""
    call.require("volume:create")
    member = wanted(reader.manifest, options)
    assert member is not None
    assert member.volume is not None
    if any(value for key, value in vars(options).items() if key not in ("name", "to_host", "origin")):
        raise Invalid("The file holds only a volume. Leave out all options but --name and --project.")
    name = checked_name(options.name or member.volume.name)
    with call.services.database.read() as conn:  # before the upload, which may take hours
        volume_quotas.admit_new(conn, call.services.settings, call.context.project, [member.volume.size_gb])
    warnings = name_clashes(call, None, [name])
    result: ImportedVolume = {
        "kind": "volume",
        "id": None,
        "name": name,
        "exported_at": reader.manifest.created_at,
        "warnings": warnings,
    }
    if only_check:
        return result
    may_boot = reader.manifest.is_volume or member.volume.boot
    firmware = with_property({}, recorded(reader.manifest.properties)) if may_boot else {}
    new = NewVolume(call.services.new_id(), member.volume.size_gb, name, image_metadata=firmware, bootable=may_boot)
    upload: Upload = ImageUpload(call, {member.name: temporary_image(call, member)})
    if options.to_host:
        host = choose_host(call, (), new.size_gb, call.context.project)
        direct = HostUpload(call, {member.name: volume_target(member, host, new.key, new.size_gb)})
        direct.require_space()
        upload, new = direct, replace(new, host=host)
    try:
        upload.receive(reader)
        volume = fill(call, upload, member, new)
    finally:
        upload.discard()
    return {**result, "id": volume.id, "status": volume.status}


def checked_name(name: str | None) -> str | None:
    try:
        return _NAME.validate_python(name)
    except ValidationError:
        raise Invalid("The volume's name is too long or has control characters. Give another with --name.") from None


def fill(call: Call, upload: Upload, member: archive.Member, new: NewVolume) -> Volume:
    """Create a volume from an uploaded file, and wait for its data. Raises ``Conflict``, and then leaves no volume."""
    volumes = call.services.volumes
    source = upload.source_of(member).fields
    key = volumes.create(call.context, replace(new, image_id=source.image_id, upload=source.upload)).id
    upload.wait(lambda: volumes.get(call.context, key).status not in (VolumeStatus.CREATING, "downloading"))
    if (volume := volumes.get(call.context, key)).status != VolumeStatus.AVAILABLE:
        volumes.delete(call.context, key)
        fault = read_for(call, volume.fault) if volume.fault else "its status is error"
        raise Conflict(f"The volume could not be created: {fault}")
    return volume
