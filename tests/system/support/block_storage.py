"""Drives the embedded Block Storage API of a test cloud."""

from pathlib import Path


class BlockStorage:
    """``auth`` replaces the cloud's own user."""

    def __init__(self, cloud, auth=None):
        self.cloud, self._auth = cloud, {"auth": auth} if auth else {}

    def send(self, method, path, body=None, **more):
        return self.cloud.client.request(method, f"{self.cloud.url}/volume/v3{path}", json=body, **self._auth, **more)

    def ok(self, method, path, body=None):
        response = self.send(method, path, body)
        assert response.is_success, response.text
        return response.json() if response.content else None

    def refused(self, status, method, path, body=None):
        """Send a request that must fail, and return the message."""
        response = self.send(method, path, body)
        assert response.status_code == status, response.text
        [fault] = response.json().values()
        return fault["message"]

    def show(self, key, noun="volume"):
        return self.ok("GET", f"/{noun}s/{key}")[noun]

    def wait(self, key, status="available", noun="volume"):
        def reached():
            found = self.show(key, noun)
            return found if found["status"] == status else None

        return self.cloud.until(reached, f"{noun} {key} is {status}", lambda: self.show(key, noun))

    def create(self, size=1, noun="volume", **fields):
        """Create a volume, and return its ID once it is available."""
        body = {noun: fields | ({"size": size} if noun == "volume" else {})}
        return self.wait(self.ok("POST", f"/{noun}s", body)[noun]["id"], noun=noun)["id"]

    def snapshot(self, volume, **fields):
        return self.create(noun="snapshot", volume_id=volume, **fields)

    def extend(self, volume, size):
        self.ok("POST", f"/volumes/{volume}/action", {"os-extend": {"new_size": size}})

    def upload(self, volume, **fields):
        """Start an upload, and return the image's ID."""
        body = {"os-volume_upload_image": {"image_name": "uploaded", **fields}}
        return self.ok("POST", f"/volumes/{volume}/action", body)["os-volume_upload_image"]["image_id"]

    def image(self, key):
        """Return the image, or None if it does not exist."""
        response = self.cloud.client.get(f"{self.cloud.url}/image/v2/images/{key}", **self._auth)
        return None if response.status_code == 404 else response.json()

    def delete(self, key, noun="volume", query=""):
        self.ok("DELETE", f"/{noun}s/{key}{query}")
        self.wait_gone(key, noun)

    def wait_gone(self, key, noun="volume"):
        self.cloud.until(lambda: self.send("GET", f"/{noun}s/{key}").status_code == 404, f"{noun} {key} is gone")

    def file(self, key) -> Path:
        """Return the file in a simulated host's default folder."""
        [path] = self.cloud.state.glob(f"sim/*/volumes/{key}.raw")
        return path

    def leftovers(self):
        return [path.name for path in self.cloud.state.glob("sim/*/volumes/*") if path.name != ".folder-id"]

    def audit(self):
        response = self.cloud.client.get(f"{self.cloud.url}/jetbridge/v1/audit", **self._auth)
        return [
            f"{each['subject']} {each['text']}" for each in response.json()["findings"] if each["ledger"] == "volumes"
        ]
