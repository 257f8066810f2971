"""Reports this instance's work while the cluster watches the effects of a published change."""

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
    change_index: int
    keys: list[str]
    report_interval: float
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
        # A withdrawn window is kept, because its counts must continue if another node offers it again.
        self._window: Window | None = None
        self._is_offered = False
        self._confirmed_at = -math.inf
        self._job = Job("health", clock, self._report)

    def offer(self, offered: dict[str, Any] | None) -> None:
        """Takes the `window` of a `health` event."""
        if offered is None:
            self._is_offered = False
            return
        now = self._clock.now()
        periods, change = offered["counters"], offered["change"]
        known = self._window if self._window and self._window.id == offered["id"] else None
        if known:
            comparison = known.comparison
        else:
            split = self._history.last_sample_until(now - offered["ageMs"] / 1000)
            warm_at = self._reporter.warming_since + periods["warmUpMs"] / 1000
            comparison = Comparison(self._history, split, warm_at, periods["beforeMs"] / 1000)
        if known and known.change_index == change["index"]:
            recent = known.recent
        else:
            at_change = self._history.last_sample_until(now - change["ageMs"] / 1000)
            recent = self._history.count_until(at_change.at - periods["recentMs"] / 1000, at_change)
        interval = offered["reportMs"] / 1000
        self._window = Window(offered["id"], change["index"], offered["keys"], interval, comparison, recent)
        self._is_offered = True
        self.confirm(now)
        self._job.schedule(interval if known else 0)

    def confirm(self, at: float) -> None:
        self._confirmed_at = max(self._confirmed_at, at)

    def stop(self) -> None:
        self._job.stop()

    def send(self, deadline: float | None = None) -> None:
        window = self._window
        if not window or not self._is_offered or self._clock.now() - self._confirmed_at >= MAX_UNCONFIRMED_TIME:
            return
        report = {
            "window": window.id,
            "change": window.change_index,
            "uptimeMs": self._reporter.uptime_ms,
            "used": [key for key in window.keys if key in self._store.used_keys],
            **self._restarts.describe_pending(window.keys),
            **self._restarts.describe_startup(window.keys),
            **window.comparison.describe(recent=window.recent),
        }
        self._reporter.send("counters", report, deadline)

    def _report(self) -> None:
        if self._window and self._is_offered:
            self._job.schedule(self._window.report_interval)
            self.send()
