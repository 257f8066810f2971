"""The running totals of this process's good and bad work, by which the cluster judges a change.

A signal is a measure that the SDK takes itself, such as `responses` or outgoing `calls`. An outcome is work that the
service records under a name, such as a job. A refusal is a redirect or a client error. Durations are in seconds.
"""

import threading
from typing import NamedTuple

from ._errors import log

# A longer response counts as this long, so that a few downloads do not dominate the mean latency.
MAX_LATENCY = 10
MAX_OUTCOMES = 10
MAX_OUTCOME_NAME_LENGTH = 64

# The work of one period, in the JSON format of the reports that are sent to the cluster.
Counters = dict[str, object]
# The good and the bad amount of each signal or outcome, by name.
Totals = dict[str, tuple[float, float]]


class Sample(NamedTuple):
    """A copy of the totals at the time `at`, which is from the monotonic `Clock.now`."""

    at: float
    signals: Totals
    outcomes: Totals
    # The number of good responses, and their total duration.
    latency: tuple[int, float]

    @property
    def is_measured(self) -> bool:
        """Whether anything has been counted so far."""
        return bool(self.signals or self.outcomes)


class Counts:
    """Any thread may write while it holds `lock`.

    `sample` takes no lock, because the last reports need it when a SIGTERM handler closes the client. The interrupted
    thread may hold the lock, so waiting for it could deadlock.
    """

    def __init__(self) -> None:
        self.lock = threading.RLock()
        self._signals: Totals = {}
        self._outcomes: Totals = {}
        self._latency = (0, 0.0)
        self._warned_problems: set[str] = set()

    def sample(self, now: float) -> Sample:
        return Sample(now, self._signals.copy(), self._outcomes.copy(), self._latency)

    def add_signal(self, name: str, is_bad: bool, amount: float = 1) -> None:
        """`amount` is a number of events, or of seconds for the signals that count time (see _signals.py)."""
        with self.lock:
            _add(self._signals, name, is_bad, amount)

    def expect_responses(self) -> None:
        """Reports a count of zero until the first request, so that a rollout waits for requests."""
        self.add_signal("responses", is_bad=False, amount=0)

    def add_response(self, status: int, duration: float | None) -> None:
        """A response that is still open has no duration. The caller holds the lock."""
        _add(self._signals, "responses", status >= 500)
        # `refusals` covers only the responses that did not fail. 304 Not Modified is a success, not a redirect.
        if status >= 500:
            return
        is_refused = status >= 300 and status != 304
        _add(self._signals, "refusals", is_refused)
        if not is_refused and duration is not None:
            count, total = self._latency
            self._latency = (count + 1, total + min(duration, MAX_LATENCY))

    def add_outcome(self, name: str, ok: bool) -> None:
        with self.lock:
            problem = self._find_problem(name, ok)
            if problem is None:
                _add(self._outcomes, name, not ok)
            elif problem not in self._warned_problems:
                self._warned_problems.add(problem)
                log.warning("Ignoring record(%.100r): %s.", name, problem)

    def _find_problem(self, name: object, ok: object) -> str | None:
        if not isinstance(ok, bool):
            return "the second argument must be True or False"
        if not (isinstance(name, str) and name.isprintable() and 0 < _utf16_length(name) <= MAX_OUTCOME_NAME_LENGTH):
            return f"the name must be a string of 1 to {MAX_OUTCOME_NAME_LENGTH} printable characters"
        if name not in self._outcomes and len(self._outcomes) >= MAX_OUTCOMES:
            return f"a client counts at most {MAX_OUTCOMES} names. Use one for each kind of work, without IDs"
        return None


def count_between(first: Sample, last: Sample) -> Counters:
    counters: Counters = {"seconds": round(last.at - first.at), **_subtract(last.signals, first.signals)}
    if "responses" in last.signals:
        total_ms = round((last.latency[1] - first.latency[1]) * 1000)
        counters["latency"] = {"all": last.latency[0] - first.latency[0], "totalMs": total_ms}
    if last.outcomes:
        counters["outcomes"] = _subtract(last.outcomes, first.outcomes)
    return counters


def _utf16_length(text: str) -> int:
    """Nodes measure a name in UTF-16 code units, which have two bytes each. An emoji needs two units."""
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
