"""A host's image cache against the Image API, over HTTP."""

import os
import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.api.app import create_app
from jetbridge.db.clock import utcnow
from jetbridge.db.tables import deleted_images
from jetbridge.errors import NotFound, ServiceUnavailable
from jetbridge.image.client import ImageClient
from jetbridge.image.files import ImageCache
from jetbridge.model.image import Image, ImageStatus
from jetbridge.service.http import HttpServer
from jetbridge.virt.storage import ImageFile
from tests.connections import connected
from tests.unit.api.clouds import open_cloud

DATA = b"image" * 1024


@pytest.fixture(scope="module")
def api(tmp_path_factory):
    with open_cloud(tmp_path_factory.mktemp("api")) as cloud:
        server = HttpServer("127.0.0.1", 0)
        server.start(create_app(cloud.services))
        yield f"{server.base_url}/image", cloud.services.images
        server.stop()


@pytest.fixture
def cache(api, tmp_path):
    return ImageCache(tmp_path / "cache", 3600, client=ImageClient(connected(glance={"endpoint_override": api[0]})))


@pytest.fixture
def upload(api, cache, tmp_path):
    def upload(data=DATA, image_id=None):
        image = api[1].create(Image(image_id or str(uuid.uuid4()), "project", ImageStatus.QUEUED, utcnow()))
        assert not cache.has_data(None, image.id)
        (tmp_path / "data").write_bytes(data)
        cache.upload(None, image.id, ImageFile(tmp_path / "data", "raw", len(data)))
        return image.id

    return upload


def test_concurrent_boots_download_an_image_once(cache, upload, caplog):
    image_id = upload()
    with caplog.at_level("INFO", "jetbridge.image.cache"), ThreadPoolExecutor(4) as pool:
        (file,) = set(pool.map(cache.fetch, [None] * 4, [image_id] * 4))
    assert (file.path.read_bytes(), file.disk_format) == (DATA, "raw")
    assert caplog.text.count("Downloading") == 1


def test_corrupt_data_is_not_cached(api, cache, upload):
    image_id = upload()
    api[1].path(image_id).write_bytes(DATA.upper())
    with pytest.raises(ServiceUnavailable, match="does not match its sha512 checksum"):
        cache.fetch(None, image_id)
    assert {path.suffix for path in cache.folder.iterdir()} == {".lock"}


def test_a_reused_id_does_not_change_the_file_under_existing_disks(api, cache, upload):
    image_id = upload()
    old = cache.fetch(None, image_id).path
    cache.delete(None, image_id)
    with pytest.raises(NotFound):
        cache.fetch(None, image_id)
    api[1].database.write(lambda conn: conn.execute(deleted_images.delete()))  # as after a purge of Glance's table
    assert cache.fetch(None, upload(DATA.upper(), image_id)).path.read_bytes() == DATA.upper()
    assert old.read_bytes() == DATA


def test_only_old_unused_entries_are_pruned(cache, upload):
    used, unused = (cache.fetch(None, upload()).path for _ in range(2))
    foreign = cache.folder / "0123abcd"
    foreign.touch()
    for path in cache.folder.iterdir():
        os.utime(path, (0, 0))
    recent = cache.fetch(None, upload()).path
    cache.prune(cache.cached(), [used.name])
    assert [path.exists() for path in (used, unused, recent, foreign)] == [True, False, True, True]
