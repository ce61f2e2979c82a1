"""Routes of the Accelerator API at /accelerator/v2."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Body, Depends, Query, Request, Response
from fastapi.responses import JSONResponse
from pydantic import AfterValidator, Field, StringConstraints

from jetbridge.accelerator.service import AcceleratorService, Binding
from jetbridge.api import fields
from jetbridge.api.accelerator.views import arq_view, deployable_view, device_view, profile_view
from jetbridge.api.call import ContextOf
from jetbridge.api.fields import LongDescription, Name, Text, Uuid, Whole, is_uuid
from jetbridge.api.policy import needs
from jetbridge.api.readers import SHOW_HOST
from jetbridge.errors import Invalid, NotFound
from jetbridge.model.accelerator import Arq
from jetbridge.model.context import RequestContext
from jetbridge.policy.engine import allowed

PREFIX = "/accelerator"
HEADER = "OpenStack-API-Version"
OLDEST, NEWEST = 0, 3
"""Minor versions. 2.1 adds binding for a project, 2.2 profile lookup by name, and 2.3 the device status.

Jetbridge offers all of these at every version.
"""


class VersionOutOfRange(Invalid):
    template = "Version {value} is not supported by the Accelerator API. Minimum is 2.0 and maximum is 2.3."
    http_status = 406


class NewProfile(fields.Body):
    name: Name
    groups: Annotated[list[dict[Text, Text | Whole]], Field(max_length=64)]
    description: LongDescription | None = None
    uuid: Uuid | None = None


class NewArqs(fields.Body):
    device_profile_name: Name
    device_profile_group_id: Annotated[int, Field(ge=0)] | None = None
    image_uuid: Uuid | None = None


def _patch_path(text: str) -> str:
    name = text.lstrip("/")
    if name not in ("hostname", "device_rp_uuid", "instance_uuid", "project_id"):
        raise ValueError("Write /hostname, /device_rp_uuid, /instance_uuid or /project_id")
    return name


class Patch(fields.Body):
    path: Annotated[Text, AfterValidator(_patch_path)]
    op: Literal["add", "remove"]
    value: Annotated[Text, StringConstraints(min_length=1, max_length=255)] | None = None


Patches = Annotated[dict[Uuid, Annotated[list[Patch], Field(min_length=1)]], Field(min_length=1, max_length=64)]


async def _version(request: Request, response: Response) -> None:
    """Validate the requested microversion and echo it. No difference between versions can break an older client."""
    minor = OLDEST
    for part in request.headers.get(HEADER, "").split(","):
        service, _, requested = part.strip().partition(" ")
        if service == "accelerator" and requested:
            match = re.fullmatch(r"2\.(\d{1,4})", requested)
            minor = NEWEST if requested == "latest" else int(match[1]) if match else NEWEST + 1
            if minor > NEWEST:
                raise VersionOutOfRange(value=requested)
    response.headers[HEADER] = f"accelerator 2.{minor}"
    response.headers["Vary"] = HEADER


async def _accelerators_of(request: Request) -> AcceleratorService:
    service: AcceleratorService = request.app.state.accelerators
    return service


AcceleratorsOf = Annotated[AcceleratorService, Depends(_accelerators_of)]
router = APIRouter(prefix=PREFIX, include_in_schema=False, dependencies=[Depends(_version)])


def document(request: Request) -> dict[str, Any]:
    href = f"{_url(request)}/"
    return {
        "id": "v2",
        "status": "CURRENT",
        "min_version": f"2.{OLDEST}",
        "max_version": f"2.{NEWEST}",
        "links": [{"rel": "self", "href": href}],
    }


@router.get("")
def versions(request: Request) -> Any:
    return {"name": "Jetbridge", "versions": [document(request)], "default_version": document(request)}


@router.get("/v2")
def version(request: Request) -> Any:
    return document(request)


@router.get("/v2/device_profiles")
def profiles(service: AcceleratorsOf, request: Request, name: str | None = None) -> Any:
    found = service.profiles(None if name is None else name.split(","))
    return {"device_profiles": [profile_view(profile, _url(request)) for profile in found]}


@router.get("/v2/device_profiles/{key}")
def show_profile(service: AcceleratorsOf, key: str, request: Request) -> Any:
    return {"device_profile": profile_view(service.profile(key), _url(request))}


@router.post("/v2/device_profiles", status_code=201)
def create_profile(
    service: AcceleratorsOf,
    new: Annotated[list[NewProfile], Body(min_length=1, max_length=1)],
    request: Request,
    context: ContextOf,
) -> Any:
    wanted = new[0]
    groups = [{key: str(value) for key, value in group.items()} for group in wanted.groups]
    created = service.create_profile(context, wanted.name, groups, wanted.description, wanted.uuid)
    return profile_view(created, _url(request))


@router.delete("/v2/device_profiles/{key}", status_code=204)
def delete_profile(service: AcceleratorsOf, key: str, context: ContextOf) -> None:
    service.delete_profiles(context, [key])


@router.delete("/v2/device_profiles", status_code=204)
def delete_profiles(service: AcceleratorsOf, value: str, context: ContextOf) -> None:
    service.delete_profiles(context, value.split(","))


@router.get("/v2/accelerator_requests", dependencies=[needs("project_reader_or_admin")])
def requests(
    service: AcceleratorsOf,
    request: Request,
    context: ContextOf,
    instance: Annotated[Uuid | None, Query()] = None,
    bind_state: Annotated[Literal["resolved"] | None, Query()] = None,
) -> Any:
    found = service.list(context, instance)
    if bind_state is not None:
        if instance is not None and not all(arq.state.resolved for arq in found):
            return Response(status_code=423)  # Locked: the client retries until all requests are resolved
        found = tuple(arq for arq in found if arq.state.resolved)
    return {"arqs": _arq_views(found, request, context)}


@router.get("/v2/accelerator_requests/{uuid}", dependencies=[needs("project_reader_or_admin")])
def show_request(service: AcceleratorsOf, uuid: str, request: Request, context: ContextOf) -> Any:
    return arq_view(service.get(context, _parse_uuid(uuid)), _url(request), shows_host=_sees_hosts(context))


@router.post("/v2/accelerator_requests", status_code=201)
def create_requests(service: AcceleratorsOf, new: NewArqs, request: Request, context: ContextOf) -> Any:
    created = service.create(context, new.device_profile_name, new.device_profile_group_id)
    return {"arqs": _arq_views(created, request, context)}


@router.patch("/v2/accelerator_requests", status_code=202)
def patch(service: AcceleratorsOf, patches: Annotated[Patches, Body()], context: ContextOf) -> Any:
    service.bind(context, {uuid: _binding(uuid, each) for uuid, each in patches.items()})


@router.patch("/v2/accelerator_requests/{uuid}", status_code=202)
def patch_one(
    service: AcceleratorsOf, uuid: str, patches: Annotated[Patches, Body()], request: Request, context: ContextOf
) -> Any:
    if list(patches) != [_parse_uuid(uuid)]:
        raise Invalid(f"The body names accelerator request {', '.join(patches)}, the URL {uuid}: name the same.")
    service.bind(context, {uuid: _binding(uuid, patches[uuid])})
    return arq_view(service.get(context, uuid), _url(request), shows_host=_sees_hosts(context))


@router.delete("/v2/accelerator_requests", status_code=204)
def delete_requests(
    service: AcceleratorsOf,
    context: ContextOf,
    arqs: Annotated[str | None, Query()] = None,
    instance: Annotated[Uuid | None, Query()] = None,
) -> None:
    if (arqs is None) == (instance is None):
        raise Invalid("Give either arqs=UUID,UUID,... or instance=UUID as a query parameter.")
    if arqs is not None:
        service.delete(context, [_parse_uuid(uuid) for uuid in arqs.split(",")])
    elif instance is not None:
        service.delete_of_server(context, instance)


@router.delete("/v2/accelerator_requests/{uuid}", status_code=204)
def delete_request(service: AcceleratorsOf, uuid: str, context: ContextOf) -> None:
    service.delete(context, [_parse_uuid(uuid)])


@router.get("/v2/devices", dependencies=[needs("cyborg:device:get_all")])
def devices(
    service: AcceleratorsOf,
    request: Request,
    context: ContextOf,
    type: str | None = None,
    vendor: str | None = None,
    hostname: str | None = None,
) -> Any:
    found = service.devices(device_type=type, vendor=vendor, hostname=hostname)
    return {"devices": [device_view(device, _url(request)) for device in found]}


@router.get("/v2/devices/{uuid}", dependencies=[needs("cyborg:device:get_one")])
def device(service: AcceleratorsOf, uuid: str, request: Request, context: ContextOf) -> Any:
    return device_view(service.device(_parse_uuid(uuid)), _url(request))


@router.post("/v2/devices/{uuid}/{action}")
def switch(service: AcceleratorsOf, uuid: str, action: Literal["enable", "disable"], context: ContextOf) -> Any:
    service.enable(context, _parse_uuid(uuid), action == "enable")
    return JSONResponse(None)


@router.get("/v2/deployables", dependencies=[needs("cyborg:deployable:get_all")])
def deployables(service: AcceleratorsOf, request: Request, context: ContextOf) -> Any:
    return {"deployables": [deployable_view(each, _url(request)) for each in service.devices()]}


@router.get("/v2/deployables/{uuid}", dependencies=[needs("cyborg:deployable:get_one")])
def deployable(service: AcceleratorsOf, uuid: str, request: Request, context: ContextOf) -> Any:
    return deployable_view(service.device(_parse_uuid(uuid)), _url(request))


def _arq_views(arqs: Sequence[Arq], request: Request, context: RequestContext) -> list[dict[str, Any]]:
    shows_host = _sees_hosts(context)
    return [arq_view(arq, _url(request), shows_host=shows_host) for arq in arqs]


def _sees_hosts(context: RequestContext) -> bool:
    """A service that binds requests compares their hosts."""
    return allowed(context, SHOW_HOST) or allowed(context, "cyborg:arq:update")


def _url(request: Request) -> str:
    return f"{str(request.base_url).rstrip('/')}{PREFIX}/v2"


def _parse_uuid(uuid: str) -> str:
    """Return the canonical form of a UUID. Raises ``NotFound`` if it is malformed."""
    if not is_uuid(uuid):
        raise NotFound(noun="UUID", key=uuid)
    return fields.canonical_uuid(uuid)


def _binding(uuid: str, patches: Sequence[Patch]) -> Binding | None:
    """Return the binding that the patches request, or None to unbind. Raises ``Invalid``."""
    operations = {patch.op for patch in patches}
    if len(operations) > 1:
        raise Invalid(f"Accelerator request {uuid}: every op must be add, or every op remove.")
    if operations == {"remove"}:
        return None
    values: Mapping[str, str | None] = {patch.path: patch.value for patch in patches}
    missing = [name for name in ("hostname", "device_rp_uuid", "instance_uuid") if not values.get(name)]
    if missing:
        raise Invalid(f"Accelerator request {uuid}: add {', '.join(missing)} with a value, too: all three are needed.")
    for name in ("device_rp_uuid", "instance_uuid"):
        if not is_uuid(str(values[name])):
            raise Invalid(f"Accelerator request {uuid}: {name}={values[name]!r} is not a UUID.")
    return Binding(
        str(values["hostname"]), str(values["device_rp_uuid"]), str(values["instance_uuid"]), values.get("project_id")
    )
