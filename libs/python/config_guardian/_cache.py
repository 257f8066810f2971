"""The cache file, in the format of all SDKs: a header line, and then a response of `GET /v1/read`.

The service can start from the file while no node responds. An unusable file is ignored with a warning, and a failed
write is retried. `project` identifies the configs that an API key permits, and survives a rotation of the key.
"""

import glob
import json
import os
import threading
from contextlib import suppress
from pathlib import Path

from ._clock import Clock, Job
from ._errors import log
from ._settings import Settings, sha256
from ._store import Published, Store
from ._wire import PARSE_ERRORS, Snapshot, parse_snapshot, to_json

WRITE_DELAY = 1
RETRY_DELAY = 10
# No write takes this long, so an older temporary file belongs to a killed process.
ABANDONED_AFTER = 60


class CacheFile:
    def __init__(self, path: Path, settings: Settings, store: Store, clock: Clock) -> None:
        self._path = path
        self._keys = settings.keys
        self._api_key = settings.api_key
        self._store = store
        self._clock = clock
        self._job = Job("cache", clock, self.write)
        self._lock = threading.Lock()
        self._is_failing = False

    def read(self) -> Snapshot | None:
        try:
            return self._parse(self._path.read_bytes().decode())
        except FileNotFoundError:
            return None
        except (OSError, *PARSE_ERRORS) as error:
            log.warning("Ignoring the cache file %s: %s", self._path, error)
            return None

    def schedule_write(self) -> None:
        self._job.schedule(WRITE_DELAY)

    def write(self) -> None:
        with self._lock:
            published = self._store.published
            # The next start would mistake defaults or a partial state for the project's values.
            if published.project != self._api_key.project or published.unavailable or published.source != "live":
                return
            # A value that a binding rejects would fail the next start.
            if "parse" in self._store.failures.copy().values():
                return
            try:
                self._replace_file(self._serialize(published))
                self._is_failing = False
            except OSError as error:
                self._job.schedule(RETRY_DELAY)
                if not self._is_failing:
                    log.warning("Cannot write the cache file %s: %s", self._path, error)
                self._is_failing = True

    def close(self) -> None:
        self._job.stop()
        self.write()

    def _parse(self, text: str) -> Snapshot:
        first_line, _, body = text.partition("\n")
        try:
            header = json.loads(first_line)
            is_intact = header["format"] == 1 and header["hash"] == sha256(body)
        except PARSE_ERRORS:
            is_intact = False
        if not is_intact:
            raise ValueError("it is corrupt or was not written by this library")
        if header["apiKey"] == sha256(self._api_key.value):
            # An older API key does not encode its project, so the file supplies the one that a node has reported.
            self._api_key.project = header.get("project", self._api_key.project)
        elif header.get("project") != self._api_key.project:
            raise ValueError("it was written with an API key for another project or other configs")
        if not self._includes_requested_keys(header["keys"]):
            raise ValueError("it does not include all requested configs")
        age = max(0, self._clock.wall_time() - header["currentAt"] / 1000)
        snapshot = parse_snapshot(body, age, self._api_key.project)
        configs = {key: config for key, config in snapshot.configs.items() if not self._keys or key in self._keys}
        return snapshot._replace(configs=configs)

    def _includes_requested_keys(self, cached_keys: list[str] | None) -> bool:
        """None stands for the whole project, on either side."""
        if cached_keys is None:
            return True
        return self._keys is not None and set(self._keys) <= set(cached_keys)

    def _serialize(self, published: Published) -> bytes:
        items = ",".join(
            f'{{"key":{to_json(key)},"version":{version},"content":{text}}}'
            for key, (version, text) in published.configs.items()
        )
        body = f'{{"index":{published.index},"items":[{items}]}}'
        age = self._clock.now() - published.confirmed_at
        header = {
            "format": 1,
            "apiKey": sha256(self._api_key.value),
            "project": published.project,
            "keys": self._keys,
            "currentAt": round((self._clock.wall_time() - age) * 1000),
            "hash": sha256(body),
        }
        return f"{to_json(header)}\n{body}".encode()

    def _ignore_in_git(self) -> None:
        """Keeps the directory, which holds secrets, out of git, unless it has other files that may belong there."""
        with suppress(OSError):
            if all(entry.name.startswith(self._path.name) for entry in self._path.parent.iterdir()):
                (self._path.parent / ".gitignore").write_bytes(b"*\n")

    def _replace_file(self, content: bytes) -> None:
        """Readers see the old or the new content, even after a power loss or while several workers write."""
        self._path.parent.mkdir(parents=True, exist_ok=True)
        self._ignore_in_git()
        temporary = Path(f"{self._path}.{os.urandom(6).hex()}.new")
        try:
            with open(temporary, "xb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
                file.write(content)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(self._path)
        finally:
            temporary.unlink(missing_ok=True)
        self._remove_leftovers()

    def _remove_leftovers(self) -> None:
        """Removes the temporary files of killed processes."""
        for leftover in self._path.parent.glob(f"{glob.escape(self._path.name)}.{'[0-9a-f]' * 12}.new"):
            with suppress(OSError):
                if leftover.stat().st_mtime < self._clock.wall_time() - ABANDONED_AFTER:
                    leftover.unlink()
