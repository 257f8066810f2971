"""Counts the work of this process, and keeps a history of the totals to compare periods."""

import math
import re
import threading
from collections import deque
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from ._clock import Action, Clock
from ._errors import log

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

SAMPLE_INTERVAL = 1
# Ten minutes, and a minute for the time that a window takes to arrive.
MAX_SAMPLES = 661
MAX_OPEN_TIME = 30
MAX_LATENCY = 10
PROBE_FAILURE_TIME = 10
STALL_TIME = 10
MAX_LONG_POLLS = 1000
MAX_OUTCOMES = 10
MAX_OUTCOME_NAME_LENGTH = 64
# A request without a response counts like the error that a proxy would return for it.
UNANSWERED = 504

Counters = dict[str, object]
# The good and the bad amount of each signal.
Totals = dict[str, tuple[float, float]]


class Sample(NamedTuple):
    at: float
    signals: Totals
    outcomes: Totals
    # The number of good responses, and their total duration.
    latency: tuple[int, float]


@dataclass(eq=False, slots=True)
class Work:
    """A request or task in progress. Its name, which is a path or a task's name, never leaves the process."""

    name: str
    started_at: float
    can_stall: bool
    is_probe: bool = False
    needs_count: bool = True
    status: int | None = None


class Signals:
    """Writers take the lock. Readers only copy, so a signal handler can report while the main thread is writing."""

    def __init__(self, clock: Clock) -> None:
        self.clock = clock
        self.loop: AbstractEventLoop | None = None
        self._lock = threading.RLock()
        self._signals: Totals = {}
        self._outcomes: Totals = {}
        self._latency = (0, 0.0)
        self._open: set[Work] = set()
        self._long_polls: set[str] = set()
        self._last_finished_at = -math.inf
        self._probe_failed_until: float | None = None
        self._is_ping_pending = False
        self._warned_problems: set[str] = set()
        self._samples = deque([self.sample()], MAX_SAMPLES)
        self._cancel_tick: Action = lambda: None
        self._is_stopped = False

    def start(self) -> None:
        self._cancel_tick = self.clock.after(SAMPLE_INTERVAL, self._tick)

    def stop(self) -> None:
        self._is_stopped = True
        self._cancel_tick()

    def begin_request(self, path: str, is_probe: bool, blocks_thread: bool) -> Work:
        """A route that has succeeded after a long wait is a long poll, so waiting on it is no stall."""
        is_long_poll = self._long_polls and _route_of(path) in self._long_polls
        work = Work(path, self.clock.now(), blocks_thread and not is_long_poll, is_probe)
        self._open.add(work)
        return work

    def end_request(self, work: Work) -> None:
        now = self._last_finished_at = self.clock.now()
        duration = now - work.started_at
        self._open.discard(work)
        self._count_response(work, duration)
        if duration >= STALL_TIME and (work.status or UNANSWERED) < 500 and len(self._long_polls) < MAX_LONG_POLLS:
            self._long_polls.add(_route_of(work.name))

    def begin_task(self, name: str, can_stall: bool) -> Work:
        work = Work(name, self.clock.now(), can_stall, needs_count=False)
        self._open.add(work)
        return work

    def end_task(self, work: Work, ok: bool) -> None:
        self._last_finished_at = self.clock.now()
        self._open.discard(work)
        self.record("tasks", ok)

    def count_call(self, has_failed: bool) -> None:
        with self._lock:
            _add(self._signals, "calls", has_failed)

    def record(self, name: str, ok: bool) -> None:
        with self._lock:
            problem = self._find_problem(name, ok)
            if problem is None:
                _add(self._outcomes, name, not ok)
            elif problem not in self._warned_problems:
                self._warned_problems.add(problem)
                log.warning("Ignoring record(%.100r): %s.", name, problem)

    def sample(self) -> Sample:
        return Sample(self.clock.now(), self._signals.copy(), self._outcomes.copy(), self._latency)

    def first_sample_from(self, at: float) -> Sample | None:
        return next((sample for sample in self._samples.copy() if sample.at >= at), None)

    def last_sample_until(self, at: float) -> Sample:
        samples = self._samples.copy()
        return next((sample for sample in reversed(samples) if sample.at <= at), samples[0])

    def describe_baseline(self, warm_at: float, length: float) -> dict[str, object]:
        """Returns the `baseline` field of a report, unless nothing is measured."""
        now = self.sample()
        if not now.signals and not now.outcomes:
            return {}
        return {"baseline": self.count_until(max(warm_at, now.at - length), now)}

    def count_until(self, start: float, last: Sample) -> Counters:
        first = self.first_sample_from(start)
        return count_between(first if first and first.at <= last.at else last, last)

    def _find_problem(self, name: object, ok: object) -> str | None:
        if not isinstance(ok, bool):
            return "the second argument must be True or False"
        if not (isinstance(name, str) and name.isprintable() and 0 < _utf16_length(name) <= MAX_OUTCOME_NAME_LENGTH):
            return f"the name must be a string of 1 to {MAX_OUTCOME_NAME_LENGTH} printable characters"
        if name not in self._outcomes and len(self._outcomes) >= MAX_OUTCOMES:
            return f"a client counts at most {MAX_OUTCOMES} names. Use one for each kind of work, without IDs"
        return None

    def _count_response(self, work: Work, duration: float | None) -> None:
        status = work.status or UNANSWERED
        with self._lock:
            if not work.needs_count:
                return
            work.needs_count = False
            if work.is_probe:
                self._count_probe(has_failed=status >= 400)
                return
            _add(self._signals, "responses", status >= 500)
            if status >= 500:
                return
            is_refused = status >= 300 and status != 304
            _add(self._signals, "refusals", is_refused)
            if not is_refused and duration is not None:
                count, total = self._latency
                self._latency = (count + 1, total + min(duration, MAX_LATENCY))

    def _count_probe(self, has_failed: bool) -> None:
        if has_failed:
            self._probe_failed_until = self.clock.now() + PROBE_FAILURE_TIME
        elif self._probe_failed_until is None:
            self._probe_failed_until = -math.inf

    def _tick(self) -> None:
        if self._is_stopped:
            return
        self.start()
        now = self.clock.now()
        elapsed = now - self._samples[-1].at
        open_work = self._open.copy()
        for work in open_work:
            if now - work.started_at >= MAX_OPEN_TIME:
                self._count_response(work, None)
        # The healthy seconds of a process that has had no work would dilute stalls, and make its app look measured.
        if open_work or self._last_finished_at > -math.inf:
            # This timer is late if code holds the interpreter's lock, or blocks gevent's loop.
            is_late = elapsed >= 2 * SAMPLE_INTERVAL
            _add(self._signals, "stalls", self._ping_loop() or is_late or self._is_hung(open_work, now), elapsed)
        if self._probe_failed_until is not None:
            _add(self._signals, "probes", now <= self._probe_failed_until, elapsed)
        self._samples.append(self.sample())

    def _is_hung(self, open_work: set[Work], now: float) -> bool:
        since = now - STALL_TIME
        is_waiting = any(work.can_stall and work.status is None and work.started_at <= since for work in open_work)
        return is_waiting and self._last_finished_at <= since

    def _ping_loop(self) -> bool:
        """Returns whether the event loop has been blocked since the previous ping."""
        loop = self.loop
        if loop is None or not loop.is_running():
            self._is_ping_pending = False
            return False
        was_pending = self._is_ping_pending
        self._is_ping_pending = True
        # The loop may have closed in the meantime.
        with suppress(RuntimeError):
            loop.call_soon_threadsafe(self._answer_ping)
        return was_pending

    def _answer_ping(self) -> None:
        self._is_ping_pending = False


