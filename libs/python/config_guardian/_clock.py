"""Time, randomness and background work. All durations are in seconds.

A `Clock` runs all timers on one thread, which exists only while a timer is waiting, so their actions must not block.
A `Job` runs blocking work on a thread of its own. Both remember the ID of the process that created them, and stop in a
forked child, because gevent's threads survive a fork.
"""

import os
import random
import threading
import time
from collections.abc import Callable, Iterator

from ._errors import log

Action = Callable[[], object]

MAX_BACKOFF = 10

FAILED_STARTS_BEFORE_ERROR = 3


def start_thread(name: str, target: Action) -> threading.Thread:
    thread = threading.Thread(target=target, name=f"config-guardian-{name}", daemon=True)
    thread.start()
    return thread


class Clock:
    """The only source of time and jitter, so that tests can replace it. Each process needs its own."""

    def __init__(self) -> None:
        self._pid = os.getpid()
        self._changed = threading.Condition()
        # The due time and the action of each timer, by a unique token.
        self._timers: dict[object, tuple[float, Action]] = {}
        self._is_running = False

    def now(self) -> float:
        return time.monotonic()

    def wall_time(self) -> float:
        return time.time()

    def uniform(self, low: float, high: float) -> float:
        # The global generator belongs to the service, which may have seeded it.
        return random.SystemRandom().uniform(low, high)

    def after(self, delay: float, action: Action) -> Action:
        """Schedules an action that does not block. Returns a function that cancels it."""
        timer = object()
        with self._changed:
            if not self._is_running:
                start_thread("timers", self._run)
                self._is_running = True
            self._timers[timer] = (self.now() + delay, action)
            self._changed.notify()
        return lambda: self._cancel(timer)

    def wait(self, event: threading.Event, timeout: float) -> bool:
        """Returns whether the event was set in time."""
        return event.wait(timeout)

    def _cancel(self, timer: object) -> None:
        with self._changed:
            self._timers.pop(timer, None)
            if not self._timers:
                self._changed.notify()

    def _run(self) -> None:
        while action := self._wait_for_timer():
            try:
                action()
            except Exception:
                log.exception("A timer failed.")

    def _wait_for_timer(self) -> Action | None:
        """Returns the next action once it is due, or None if the thread should end."""
        with self._changed:
            # Gevent's threads survive a fork.
            while self._timers and os.getpid() == self._pid:
                timer, (due_at, action) = min(self._timers.items(), key=lambda item: item[1][0])
                if due_at <= self.now():
                    del self._timers[timer]
                    return action
                self._changed.wait(due_at - self.now())
            self._is_running = False
            return None


class Ticker:
    """Repeats an action that does not block."""

    def __init__(self, clock: Clock, interval: float, action: Action) -> None:
        self._clock = clock
        self._interval = interval
        self._action = action
        self._cancel_timer: Action = lambda: None
        self._is_stopped = False

    def start(self) -> None:
        self._cancel_timer = self._clock.after(self._interval, self._tick)

    def stop(self) -> None:
        self._is_stopped = True
        self._cancel_timer()

    def _tick(self) -> None:
        if not self._is_stopped:
            self.start()
            self._action()


class Job:
    """Work that may block. It never runs twice at a time, and has a thread only while it runs."""

    def __init__(self, name: str, clock: Clock, work: Action) -> None:
        self._name = name
        self._clock = clock
        self._work = work
        self._pid = os.getpid()
        self._lock = threading.RLock()
        # When the timer will request the next run, or None without a timer.
        self._due_at: float | None = None
        self._cancel_timer: Action = lambda: None
        self._failed_starts = 0
        # A request that arrives while the work runs makes the same thread run it once more.
        self._is_requested = False
        self._is_running = False
        self._is_stopped = False

    def schedule(self, delay: float = 0) -> None:
        """Runs the work after the delay, unless it is already scheduled to run sooner."""
        due_at = self._clock.now() + delay
        with self._lock:
            if self._is_stopped or (self._due_at is not None and self._due_at <= due_at):
                return
            self._cancel_timer()
            if delay > 0:
                self._due_at = due_at
                self._cancel_timer = self._clock.after(delay, self._start)
            else:
                self._start()

    def stop(self) -> None:
        with self._lock:
            self._is_stopped = True
            self._cancel_timer()

    def _start(self) -> None:
        with self._lock:
            self._due_at = None
            self._is_requested = True
            if self._is_running:
                return
            try:
                start_thread(self._name, self._run)
                self._is_running = True
                self._failed_starts = 0
            except RuntimeError as error:
                self._note_failed_start(error)
                self.schedule(1)

    def _note_failed_start(self, error: RuntimeError) -> None:
        """A thread cannot start if the process is at its limit of threads, or is exiting.

        Only a repeated failure is logged, because an exiting process is gone by then.
        """
        self._failed_starts += 1
        if self._failed_starts == FAILED_STARTS_BEFORE_ERROR:
            log.error("Cannot start a thread (%s), so reports have stopped. Raise the limit on threads.", error)

    def _run(self) -> None:
        while self._take_request():
            try:
                self._work()
            except Exception:
                log.exception("The background job %s failed.", self._name)

    def _take_request(self) -> bool:
        """Returns whether to run the work again. If not, the thread ends, and the next request starts a new one."""
        with self._lock:
            self._is_running = self._is_requested and not self._is_stopped and os.getpid() == self._pid
            self._is_requested = False
            return self._is_running


def backoff_delays(clock: Clock) -> Iterator[float]:
    """Yields growing delays. The jitter keeps clients that lost the same node from all reconnecting together."""
    limit = 1
    while True:
        limit = min(2 * limit, MAX_BACKOFF)
        yield clock.uniform(1, limit)
