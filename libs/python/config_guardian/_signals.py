"""Follows the requests and tasks of this process, and counts them as the signals by which the cluster judges a change.

- `responses` (5xx is bad), `refusals` (3xx and 4xx are bad) and `latency` count requests, except for health probes.
- The outcome `tasks` counts background jobs, such as Celery's, and their failures.
- `probes` counts seconds. They are bad shortly after a failed health probe.
- `stalls` counts seconds. They are bad while the process makes no progress.

The service's threads begin and end their work, and the timer thread runs `_tick` every second. `counts.lock` makes
sure that only one of them counts a request. The set of open work has no lock, so `_tick` iterates over a copy.

Durations are in seconds, and times are on the monotonic clock. `Counts` has the running totals, and `History` a sample
of them for each tick. _stalls.py defines long polls and `STALL_TIME`.
"""

from dataclasses import dataclass
from typing import Literal

from ._clock import Clock, Ticker
from ._counts import Counts
from ._history import History
from ._stalls import STALL_TIME, LongPolls, LoopMonitor

SAMPLE_INTERVAL = 1
# A request that is still open after this time is counted then, so that a hung handler shows as a failure.
MAX_OPEN_TIME = 30
# How long the service counts as not ready after a failed probe.
PROBE_FAILURE_TIME = 10
# A request without a response counts like the error that a proxy would return for it.
UNANSWERED = 504


@dataclass(eq=False, slots=True)
class Work:
    """A request or task in progress. Its name, which is a path or a task's name, never leaves the process."""

    kind: Literal["request", "probe", "task"]
    name: str
    started_at: float
    # False for work that may take long without anything being wrong, such as a long poll.
    can_stall: bool
    # None until the response begins.
    status: int | None = None
    # A request is counted when it ends, or once it has been open for `MAX_OPEN_TIME`.
    is_counted: bool = False


class Signals:
    def __init__(self, clock: Clock) -> None:
        self.clock = clock
        self.counts = Counts()
        self.history = History(self.counts, clock)
        self.loop_monitor = LoopMonitor()
        self.ticker = Ticker(clock, SAMPLE_INTERVAL, self._tick)
        self._long_polls = LongPolls()
        self._open: set[Work] = set()
        self._last_finished_at: float | None = None
        self._has_had_probe = False
        self._probe_failed_at: float | None = None

    def begin_request(self, path: str, is_probe: bool, blocks_thread: bool) -> Work:
        # An async request blocks no thread while it waits. `LoopMonitor` detects the stalls of an async service.
        can_stall = blocks_thread and not self._long_polls.includes(path)
        work = Work("probe" if is_probe else "request", path, self.clock.now(), can_stall)
        self._open.add(work)
        return work

    def end_request(self, work: Work) -> None:
        duration = self._finish(work)
        self._count_request(work, duration)
        has_succeeded = (work.status or UNANSWERED) < 500
        # A path that succeeds after a long wait is taken for a long poll, so its later requests cannot stall.
        if has_succeeded and duration >= STALL_TIME:
            self._long_polls.add(work.name)

    def count_unanswered(self) -> int:
        """Counts the open requests, other than probes, that would fail if the process ended now."""
        requests = (work for work in self._open.copy() if work.kind == "request" and not work.is_counted)
        return sum((work.status or UNANSWERED) >= 500 for work in requests)

    def begin_task(self, name: str, can_stall: bool) -> Work:
        work = Work("task", name, self.clock.now(), can_stall)
        self._open.add(work)
        return work

    def end_task(self, work: Work, ok: bool) -> None:
        self._finish(work)
        self.counts.add_outcome("tasks", ok)

    def _finish(self, work: Work) -> float:
        """Returns the duration of the work."""
        now = self.clock.now()
        self._last_finished_at = now
        self._open.discard(work)
        return now - work.started_at

    def _count_request(self, work: Work, duration: float | None) -> None:
        """`duration` is None for a request that is still open."""
        status = work.status or UNANSWERED
        with self.counts.lock:
            if work.is_counted:
                return
            work.is_counted = True
            if work.kind == "request":
                self.counts.add_response(status, duration)
                return
            self._has_had_probe = True
            if status >= 400:
                self._probe_failed_at = self.clock.now()

    def _tick(self) -> None:
        now = self.clock.now()
        # The previous tick saved the last sample.
        elapsed = now - self.history.last_saved_at
        open_work = self._open.copy()
        for work in open_work:
            if work.kind != "task" and now - work.started_at >= MAX_OPEN_TIME:
                self._count_request(work, None)
        # Seconds count only after the first work. Otherwise an idle process would look like evidence of health.
        has_had_work = bool(open_work) or self._last_finished_at is not None
        if has_had_work:
            # A whole tick is missed if code holds the interpreter's lock, or blocks gevent's loop.
            is_late = elapsed >= 2 * SAMPLE_INTERVAL
            # `ping` returns whether the asyncio loop has been blocked since the previous tick.
            is_stalled = self.loop_monitor.ping() or is_late or self._is_hung(open_work, now)
            self.counts.add_signal("stalls", is_stalled, elapsed)
        if self._has_had_probe:
            is_failing = self._probe_failed_at is not None and now <= self._probe_failed_at + PROBE_FAILURE_TIME
            self.counts.add_signal("probes", is_failing, elapsed)
        self.history.save_sample()

    def _is_hung(self, open_work: set[Work], now: float) -> bool:
        """Returns whether some work has had no response for `STALL_TIME`, and no work has finished in that time."""
        since = now - STALL_TIME
        if self._last_finished_at is not None and self._last_finished_at > since:
            return False
        return any(work.can_stall and work.status is None and work.started_at <= since for work in open_work)
