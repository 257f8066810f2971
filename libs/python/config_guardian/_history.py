"""Keeps a sample of the totals for each second, so that reports can compare periods."""

from collections import deque

from ._clock import Clock
from ._counts import Counters, Counts, Sample, count_between

# Ten minutes, and a minute for the time that a window takes to arrive.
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
        return self._counts.sample(self._clock.now())

    def save_sample(self) -> None:
        self._samples.append(self.sample())

    def first_sample_from(self, at: float) -> Sample | None:
        return next((sample for sample in self._samples.copy() if sample.at >= at), None)

    def last_sample_until(self, at: float) -> Sample:
        samples = self._samples.copy()
        return next((sample for sample in reversed(samples) if sample.at <= at), samples[0])

    def count_until(self, start: float, last: Sample) -> Counters:
        first = self.first_sample_from(start)
        return count_between(first if first and first.at <= last.at else last, last)

    def describe_baseline(self, warm_at: float, length: float) -> dict[str, object]:
        """Returns the `baseline` field of a report, unless nothing is measured."""
        now = self.sample()
        return {"baseline": self.count_until(max(warm_at, now.at - length), now)} if now.is_measured else {}


class Comparison:
    """The work before and since a point in time. Both periods leave out the warm-up."""

    def __init__(self, history: History, split: Sample, warm_at: float, before_length: float) -> None:
        self.starts_at = max(warm_at, split.at - before_length)
        self.before = history.count_until(self.starts_at, split)
        self._history = history
        self._warm_at = warm_at
        # The second period begins with this sample, which does not exist until the warm-up is over.
        self._first = split if split.at >= warm_at else None

    def describe(self, **other_periods: Counters) -> dict[str, object]:
        """Returns the `counters` field of a report, unless nothing is measured."""
        # The sample is kept here, because the history drops it after ten minutes.
        self._first = self._first or self._history.first_sample_from(self._warm_at)
        now = self._history.sample()
        if not now.is_measured:
            return {}
        return {"counters": {"before": self.before, "since": count_between(self._first or now, now), **other_periods}}
