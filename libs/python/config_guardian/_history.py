"""Keeps a sample of the running totals of the service's work for each second.

The work in a period is the difference between two samples. Reports omit the warm-up, the time just after the process's
start, in which a service is often slow or failing.

The SDK's timer thread appends the samples. Other threads search a copy, so there is no lock. All times and lengths are
in seconds, and times are from the monotonic `Clock.now`.
"""

from collections import deque

from ._clock import Clock
from ._counts import Counters, Counts, Sample, count_between

# Eleven minutes, with a sample at both ends: ten before a change, and one in case a node announces the change late.
MAX_SAMPLES = 661


class History:
    def __init__(self, counts: Counts, clock: Clock) -> None:
        self._counts = counts
        self._clock = clock
        self._samples = deque([self.sample()], MAX_SAMPLES)

    @property
    def last_saved_at(self) -> float:
        return self._samples[-1].at

    def sample(self) -> Sample:
        """Returns the current totals, without saving them."""
        return self._counts.sample(self._clock.now())

    def save_sample(self) -> None:
        self._samples.append(self.sample())

    def first_sample_from(self, at: float) -> Sample | None:
        """Returns the first sample at or after this time."""
        return next((sample for sample in self._samples.copy() if sample.at >= at), None)

    def last_sample_until(self, at: float) -> Sample:
        """Returns the last sample at or before this time, or else the oldest one."""
        samples = self._samples.copy()
        return next((sample for sample in reversed(samples) if sample.at <= at), samples[0])

    def count_until(self, start: float, last: Sample) -> Counters:
        """Counts the work from `start` up to the sample `last`. The period is empty if `start` is after `last`."""
        first = self.first_sample_from(start)
        if first is None or first.at > last.at:
            first = last
        return count_between(first, last)

    def describe_baseline(self, warm_up_ends_at: float, length: float) -> dict[str, object]:
        """Returns a report's `baseline` field: the work of the last `length` seconds, if any is measured."""
        now = self.sample()
        if not now.is_measured:
            return {}
        starts_at = max(warm_up_ends_at, now.at - length)
        return {"baseline": self.count_until(starts_at, now)}


class Comparison:
    """The work before and since `split`, the sample at which a rollout or a change began. Both omit the warm-up."""

    def __init__(self, history: History, split: Sample, warm_up_ends_at: float, before_length: float) -> None:
        self.starts_at = max(warm_up_ends_at, split.at - before_length)
        self.before = history.count_until(self.starts_at, split)
        self._history = history
        self._warm_up_ends_at = warm_up_ends_at
        # The first sample of the period `since`. It is None until the warm-up is over.
        self._first_since = split if split.at >= warm_up_ends_at else None

    def describe(self, **other_periods: Counters) -> dict[str, object]:
        """Returns a report's `counters` field, if any work is measured. `other_periods` are added to it as they are."""
        # The sample is kept here, because the history drops it after eleven minutes.
        self._first_since = self._first_since or self._history.first_sample_from(self._warm_up_ends_at)
        now = self._history.sample()
        if not now.is_measured:
            return {}
        since = count_between(self._first_since or now, now)
        return {"counters": {"before": self.before, "since": since, **other_periods}}
