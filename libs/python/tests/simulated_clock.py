"""A clock for the unit tests and the conformance driver."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from config_guardian._clock import Action, Clock


class SimulatedClock(Clock):
    """Moves only in `advance`. It counts whole milliseconds, so that rounding errors do not add up."""

    def __init__(self) -> None:
        super().__init__()
        self._now_ms = 0.0

    @contextmanager
    def installed(self) -> Iterator[None]:
        """Makes `connect` use this clock."""
        with patch("config_guardian._client.Clock", return_value=self):
            yield

    def now(self) -> float:
        return self._now_ms / 1000

    def wall_time(self) -> float:
        return 1_700_000_000 + self.now()

    def uniform(self, low: float, high: float) -> float:
        return low

    def after(self, delay: float, action: Action) -> Action:
        timer = object()
        with self._changed:
            self._timers[timer] = (self._now_ms + max(1, round(delay * 1000)), action)
        return lambda: self._cancel(timer)

    def wait(self, event: threading.Event, timeout: float) -> bool:
        deadline_ms = self._now_ms + round(timeout * 1000)
        while self._now_ms < deadline_ms and not event.wait(0.002):
            pass
        return event.is_set()

    def advance(self, seconds: float) -> None:
        end_ms = self._now_ms + round(seconds * 1000)
        while action := self._move_to_next_timer(end_ms):
            action()

    def _move_to_next_timer(self, end_ms: float) -> Action | None:
        with self._changed:
            due = [timer for timer, (due_ms, _) in self._timers.items() if due_ms <= end_ms]
            if not due:
                self._now_ms = end_ms
                return None
            self._now_ms, action = self._timers.pop(min(due, key=lambda timer: self._timers[timer][0]))
            return action
