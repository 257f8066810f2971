"""Reports the service's work during a window: the time after a published change in which the cluster watches the app.

The cluster compares the work before the window opened with the work since then. The `recent` work, just before the
window's latest change, shows whether the service was already failing.

A node asks for reports by offering the window on its event stream. The thread that reads the stream calls `offer`, and
`confirm` at each heartbeat. A background job sends the reports. They need no lock, because a `Window` is immutable and
is replaced as a whole.

Times are in seconds on the monotonic `Clock.now`. Only the protocol's fields that end in `Ms` are in milliseconds.
"""

import math
from dataclasses import dataclass
from typing import Any

from ._clock import Clock, Job
from ._counts import Counters
from ._history import Comparison, History
from ._pending_restarts import PendingRestarts
from ._reports import Reporter
from ._rollouts import MAX_UNCONFIRMED_TIME
from ._store import Store


@dataclass(frozen=True)
class Window:
    id: int
    # The log index of the latest change.
    change_index: int
    # The changed configs.
    keys: list[str]
    report_interval: float
    # Counts the work before the window opened, and since.
    comparison: Comparison
    recent: Counters


class ChangeHealth:
    def __init__(
        self, store: Store, history: History, restarts: PendingRestarts, reporter: Reporter, clock: Clock
    ) -> None:
        self._store = store
        self._history = history
        self._restarts = restarts
        self._reporter = reporter
        self._clock = clock
        # The window is kept after its offer is withdrawn, so that its counts continue if a node offers it again.
        self._window: Window | None = None
        self._is_offered = False
        self._confirmed_at = -math.inf
        self._job = Job("health", clock, self._report)

    def offer(self, offered: dict[str, Any] | None) -> None:
        """Takes the `window` of a `health` event, which is None if the node wants no reports.

        Its `ageMs` is the time since the window opened, and that of its `change` the time since the latest change.
        Its `counters` has the lengths of the periods to count.
        """
        if offered is None:
            self._is_offered = False
            return
        now = self._clock.now()
        same_window = self._window if self._window and self._window.id == offered["id"] else None
        change_index = offered["change"]["index"]
        comparison = same_window.comparison if same_window else self._start_comparison(offered, now)
        if same_window and same_window.change_index == change_index:
            recent = same_window.recent
        else:
            recent = self._count_recent(offered, now)
        interval = offered["reportMs"] / 1000
        self._window = Window(offered["id"], change_index, offered["keys"], interval, comparison, recent)
        self._is_offered = True
        self.confirm(now)
        # A new window is reported immediately.
        self._job.schedule(interval if same_window else 0)

    def confirm(self, at: float) -> None:
        """Records that the last offer was still current at this time."""
        self._confirmed_at = max(self._confirmed_at, at)

    def stop(self) -> None:
        self._job.stop()

    def send(self, deadline: float | None = None) -> None:
        """Sends one report. A closing client sends a last one, and passes the time by which it must be done."""
        window = self._window
        # Without a heartbeat for this long, the process could have missed the end of the window.
        may_have_closed = self._clock.now() - self._confirmed_at >= MAX_UNCONFIRMED_TIME
        if not window or not self._is_offered or may_have_closed:
            return
        report = {
            "window": window.id,
            "change": window.change_index,
            "uptimeMs": self._reporter.uptime_ms,
            # Which changed configs the service uses, which of them wait for a restart, and which it read only at
            # startup.
            "used": [key for key in window.keys if key in self._store.used_keys],
            **self._restarts.describe_pending(window.keys),
            **self._restarts.describe_startup(window.keys),
            **window.comparison.describe(recent=window.recent),
        }
        self._reporter.send("counters", report, deadline)

    def _start_comparison(self, offered: dict[str, Any], now: float) -> Comparison:
        periods_ms = offered["counters"]
        sample_at_opening = self._history.last_sample_until(now - offered["ageMs"] / 1000)
        # The warm-up is the time just after the start, whose work is not typical and so is not counted.
        warm_up_ends_at = self._reporter.warm_up_started_at + periods_ms["warmUpMs"] / 1000
        return Comparison(self._history, sample_at_opening, warm_up_ends_at, periods_ms["beforeMs"] / 1000)

    def _count_recent(self, offered: dict[str, Any], now: float) -> Counters:
        sample_at_change = self._history.last_sample_until(now - offered["change"]["ageMs"] / 1000)
        starts_at = sample_at_change.at - offered["counters"]["recentMs"] / 1000
        return self._history.count_until(starts_at, sample_at_change)

    def _report(self) -> None:
        if self._window and self._is_offered:
            self._job.schedule(self._window.report_interval)
            self.send()
