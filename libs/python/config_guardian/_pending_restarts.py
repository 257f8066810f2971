"""Decides what the reports to the cluster say about configs whose new values wait for a restart.

- A startup config is one that the service has read only in its first minute, and has no listener for.
- It is pending while its current value differs from the one that was read. Reports list these as `unreadKeys`.
- It is overdue once it has been pending for `REPORT_DELAY`.

The timer thread runs `_check` every second. The threads that send reports call the `describe` methods, which return
fields for a report and omit empty lists. There is no lock, because `_check` replaces its collections as a whole.

Durations are in seconds, and times are on the monotonic clock. The `Store` holds the values, and records their reads.
"""

from collections.abc import Iterable

from ._clock import Action, Clock, Ticker
from ._store import Store

STARTUP_TIME = 60
CHECK_INTERVAL = 1
# A service that reads on every request has usually read the new value by then.
REPORT_DELAY = 3
# A report with overdue configs also has the counts of this process's recent work, with which the cluster compares the
# restarted process. Repeating the report keeps those counts fresh.
REPEAT_INTERVAL = 300
# Nodes accept this many keys in a list, with this total size.
MAX_KEYS = 200
MAX_KEY_BYTES = 8192


class PendingRestarts:
    def __init__(self, store: Store, clock: Clock, *, is_reported: bool) -> None:
        self._is_reported = is_reported
        # _reports.py sets this, to send the report that has `describe_overdue`.
        self.on_report_due: Action = lambda: None
        self._store = store
        self._clock = clock
        self._started_at = clock.now()
        # When a check first found each config pending.
        self._pending_since: dict[str, float] = {}
        self._reported_keys: list[str] = []
        self._reported_at = clock.now()
        self._ticker = Ticker(clock, CHECK_INTERVAL, self._check)

    def start(self, parent: PendingRestarts | None) -> None:
        """`parent` is set in a forked worker, which runs with the values that its parent read, and so is as old."""
        if parent:
            self._started_at = parent._started_at
            self._pending_since = parent._pending_since
        else:
            # The startup begins only now, so that the client's wait for its first values does not use it up.
            self._started_at = self._clock.now()
        self._check()
        self._ticker.start()

    def stop(self) -> None:
        self._ticker.stop()

    def describe_overdue(self) -> dict[str, object]:
        """For the applied report, which tells the cluster which published values the service runs with."""
        return self._describe("unreadKeys", self._find_overdue_keys())

    def describe_pending(self, keys: Iterable[str] | None = None) -> dict[str, object]:
        """For health reports. Lists the configs that are pending now, limited to `keys` if they are given."""
        pending = self._store.find_pending_keys()
        if keys is not None:
            pending = pending.intersection(keys)
        return self._describe("unreadKeys", _limit(pending))

    def describe_startup(self, keys: Iterable[str]) -> dict[str, object]:
        """For health reports after a published change. Lists the startup configs among `keys`, pending or not."""
        # Only after the startup is it known that a config was read only then.
        if self._store.is_starting:
            return {}
        return self._describe("startupKeys", _limit(filter(self._store.is_startup_config, keys)))

    def _describe(self, field: str, keys: list[str]) -> dict[str, object]:
        return {field: keys} if keys and self._is_reported else {}

    def _find_overdue_keys(self) -> list[str]:
        now = self._clock.now()
        pending_since = self._pending_since
        pending = self._store.find_pending_keys()
        return _limit(key for key in pending if key in pending_since and now >= pending_since[key] + REPORT_DELAY)

    def _check(self) -> None:
        now = self._clock.now()
        if self._store.is_starting and now >= self._started_at + STARTUP_TIME:
            self._store.end_startup()
        self._pending_since = {key: self._pending_since.get(key, now) for key in self._store.find_pending_keys()}
        keys = self._find_overdue_keys() if self._pending_since and self._is_reported else []
        is_repeat_due = bool(keys) and now >= self._reported_at + REPEAT_INTERVAL
        if keys != self._reported_keys or is_repeat_due:
            self._reported_keys = keys
            self._reported_at = now
            self.on_report_due()


def _limit(keys: Iterable[str]) -> list[str]:
    """Sorts the keys, and keeps as many as nodes accept. Keys are ASCII, so their lengths are their sizes."""
    fitting = []
    total_bytes = 0
    for key in sorted(keys)[:MAX_KEYS]:
        total_bytes += len(key)
        if total_bytes > MAX_KEY_BYTES:
            break
        fitting.append(key)
    return fitting
