"""Follows the changes of one node, starting at the current index."""

import json
import threading
from dataclasses import dataclass, replace
from typing import Any

from ._change_health import ChangeHealth
from ._clock import Action, Clock
from ._http import IDLE_TIMEOUT, NodeError, Transport, with_query
from ._offers import parse_offers
from ._pending_restarts import PendingRestarts
from ._reports import AppliedReports
from ._rollouts import Rollouts
from ._settings import Node, Settings
from ._store import Store
from ._wire import parse_change, parse_events, parse_snapshot, split_array, split_object

# A node whose state is older than this has lost contact with the cluster.
MAX_NODE_AGE = 15


@dataclass
class Stream:
    settings: Settings
    store: Store
    transport: Transport
    headers: dict[str, str]
    applied: AppliedReports
    rollouts: Rollouts
    health: ChangeHealth
    restarts: PendingRestarts
    clock: Clock
    # It is set once the first stream has caught up, or has failed.
    settled: threading.Event
    _saw_health: bool = False

    def follow(self, node: Node, on_activity: Action) -> bool:
        """Returns whether the node ended the stream normally. Raises a NodeError if it cannot be opened."""
        api_key, published = self.settings.api_key, self.store.published
        is_same_project = published.project == api_key.project
        # Index 0 requests a snapshot.
        index = published.index if is_same_project and not published.unavailable else 0
        headers = {"Last-Event-ID": str(index), **self.headers}
        if self.settings.fallback and self.settings.fallback.problem:
            headers["X-Config-Fallback"] = self.settings.fallback.problem
        # A thread of the service may still be running the listeners of a received change.
        applied_index = self.store.applied_index
        if applied_index < index:
            headers["X-Config-Applied"] = str(applied_index)
        path = with_query("/v1/watch", self.settings.keys)
        response = None
        try:
            with self.transport.open(node, path, headers, IDLE_TIMEOUT) as response:
                self._begin(response.header("X-Config-Scope"), is_same_project)
                for fields in parse_events(response.chunks()):
                    if self.transport.is_stopped:
                        break
                    on_activity()
                    self._handle(fields)
                    if float(fields.get("age", 0)) / 1000 > MAX_NODE_AGE:
                        return False
                return True
        except NodeError:
            if response is None:
                raise
            return False
        finally:
            self.settled.set()

    def _begin(self, scope: str, is_same_project: bool) -> None:
        self._saw_health = False
        if project := scope.partition("-")[0]:
            self.settings.api_key.project = project
            if is_same_project:
                with self.store.updating():
                    self.store.published = replace(self.store.published, project=project)

    def _handle(self, fields: dict[str, str]) -> None:
        if "data" in fields:
            self._handle_event(fields.get("event", ""), fields["data"], fields.get("id", ""))
        elif "id" in fields:
            self.store.advance(int(fields["id"]))
        if "age" in fields:
            self._handle_heartbeat(self.clock.now() - float(fields["age"]) / 1000)

    def _handle_event(self, event: str, data: str, event_id: str) -> None:
        """An event from a later release is ignored, with its index, because its effect is unknown."""
        match event:
            case "change":
                self.store.apply(int(event_id), dict([parse_change(data)]))
            case "changes":
                self.store.apply(int(event_id), dict(map(parse_change, split_array(data))))
            case "resync":
                self.store.load(parse_snapshot(data, 0, self.settings.api_key.project), self.clock.now())
            case "candidates" if "X-Config-Rollouts" in self.headers:
                offers = parse_offers(data, self.settings)
                with self.store.updating():
                    if offers:
                        self.store.advance(int(split_object(data)["index"]))
                    self.rollouts.offer(offers)
                    self.rollouts.confirm(self.clock.now())
                self.settled.set()
            case "health" if "X-Config-Health" in self.headers:
                self._handle_health(json.loads(data))

    def _handle_health(self, health: dict[str, Any]) -> None:
        self.health.offer(health["window"])
        # The node of a new stream may not have had the earlier reports.
        if not self._saw_health and (self.store.failures or self.restarts.describe_overdue()):
            self.applied.schedule()
        self._saw_health = True

    def _handle_heartbeat(self, confirmed_at: float) -> None:
        self.rollouts.confirm(confirmed_at)
        self.health.confirm(confirmed_at)
        self.store.confirm(confirmed_at)
        self.settled.set()
