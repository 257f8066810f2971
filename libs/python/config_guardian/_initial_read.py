"""Fetches the first values for `connect`, and decides when to stop trying.

It tries the nodes in rounds, each node once per round. It stops when a quorum of nodes has confirmed the values, when
a round has yielded at least one node's own values, when the API key is rejected, or at the deadline.

The requests run on a background thread, which alone writes the result attributes. The caller's thread waits in `run`,
and then reads them. There is no lock, so a request that outlasts the deadline may still set a result afterwards.
"""

import threading
from contextlib import suppress

from ._clock import Clock, backoff_delays, start_thread
from ._http import NodeError, Transport
from ._project_reads import ProjectReader
from ._settings import Node, Settings
from ._wire import Snapshot

MIN_TIMEOUT = 0.001
# The first request asks for confirmed values, and the second for local or partial ones.
MAX_REQUESTS_PER_NODE = 2


class InitialRead:
    def __init__(self, settings: Settings, transport: Transport, clock: Clock) -> None:
        # The best result: all values, confirmed by a quorum.
        self.confirmed: Snapshot | None = None
        # The newest values that a node has served without a quorum. They may be stale.
        self.local: Snapshot | None = None
        # The values without the configs whose secrets the node cannot decrypt.
        self.partial: Snapshot | None = None
        # The last error of each node that has failed.
        self.errors: dict[Node, NodeError] = {}
        # Whether the API key is valid, but may not read all the requested configs.
        self.is_not_permitted = False
        # Whether the attempts ended because every node rejected the API key.
        self.is_rejected = False
        self._settings = settings
        self._transport = transport
        self._reader = ProjectReader(settings, transport, clock)
        self._clock = clock
        # Either thread sets this to stop the other one.
        self._done = threading.Event()

    def run(self, deadline: float) -> None:
        """Blocks until the attempts have ended, or until the deadline."""
        # A DNS lookup has no timeout, so only another thread can keep to the deadline.
        start_thread("start", lambda: self._run_in_background(deadline))
        try:
            self._clock.wait(self._done, deadline - self._clock.now())
        finally:
            self._done.set()

    def _run_in_background(self, deadline: float) -> None:
        self._run_rounds(deadline)
        self._done.set()

    def _run_rounds(self, deadline: float) -> None:
        was_previous_key_rejected = False
        for delay in backoff_delays(self._clock):
            self._try_each_node(deadline)
            if self.confirmed or self.local or self._done.is_set():
                return
            if self._is_key_rejected():
                # The key may have been rotated. A new one gets one more round, without a delay.
                has_new_key = self._settings.api_key.reload()
                if was_previous_key_rejected or not has_new_key:
                    self.is_rejected = True
                    return
                was_previous_key_rejected = True
                continue
            was_previous_key_rejected = False
            if any(error.is_unauthorized for error in self.errors.values()):
                self._settings.api_key.reload()
            has_caller_given_up = self._clock.wait(self._done, delay)
            if has_caller_given_up:
                return

    def _is_key_rejected(self) -> bool:
        """One node's 401 is not conclusive, because a freshly installed node knows no keys yet."""
        return self.is_not_permitted or all(error.is_unauthorized for error in self.errors.values())

    def _try_each_node(self, deadline: float) -> None:
        nodes = self._transport.nodes
        for position, node in enumerate(nodes):
            # The remaining requests share the remaining time, so that an unresponsive node cannot use it all up.
            remaining_requests = MAX_REQUESTS_PER_NODE * (len(nodes) - position)
            remaining_time = deadline - self._clock.now()
            self._try_node(node, timeout=max(MIN_TIMEOUT, remaining_time / remaining_requests))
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
                    self._read_partial(node, timeout)
                else:
                    self._read_local(node, timeout)

    def _read_partial(self, node: Node, timeout: float) -> None:
        self.partial = self._reader.read(node, timeout, partial=True)
        is_complete = not self.partial.unavailable
        if is_complete:
            self.confirmed = self.partial

    def _read_local(self, node: Node, timeout: float) -> None:
        snapshot = self._reader.read(node, timeout, local=True)
        if self.local is None or snapshot.log_index >= self.local.log_index:
            self.local = snapshot
