"""Decides which candidates this process uses. A candidate is a new value that a rollout tries on some instances.

An offer is one run (attempt) of a rollout that includes this instance, as a holder or a control (see _offers.py). A
trial is this process's part in it (see _trial.py). A holder's trial holds the candidates until the offer is withdrawn,
or until it ends in one of two ways:

- rejected: a parser or a listener has failed on a candidate. This halts the rollout.
- dropped: no node has confirmed the offer for a minute. Heartbeats and events that list it are confirmations.

The watch thread passes in the offers, a background job drops them, and any thread can reject one. All changes to the
trials happen inside `Store.updating`, which holds the store's lock. Times are monotonic seconds, from `Clock.now`.
"""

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

# Without a confirmation for this long, the instance could have missed a halt.
MAX_UNCONFIRMED_TIME = 60
MAX_ENDED_ATTEMPTS = 100


class LastCandidate(NamedTuple):
    """The last unpublished candidate that this process was offered."""

    offered_until: float
    # The service's work before that candidate.
    counts_before: Counters


class Rollouts:
    def __init__(
        self, store: Store, history: History, reports: TrialReports, clock: Clock, warm_up_started_at: float
    ) -> None:
        self._store = store
        self._history = history
        self._reports = reports
        self._clock = clock
        self._warm_up_started_at = warm_up_started_at
        self._trials: dict[Attempt, Trial] = {}
        # A node that lags behind may offer an ended attempt again.
        self._ended: dict[Attempt, Ended] = {}
        self._confirmed_at = -math.inf
        self._last_candidate: LastCandidate | None = None
        self._drop_job = Job("expiry", clock, self._drop_if_unconfirmed)
        store.on_candidate_read = reports.job.schedule
        store.on_candidate_failed = self._reject

    def inherit(self, parent: Rollouts, keeps_candidates: bool) -> None:
        """Keeps the candidates of the parent process after a fork, so that a new worker's first requests use them too.

        `keeps_candidates` is false for a child that takes no part in rollouts.
        """
        self._ended = parent._ended.copy()
        # Candidates are inherited only if the worker has half a minute left to confirm them on its own stream.
        is_current = self._clock.now() - parent._confirmed_at < MAX_UNCONFIRMED_TIME / 2
        read_keys = self._store.candidates.keys() - self._store.unread_candidates
        self.offer([trial.offer for trial in parent._trials.values() if keeps_candidates and is_current])
        # `offer` has marked all candidates as unread, but the worker runs with those that its parent has read.
        self._store.unread_candidates -= read_keys
        self.confirm(parent._confirmed_at)

    def offer(self, offers: list[Offer]) -> None:
        """Replaces all offers."""
        with self._store.updating():
            for trial in self._trials.values():
                # A published candidate is skipped, because the work with it is the baseline of the next rollout.
                if trial.comparison and not self._store.are_published(trial.offer.candidates):
                    self._last_candidate = LastCandidate(self._clock.now(), trial.comparison.before)
            self._trials = {offer.attempt: self._update_trial(offer) for offer in offers}
            self._pass_on_trials()

    def confirm(self, at: float) -> None:
        """Records that the offers were still current at this time."""
        self._confirmed_at = max(self._confirmed_at, at)
        if self._trials:
            self._drop_job.schedule(self._confirmed_at + MAX_UNCONFIRMED_TIME - self._clock.now())

    def stop(self) -> None:
        self._reports.job.stop()
        self._drop_job.stop()

    def _update_trial(self, offer: Offer) -> Trial:
        """Returns the offer's trial, which is created if necessary. An invalid candidate rejects it."""
        trial = self._trials.get(offer.attempt)
        # A candidate is unread until the service reads it, which the reports then tell the rollout. Candidates start as
        # unread in a new trial, and in a control that a later stage makes a holder.
        if trial is None or trial.offer.role != "holder":
            self._store.expect_candidate_reads(offer.candidates)
        if trial is None:
            state = self._ended.get(offer.attempt, Starting())
            trial = Trial(offer, state, next_report_at=self._clock.now())
        trial.offer = offer
        if offer.periods_ms and trial.comparison is None:
            trial.comparison = self._start_comparison(offer.periods_ms)
        for key, text in offer.candidates.items():
            if trial.holds_candidates and (problem := self._store.validate(key, text)):
                self._end(trial, Ended("rejected", f"{key}: {problem}"))
        return trial

    def _start_comparison(self, periods_ms: dict[str, int]) -> Comparison:
        """Counts the work before now, as the baseline, and starts counting the work since. Both omit the warm-up."""
        warm_up_ends_at = self._warm_up_started_at + periods_ms["warmUpMs"] / 1000
        comparison = Comparison(self._history, self._history.sample(), warm_up_ends_at, periods_ms["beforeMs"] / 1000)
        # If the baseline overlaps an earlier candidate, its failures would look normal, so the older counts are reused.
        if self._last_candidate and self._last_candidate.offered_until > comparison.starts_at:
            comparison.before = self._last_candidate.counts_before
        return comparison

    def _held_trials(self) -> list[Trial]:
        return [trial for trial in self._trials.values() if trial.holds_candidates]

    def _pass_on_trials(self) -> None:
        """Gives the held candidates to the store, and all trials to the reports."""
        held = self._held_trials()
        candidates = {key: text for trial in held for key, text in trial.offer.candidates.items()}
        if candidates != self._store.candidates:
            self._store.candidates = candidates
            self._store.refresh()
        self._reports.trials = list(self._trials.values())
        # A trial becomes healthy only after the listeners have run, because one of them may still reject it.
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
            self._pass_on_trials()

    def _drop_if_unconfirmed(self) -> None:
        with self._store.updating():
            remaining = self._confirmed_at + MAX_UNCONFIRMED_TIME - self._clock.now()
            # A confirmation has arrived since this job was scheduled.
            if remaining > 0:
                self._drop_job.schedule(remaining)
                return
            for trial in self._held_trials():
                self._end(trial, Ended("dropped", f"No node has confirmed it for {MAX_UNCONFIRMED_TIME} s."))
            self._pass_on_trials()

    def _end(self, trial: Trial, end: Ended) -> None:
        trial.state = end
        self._ended[trial.offer.attempt] = end
        if len(self._ended) > MAX_ENDED_ATTEMPTS:
            oldest_attempt = next(iter(self._ended))
            del self._ended[oldest_attempt]
        keys = ", ".join(trial.offer.candidates)
        log.warning("Using the published value of %s, because its candidate was %s: %s", keys, end.status, end.reason)
