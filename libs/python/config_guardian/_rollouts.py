"""Takes the candidates of staged rollouts, and gives them up if they fail or the cluster is unreachable."""

import math
from functools import partial
from typing import NamedTuple

from ._clock import Clock, Job
from ._counts import Counters
from ._errors import log
from ._history import Comparison, History
from ._offers import Attempt, Offer
from ._store import Store
from ._trial import Ended, Healthy, Starting, Trial
from ._trial_reports import TrialReports

# Without a current stream for this long, the instance could have missed a halt.
MAX_UNCONFIRMED_TIME = 60
MAX_ENDED_ATTEMPTS = 100


class LastCandidate(NamedTuple):
    """The last unpublished candidate that this process was offered."""

    offered_until: float
    counts_before: Counters


class Rollouts:
    def __init__(self, store: Store, history: History, reports: TrialReports, clock: Clock, started_at: float) -> None:
        """The warm-up begins at `started_at`."""
        self._store = store
        self._history = history
        self._reports = reports
        self._clock = clock
        self._started_at = started_at
        self._trials: dict[Attempt, Trial] = {}
        # A node that lags behind may offer an ended attempt again.
        self._ended: dict[Attempt, Ended] = {}
        self._confirmed_at = -math.inf
        self._last_candidate: LastCandidate | None = None
        self._expiry = Job("expiry", clock, self._drop_if_unconfirmed)
        store.on_candidate_read = reports.job.schedule
        store.on_candidate_failed = self._reject

    def inherit(self, parent: "Rollouts", keeps_candidates: bool) -> None:
        """Keeps the candidates of the parent process, so that a new worker's first requests use them too."""
        self._ended = parent._ended.copy()
        is_current = self._clock.now() - parent._confirmed_at < MAX_UNCONFIRMED_TIME / 2
        read_keys = self._store.candidates.keys() - self._store.unread_candidates
        self.offer([trial.offer for trial in parent._trials.values() if keeps_candidates and is_current])
        self._store.unread_candidates -= read_keys
        self.confirm(parent._confirmed_at)

    def offer(self, offers: list[Offer]) -> None:
        """Replaces all offers."""
        with self._store.updating():
            for trial in self._trials.values():
                if trial.comparison and not self._store.are_published(trial.offer.candidates):
                    self._last_candidate = LastCandidate(self._clock.now(), trial.comparison.before)
            self._trials = {offer.attempt: self._take(offer) for offer in offers}
            self._apply()

    def confirm(self, at: float) -> None:
        self._confirmed_at = max(self._confirmed_at, at)
        if self._trials:
            self._expiry.schedule(self._confirmed_at + MAX_UNCONFIRMED_TIME - self._clock.now())

    def stop(self) -> None:
        self._reports.job.stop()
        self._expiry.stop()

    def _take(self, offer: Offer) -> Trial:
        trial = self._trials.get(offer.attempt)
        # A control can become a holder in a later stage.
        if trial is None or trial.offer.role != "holder":
            self._store.expect_candidate_reads(offer.candidates)
        if trial is None:
            trial = Trial(offer, self._ended.get(offer.attempt, Starting()), next_report_at=self._clock.now())
        trial.offer = offer
        if offer.periods_ms and trial.comparison is None:
            trial.comparison = self._start_comparison(offer.periods_ms)
        for key, text in offer.candidates.items():
            if trial.holds_candidates and (problem := self._store.validate(key, text)):
                self._end(trial, Ended("rejected", f"{key}: {problem}"))
        return trial

    def _start_comparison(self, periods_ms: dict[str, int]) -> Comparison:
        warm_at = self._started_at + periods_ms["warmUpMs"] / 1000
        comparison = Comparison(self._history, self._history.sample(), warm_at, periods_ms["beforeMs"] / 1000)
        # The failures of an earlier candidate must not look normal now.
        if self._last_candidate and self._last_candidate.offered_until > comparison.starts_at:
            comparison.before = self._last_candidate.counts_before
        return comparison

    def _held_trials(self) -> list[Trial]:
        return [trial for trial in self._trials.values() if trial.holds_candidates]

    def _apply(self) -> None:
        held = self._held_trials()
        candidates = {key: text for trial in held for key, text in trial.offer.candidates.items()}
        if candidates != self._store.candidates:
            self._store.candidates = candidates
            self._store.refresh()
        self._reports.trials = list(self._trials.values())
        if self._trials:
            self._store.after_listeners(partial(self._mark_healthy, held))

    def _mark_healthy(self, trials: list[Trial]) -> None:
        with self._store.updating():
            for trial in trials:
                if isinstance(trial.state, Starting):
                    trial.state = Healthy(since=self._clock.now())
        self._reports.job.schedule()

    def _reject(self, key: str, reason: str) -> None:
        with self._store.updating():
            for trial in self._held_trials():
                if key in trial.offer.candidates:
                    self._end(trial, Ended("rejected", f"{key}: {reason}"))
            self._apply()

    def _drop_if_unconfirmed(self) -> None:
        with self._store.updating():
            remaining = self._confirmed_at + MAX_UNCONFIRMED_TIME - self._clock.now()
            if remaining > 0:
                self._expiry.schedule(remaining)
                return
            for trial in self._held_trials():
                self._end(trial, Ended("dropped", f"No node has confirmed it for {MAX_UNCONFIRMED_TIME} s."))
            self._apply()

    def _end(self, trial: Trial, end: Ended) -> None:
        trial.state = end
        self._ended[trial.offer.attempt] = end
        if len(self._ended) > MAX_ENDED_ATTEMPTS:
            del self._ended[next(iter(self._ended))]
        keys = ", ".join(trial.offer.candidates)
        log.warning("Using the published value of %s, because its candidate was %s: %s", keys, end.status, end.reason)
