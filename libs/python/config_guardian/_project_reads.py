"""Fetches a snapshot of all configs from one node: at startup, and when polling because streams do not get through."""

from ._clock import Clock
from ._http import NOT_A_NODE, NodeError, Transport, with_query
from ._settings import Node, Settings
from ._wire import Snapshot, parse_snapshot

NOT_MODIFIED = 304


class ProjectReader:
    """Remembers the last snapshot, so that an unchanged one is not downloaded again. Only one thread may use it."""

    def __init__(self, settings: Settings, transport: Transport, clock: Clock) -> None:
        self._settings = settings
        self._transport = transport
        self._clock = clock
        self._last_snapshot: Snapshot | None = None
        self._last_etag: str | None = None

    def read(self, node: Node, timeout: float, *, local: bool = False, partial: bool = False) -> Snapshot:
        """Returns all configs, as confirmed by a quorum of nodes. Raises a NodeError if that fails.

        With `local`, the node responds from its own state, which needs no quorum but may be stale.
        With `partial`, the node omits the configs whose secrets it cannot decrypt, instead of failing.
        """
        project = self._settings.api_key.project
        parameters = ["consistency=local"] if local else []
        path = with_query("/v1/read", self._settings.keys, *parameters)
        headers = {"X-Config-Partial": "true"} if partial else self._conditional_headers(project)
        sent_at = self._clock.now()
        with self._transport.open(node, path, headers, timeout) as response:
            index = response.header("X-Config-Index")
            if not index:
                raise NodeError(f"{node}: {NOT_A_NODE}")
            body = b"".join(response.chunks()).decode()
            age_on_node = float(response.header("X-Config-Age") or 0) / 1000
            request_duration = self._clock.now() - sent_at
            age = age_on_node + request_duration
            if response.raw.status != NOT_MODIFIED or self._last_snapshot is None:
                self._last_snapshot = parse_snapshot(body, age, project)
                self._last_etag = None if partial else response.header("ETag")
            return self._last_snapshot._replace(log_index=int(index), age=age)

    def _conditional_headers(self, project: str) -> dict[str, str]:
        """A new API key may belong to another project, for which the last snapshot is useless."""
        if self._last_etag and self._last_snapshot and self._last_snapshot.project == project:
            return {"If-None-Match": self._last_etag}
        return {}
