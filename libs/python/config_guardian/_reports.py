"""Identifies this client to the cluster, and sends its reports.

`Reporter` delivers any report, from any thread. `AppliedReports` builds the applied report: up to which log index the
service has applied the published values, which of them have failed, and which wait for a restart. A background job
sends it after each change. The last one is the goodbye, which tells an orderly shutdown from a crash.
"""

import os
from collections.abc import Mapping

from ._clock import Clock, Job
from ._history import History
from ._http import NodeError, Transport
from ._pending_restarts import PendingRestarts
from ._settings import Node, Settings, encode_name
from ._store import Store
from ._workers import Pool

REPORT_TIMEOUT = 2.0
APPLIED_TIMEOUT = 5
APPLIED_RETRY_DELAY = 10
MAX_FAILURES = 20
MAX_LEAVE_ATTEMPTS = 3
# The baseline is the work of the last BASELINE_LENGTH seconds, without the first WARM_UP seconds of the process.
WARM_UP = 30
BASELINE_LENGTH = 600


class Reporter:
    def __init__(self, settings: Settings, transport: Transport, clock: Clock, pool: Pool | None) -> None:
        self.client_id = os.urandom(8).hex()
        self.identity = {"app": settings.app, "instance": settings.instance, "client": self.client_id}
        self.started_at = clock.now()
        # Reports omit the work of a process's first seconds, the warm-up. For a pool of workers, that begins with their
        # supervisor, because a worker that is recycled often would never finish its own.
        self.warm_up_started_at = pool.started_at if pool else self.started_at
        names = {**self.identity, "group": settings.group, "pool": pool.id if pool else None}
        self.headers = {f"X-Config-{name.title()}": encode_name(value) for name, value in names.items() if value}
        if settings.rollouts:
            self.headers |= {"X-Config-Rollouts": "1", "X-Config-Health": "1"}
        self._transport = transport
        self._clock = clock
        self._last_node: Node | None = None

    @property
    def uptime_ms(self) -> int:
        return round((self._clock.now() - self.started_at) * 1000)

    def send(self, route: str, report: Mapping[str, object], deadline: float | None = None) -> bool:
        """Returns whether any node accepted the report. The node that accepted the last one is tried first.

        Only a client that is closing passes a deadline. The next few nodes then share the remaining time.
        """
        nodes = sorted(self._transport.nodes, key=lambda node: node is not self._last_node)
        for position, node in enumerate(nodes):
            timeout = REPORT_TIMEOUT
            if deadline is not None:
                timeout = (deadline - self._clock.now()) / min(MAX_LEAVE_ATTEMPTS, len(nodes) - position)
            if timeout <= 0 or (deadline is None and self._transport.is_stopped):
                break
            try:
                self._transport.post(node, f"/v1/watch/{route}", {**self.identity, **report}, timeout)
            except NodeError:
                continue
            self._last_node = node
            return True
        return False


class AppliedReports:
    def __init__(
        self,
        store: Store,
        history: History,
        restarts: PendingRestarts,
        reporter: Reporter,
        transport: Transport,
        clock: Clock,
        *,
        reports_failures: bool,
    ) -> None:
        self._reports_failures = reports_failures
        self._store = store
        self._history = history
        self._restarts = restarts
        self._reporter = reporter
        self._transport = transport
        self._clock = clock
        self._job = Job("applied", clock, self._send)
        restarts.on_report_due = self.schedule

    def schedule(self) -> None:
        """The random delay batches changes, and keeps a project's clients from all reporting at the same time."""
        self._job.schedule(self._clock.uniform(0, 1))

    def stop(self) -> None:
        self._job.stop()

    def send_goodbye(self, deadline: float) -> None:
        self._reporter.send("applied", {**self._describe(), "leaving": True}, deadline)

    def _send(self) -> None:
        report = {**self._reporter.identity, **self._describe()}
        try:
            self._transport.post(self._transport.nodes[0], "/v1/watch/applied", report, APPLIED_TIMEOUT)
        except NodeError:
            self._job.schedule(APPLIED_RETRY_DELAY)

    def _describe(self) -> dict[str, object]:
        report: dict[str, object] = {"index": self._store.applied_index}
        failures = [{"key": key, "kind": kind} for key, kind in self._store.failures.copy().items()]
        if failures and self._reports_failures:
            report["failures"] = failures[-MAX_FAILURES:]
        unread_keys_field = self._restarts.describe_overdue()
        if unread_keys_field:
            report.update(unread_keys_field)
            report["uptimeMs"] = self._reporter.uptime_ms
            # After the restart, the cluster compares the new process with this one's recent work.
            warm_up_ends_at = self._reporter.warm_up_started_at + WARM_UP
            report.update(self._history.describe_baseline(warm_up_ends_at, BASELINE_LENGTH))
        return report