class Comparison:
    """The work before and since a point in time. Both periods leave out the warm-up."""

    def __init__(self, signals: Signals, split: Sample, warm_at: float, before_length: float) -> None:
        self.starts_at = max(warm_at, split.at - before_length)
        self.before = signals.count_until(self.starts_at, split)
        self._signals = signals
        self._warm_at = warm_at
        self._first = split if split.at >= warm_at else None

    def describe(self, **other_periods: Counters) -> dict[str, object]:
        """Returns the `counters` field of a report, unless nothing is measured."""
        # The sample is kept here, because the history drops it after ten minutes.
        self._first = self._first or self._signals.first_sample_from(self._warm_at)
        now = self._signals.sample()
        if not now.signals and not now.outcomes:
            return {}
        return {"counters": {"before": self.before, "since": count_between(self._first or now, now), **other_periods}}


def count_between(first: Sample, last: Sample) -> Counters:
    counters: Counters = {"seconds": round(last.at - first.at), **_subtract(last.signals, first.signals)}
    if "responses" in last.signals:
        total_ms = round((last.latency[1] - first.latency[1]) * 1000)
        counters["latency"] = {"all": last.latency[0] - first.latency[0], "totalMs": total_ms}
    if last.outcomes:
        counters["outcomes"] = _subtract(last.outcomes, first.outcomes)
    return counters


def _route_of(path: str) -> str:
    """Treats each segment that has a digit as an ID."""
    return re.sub(r"/[^/\d]*\d[^/]*", "/*", path)


def _utf16_length(text: str) -> int:
    """Nodes count an emoji as two characters."""
    return len(text.encode("utf-16-le")) // 2


def _add(totals: Totals, name: str, is_bad: bool, amount: float = 1) -> None:
    good, bad = totals.get(name, (0, 0))
    totals[name] = (good, bad + amount) if is_bad else (good + amount, bad)


def _subtract(last: Totals, first: Totals) -> Counters:
    """Rounds the good and the bad part separately, so that neither decreases from one report to the next."""
    counts: Counters = {}
    for name, (last_good, last_bad) in last.items():
        first_good, first_bad = first.get(name, (0, 0))
        bad = round(last_bad - first_bad)
        counts[name] = {"all": round(last_good - first_good) + bad, "bad": bad}
    return counts
