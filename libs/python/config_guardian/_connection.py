"""Keeps the values up to date, by streaming or polling, and decides when to try which node.

The watch thread follows one node's event stream. If no stream has delivered an event for POLL_AFTER, it polls instead,
and tries a stream again every STREAM_RETRY_INTERVAL. Durations are in seconds, and times are on the monotonic clock.

If a request fails, it tries the next node immediately, and backs off once a round has tried all nodes. Exceptions:

- If the API key is rejected, it reloads the key. Without a new key, it tries again after 30 to 60 seconds.
- After a 429, it waits for at least as long as the node asks.
- If a round fails and a node could not decrypt a secret, it reads the other configs from that node.
"""

import math
import threading
from contextlib import suppress

from ._clock import Action, backoff_delays
from ._errors import log
from ._http import IDLE_TIMEOUT, NodeError
from ._project_reads import ProjectReader
from ._settings import Node
from ._stream import Stream

POLL_AFTER = 120
# Values that no node has confirmed for this long mean an outage, and not just a failover or an election.
OUTAGE_AFTER = 60
POLL_INTERVAL = 10
PARTIAL_POLL_INTERVAL = 5
STREAM_RETRY_INTERVAL = 300
REJECTED_KEY_DELAY = 30
# A stream that ends sooner counts as a failure of its node.
MIN_STABLE_TIME = 10


def warn_unavailable(keys: tuple[str, ...]) -> None:
    log.warning("No node can decrypt %s. They are not updated until SECRETS_KEYS is corrected.", ", ".join(keys))


class Connection:
    def __init__(self, stream: Stream, on_key_accepted: Action) -> None:
        self._stream = stream
        self._store = stream.store
        self._transport = stream.transport
        self._clock = stream.clock
        self._api_key = stream.settings.api_key
        self._reader = ProjectReader(stream.settings, stream.transport, stream.clock)
        self._on_key_accepted = on_key_accepted
        self._stopped = threading.Event()
        self._backoff = backoff_delays(self._clock)
        self._streamed_at = self._clock.now()
        self._next_stream_at = -math.inf
        # A successful poll sets this, and an outage or a stream's event clears it. The first successful poll may only
        # mean that an outage has ended. If a second one is needed, a proxy probably blocks streams.
        self._has_poll_worked = False
        # The nodes that have failed in this round.
        self._round_errors: dict[Node, NodeError] = {}
        # One rejection is not conclusive, because a freshly installed node knows no keys yet.
        self._rejecting_nodes: set[Node] = set()
        # Whether a rejected key or a proxy was logged since a stream last worked.
        self._has_warned = False
        self._outage_logged_at = -math.inf

    def run(self) -> None:
        # A start without a node has logged the outage already.
        if self._store.published.source != "live":
            self._outage_logged_at = self._clock.now()
        while not self._transport.is_stopped:
            try:
                delay = self._attempt(self._transport.nodes[0])
            except Exception:
                log.exception("The connection failed unexpectedly. Reconnecting.")
                delay = next(self._backoff)
            if delay > 0:
                self._clock.wait(self._stopped, delay)

    def stop(self) -> None:
        self._transport.stop_reading()
        self._stopped.set()

    def _attempt(self, node: Node) -> float:
        """Returns the delay before the next attempt, as do the methods that it calls."""
        should_poll = self._streamed_at + POLL_AFTER <= self._clock.now() < self._next_stream_at
        try:
            return self._poll(node) if should_poll else self._follow(node)
        except NodeError as error:
            return 0 if self._transport.is_stopped else self._handle_failure(node, error)

    def _follow(self, node: Node) -> float:
        started_at = self._clock.now()
        self._next_stream_at = started_at + STREAM_RETRY_INTERVAL
        has_ended_normally = self._stream.follow(node, self._note_stream_activity)
        if self._transport.is_stopped:
            return 0
        if self._store.published.confirmed_at < started_at:
            self._warn_about_outage(f"the stream of {node} ended without current values")
        was_stable = self._clock.now() - started_at >= MIN_STABLE_TIME
        if was_stable:
            self._backoff = backoff_delays(self._clock)
        if not (was_stable and has_ended_normally):
            self._transport.switch_node()
        return next(self._backoff)

    def _note_stream_activity(self) -> None:
        self._streamed_at = self._clock.now()
        self._has_poll_worked = False
        self._has_warned = False
        self._note_success()

    def _note_success(self) -> None:
        self._round_errors.clear()
        self._rejecting_nodes.clear()
        self._on_key_accepted()

    def _poll(self, node: Node) -> float:
        self._store.load(self._reader.read(node, IDLE_TIMEOUT), self._clock.now())
        self._backoff = backoff_delays(self._clock)
        self._note_success()
        if self._has_poll_worked:
            self._warn_once("Watch streams are not getting through, probably because of a proxy. Polling instead.")
        else:
            # The next attempt is a stream.
            self._next_stream_at = -math.inf
        self._has_poll_worked = True
        return POLL_INTERVAL * self._clock.uniform(0.8, 1)

    def _handle_failure(self, node: Node, error: NodeError) -> float:
        # A gateway may check API keys too, so any 401 is a reason to look for a new key.
        if (error.status == 401 or error.is_not_permitted) and self._api_key.reload():
            return next(self._backoff)
        self._transport.switch_node()
        all_nodes = set(self._transport.nodes)
        if error.is_unauthorized:
            self._rejecting_nodes.add(node)
        else:
            self._rejecting_nodes.discard(node)
        if error.is_not_permitted or self._rejecting_nodes == all_nodes:
            self._warn_once(f"The API key was rejected, so the values are no longer updated: {error}")
            return REJECTED_KEY_DELAY * self._clock.uniform(1, 2)
        is_outage = error.status is None or error.is_undecryptable
        if is_outage:
            self._has_poll_worked = False
        if not error.is_undecryptable and not self._store.published.unavailable:
            self._warn_about_outage(str(error))
        if error.status == 429:
            return max(error.retry_after, next(self._backoff))
        self._round_errors[node] = error
        return self._end_round() if self._round_errors.keys() == all_nodes else 0

    def _end_round(self) -> float:
        """Every node has failed. If one only lacks the key of a secret, it can still serve the other configs."""
        node = next((node for node, error in self._round_errors.items() if error.is_undecryptable), None)
        self._round_errors.clear()
        if node is None:
            return next(self._backoff)
        with suppress(NodeError):
            snapshot = self._reader.read(node, IDLE_TIMEOUT, partial=True)
            if snapshot.unavailable and snapshot.unavailable != self._store.published.unavailable:
                warn_unavailable(snapshot.unavailable)
            self._store.load(snapshot, self._clock.now())
        return PARTIAL_POLL_INTERVAL * self._clock.uniform(0.8, 1)

    def _warn_about_outage(self, reason: str) -> None:
        """Warns once per outage. An outage ends when a node confirms the values, not when a stream merely opens."""
        confirmed_at, now = self._store.published.confirmed_at, self._clock.now()
        if now - confirmed_at > OUTAGE_AFTER and confirmed_at >= self._outage_logged_at:
            self._outage_logged_at = now
            log.warning("Cannot watch any node, so the values are becoming stale: %s", reason)

    def _warn_once(self, message: str) -> None:
        if not self._has_warned:
            log.warning("%s", message)
        self._has_warned = True
