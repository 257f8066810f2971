"""Reads all configs in one request: at startup, and where streams do not work."""

import threading
from collections.abc import Iterator
from contextlib import suppress

from ._clock import Clock, start_thread
from ._http import NOT_A_NODE, NodeError, Transport
from ._settings import Node, Settings
from ._wire import Snapshot, parse_snapshot

MAX_BACKOFF = 10


def backoff_delays(clock: Clock) -> Iterator[float]:
    """The jitter keeps clients that lost the same node from all reconnecting at the same time."""
    limit = 1
    while True:
        limit = min(2 * limit, MAX_BACKOFF)
        yield clock.uniform(1, limit)


def with_query(path: str, keys: list[str] | None, *parameters: str) -> str:
    query = "&".join([*parameters, f"keys={','.join(keys)}"] if keys else parameters)
    return f"{path}?{query}" if query else path


class Reader:
    def __init__(self, settings: Settings, transport: Transport, clock: Clock) -> None:
        self._settings = settings
        self._transport = transport
        self._clock = clock
        self._etag = ""
        self._last: Snapshot | None = None

    def read(self, node: Node, timeout: float, *, local: bool = False, partial: bool = False) -> Snapshot:
        """A local read needs no quorum. A partial read omits the configs that the node cannot decrypt."""
        project = self._settings.api_key.project
        path = with_query("/v1/read", self._settings.keys, *(["consistency=local"] if local else []))
        headers = {"X-Config-Partial": "true"} if partial else {}
        if self._etag and self._last and self._last.project == project and not partial:
            headers["If-None-Match"] = self._etag
        sent_at = self._clock.now()
        with self._transport.open(node, path, headers, timeout) as response:
            if not response.header("X-Config-Index"):
                raise NodeError(f"{node}: {NOT_A_NODE}")
            body = b"".join(response.chunks()).decode()
            age = self._clock.now() - sent_at + float(response.header("X-Config-Age") or 0) / 1000
            if response.raw.status != 304 or self._last is None:
                self._last = parse_snapshot(body, age, project)
                self._etag = "" if partial else response.header("ETag")
            return self._last._replace(log_index=int(response.header("X-Config-Index")), age=age)


class InitialRead:
    """Tries the nodes in turn until one returns all values."""

    def __init__(self, settings: Settings, transport: Transport, clock: Clock) -> None:
        self.confirmed: Snapshot | None = None
        # The newest state of a node without a quorum.
        self.local: Snapshot | None = None
        self.partial: Snapshot | None = None
        self.errors: dict[Node, NodeError] = {}
        self.is_not_permitted = False
        self._settings = settings
        self._transport = transport
        self._reader = Reader(settings, transport, clock)
        self._clock = clock
        self._done = threading.Event()

    def run(self, deadline: float) -> None:
        # A DNS lookup has no timeout, so only another thread can keep to the deadline.
        start_thread("start", lambda: self._retry(deadline))
        try:
            self._clock.wait(self._done, deadline - self._clock.now())
        finally:
            self._done.set()

    def _retry(self, deadline: float) -> None:
        was_rejected = False
        for delay in backoff_delays(self._clock):
            self._try_each_node(deadline)
            if self.confirmed or self.local or self._done.is_set():
                break
            rejections = [error.is_unauthorized for error in self.errors.values()]
            is_rejected = self.is_not_permitted or all(rejections)
            has_new_key = (is_rejected or any(rejections)) and self._settings.api_key.reload()
            if is_rejected and (was_rejected or not has_new_key):
                break
            if not is_rejected and self._clock.wait(self._done, delay):
                break
            was_rejected = is_rejected
        self._done.set()

    def _try_each_node(self, deadline: float) -> None:
        nodes = self._transport.nodes
        for position, node in enumerate(nodes):
            # An unresponsive node must leave time for a local read and for the other nodes.
            timeout = max(0.001, (deadline - self._clock.now()) / (2 * (len(nodes) - position)))
            self._try_node(node, timeout)
            if self.confirmed or self.is_not_permitted or self._done.is_set():
                return
            self._transport.switch_node()

    def _try_node(self, node: Node, timeout: float) -> None:
        try:
            self.confirmed = self._reader.read(node, timeout)
        except NodeError as error:
            self.errors[node] = error
            self.is_not_permitted = error.is_not_permitted
            if error.is_unauthorized or error.is_not_permitted or self._done.is_set():
                return
            with suppress(NodeError):
                if error.is_undecryptable and self._settings.keys:
                    self.partial = self._reader.read(node, timeout, partial=True)
                    self.confirmed = None if self.partial.unavailable else self.partial
                else:
                    local = self._reader.read(node, timeout, local=True)
                    self.local = max(local, self.local or local, key=lambda snapshot: snapshot.log_index)
