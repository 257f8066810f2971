"""Takes the candidates of staged rollouts, and reports this instance's health with them."""

import json
import math
from dataclasses import dataclass
from functools import partial
from typing import Literal, NamedTuple

from ._clock import Clock, Job
from ._errors import log
from ._pending_restarts import PendingRestarts
from ._reports import Reporter
from ._settings import Settings, sha256
from ._signals import Comparison, Counters, Signals
from ._store import Store
from ._wire import split_array, split_object, to_json

# Without a current stream for this long, the instance could have missed a halt.
MAX_UNCONFIRMED_TIME = 60
RETRY_DELAY = 1
MAX_ENDED_ATTEMPTS = 100
MAX_REASON_BYTES = 2000


class Attempt(NamedTuple):
    rollout: str
    number: int


class End(NamedTuple):
    status: Literal["rejected", "dropped"]
    reason: str


@dataclass(frozen=True)
class Offer:
    """A rollout that has picked this instance. Without candidates, the instance is a control, and only reports."""

    attempt: Attempt
    candidates: dict[str, str]
    # None if the instance reports only a rejection.
    report_interval: float | None
    periods_ms: dict[str, int] | None
    # The reports for a halted rollout show whether its former holders recover.
    is_halted: bool


@dataclass
class Trial:
    """This client's part in one attempt of a rollout."""

    offer: Offer
    end: End | None
    comparison: Comparison | None = None
    healthy_since: float | None = None
    # The status and use in the last report that a node accepted.
    delivered: tuple[str, bool] | None = None
    report_at: float = -math.inf

    @property
    def status(self) -> str:
        if self.end:
            return self.end.status
        return "starting" if self.healthy_since is None else "healthy"


def parse_offers(data: str, settings: Settings) -> list[Offer]:
    """Returns the rollouts of a `candidates` event that have picked this instance."""
    offers = []
    for text in split_array(split_object(data)["rollouts"]):
        fields = split_object(text)
        items = map(split_object, split_array(fields.pop("candidates")))
        rollout = {name: json.loads(value) for name, value in fields.items()}
        rank = int(sha256(to_json([rollout["id"], settings.app, settings.instance]))[:12], 16)
        cut = next((cut for cut in rollout["cuts"] if cut["app"] == settings.app), None)
        if not rollout["everyone"] and (cut is None or rank > cut["cut"]):
            continue
        is_reporter = cut is None or cut.get("reportCut") is None or rank <= cut["reportCut"]
        offer = Offer(
            attempt=Attempt(rollout["id"], rollout["attempt"]),
            candidates={json.loads(item["key"]): item["content"] for item in items},
            report_interval=rollout["reportMs"] / 1000 if is_reporter else None,
            periods_ms=rollout.get("counters"),
            is_halted=rollout.get("halted", False),
        )
        offers.append(offer)
    return offers


class Rollouts:
    def __init__(
        self, store: Store, signals: Signals, restarts: PendingRestarts, reporter: Reporter, clock: Clock
    ) -> None:
        self._store = store
        self._signals = signals
        self._restarts = restarts
        self._reporter = reporter
        self._clock = clock
        self._trials: dict[Attempt, Trial] = {}
        # A node that lags behind may offer an ended attempt again.
        self._ended: dict[Attempt, End] = {}
        self._confirmed_at = -math.inf
        # The last time with an unpublished candidate, and the counts from before that candidate.
        self._last_held: tuple[float, Counters] | None = None
        self._reports = Job("rollouts", clock, self._send_due_reports)
        self._expiry = Job("expiry", clock, self._drop_if_unconfirmed)
        store.on_candidate_read = self._reports.schedule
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
                if trial.comparison and self._has_unpublished_candidate(trial):
                    self._last_held = (self._clock.now(), trial.comparison.before)
            self._trials = {offer.attempt: self._take(offer) for offer in offers}
            self._apply()

    def confirm(self, at: float) -> None:
        self._confirmed_at = max(self._confirmed_at, at)
        if self._trials:
            self._expiry.schedule(self._confirmed_at + MAX_UNCONFIRMED_TIME - self._clock.now())

    def stop(self) -> None:
        self._reports.stop()
        self._expiry.stop()

    def send_last_reports(self, deadline: float) -> bool:
        """Returns False if a rejection is still undelivered."""
        trials = [trial for trial in self._trials.values() if self._has_reports(trial)]
        undelivered = [trial for trial in trials if not self._send(trial, deadline)]
        return all(trial.status != "rejected" for trial in undelivered)

    def _take(self, offer: Offer) -> Trial:
        trial = self._trials.get(offer.attempt)
        # A control can become a holder in a later stage.
        if trial is None or not trial.offer.candidates:
            self._store.expect_candidate_reads(offer.candidates)
        trial = trial or Trial(offer, self._ended.get(offer.attempt))
        trial.offer = offer
        if offer.periods_ms and trial.comparison is None:
            trial.comparison = self._start_comparison(offer.periods_ms)
        for key, text in offer.candidates.items():
            if not trial.end and (problem := self._store.validate(key, text)):
                self._end(trial, End("rejected", f"{key}: {problem}"))
        return trial

    def _start_comparison(self, periods_ms: dict[str, int]) -> Comparison:
        warm_at = self._reporter.warming_since + periods_ms["warmUpMs"] / 1000
        comparison = Comparison(self._signals, self._signals.sample(), warm_at, periods_ms["beforeMs"] / 1000)
        if self._last_held:
            held_at, counts_before = self._last_held
            # The failures of an earlier candidate must not look normal now.
            if held_at > comparison.starts_at:
                comparison.before = counts_before
        return comparison

    def _has_unpublished_candidate(self, trial: Trial) -> bool:
        return any(text != self._store.published_text(key) for key, text in trial.offer.candidates.items())

    def _held_trials(self) -> list[Trial]:
        return [trial for trial in self._trials.values() if trial.offer.candidates and not trial.end]

    def _apply(self) -> None:
        held = self._held_trials()
        candidates = {key: text for trial in held for key, text in trial.offer.candidates.items()}
        if candidates != self._store.candidates:
            self._store.candidates = candidates
            self._store.refresh()
        if self._trials:
            self._store.after_listeners(partial(self._mark_healthy, held))

    def _mark_healthy(self, trials: list[Trial]) -> None:
        for trial in trials:
            if trial.healthy_since is None:
                trial.healthy_since = self._clock.now()
        self._reports.schedule()

    def _reject(self, key: str, reason: str) -> None:
        with self._store.updating():
            for trial in self._held_trials():
                if key in trial.offer.candidates:
                    self._end(trial, End("rejected", f"{key}: {reason}"))
            self._apply()

    def _drop_if_unconfirmed(self) -> None:
        with self._store.updating():
            remaining = self._confirmed_at + MAX_UNCONFIRMED_TIME - self._clock.now()
            if remaining > 0:
                self._expiry.schedule(remaining)
                return
            for trial in self._held_trials():
                self._end(trial, End("dropped", f"No node has confirmed it for {MAX_UNCONFIRMED_TIME} s."))
            self._apply()

    def _end(self, trial: Trial, end: End) -> None:
        trial.end = end
        self._ended[trial.offer.attempt] = end
        if len(self._ended) > MAX_ENDED_ATTEMPTS:
            del self._ended[next(iter(self._ended))]
        keys = ", ".join(trial.offer.candidates)
        log.warning("Using the published value of %s, because its candidate was %s: %s", keys, end.status, end.reason)

    def _is_used(self, trial: Trial) -> bool:
        keys = trial.offer.candidates
        # If the candidates equal the published values, there is nothing new to read.
        if keys and not self._has_unpublished_candidate(trial):
            return True
        return any(key not in self._store.unread_candidates or self._store.has_listener(key) for key in keys)

    def _has_reports(self, trial: Trial) -> bool:
        if trial.end and trial.delivered and trial.delivered[0] == trial.status:
            return False
        return trial.offer.report_interval is not None or trial.status == "rejected"

    def _send_due_reports(self) -> None:
        for trial in filter(self._has_reports, self._trials.values()):
            now = self._clock.now()
            is_due = now >= trial.report_at
            has_news = trial.delivered != (trial.status, self._is_used(trial))
            if (is_due or has_news) and not self._send(trial):
                self._reports.schedule(RETRY_DELAY)
            elif trial.offer.report_interval is not None:
                if is_due:
                    trial.report_at = now + trial.offer.report_interval
                self._reports.schedule(trial.report_at - self._clock.now())

    def _send(self, trial: Trial, deadline: float | None = None) -> bool:
        status, is_used = trial.status, self._is_used(trial)
        healthy_time = 0 if trial.end or trial.healthy_since is None else self._clock.now() - trial.healthy_since
        report = {
            "rollout": trial.offer.attempt.rollout,
            "attempt": trial.offer.attempt.number,
            "status": status,
            "used": is_used,
            "uptimeMs": self._reporter.uptime_ms,
            "healthyMs": round(healthy_time * 1000),
            **(trial.comparison.describe() if trial.comparison else {}),
            **self._restarts.describe_pending(None if trial.offer.is_halted else trial.offer.candidates),
        }
        if trial.end:
            # Nodes accept neither NUL nor lone surrogates.
            reason = trial.end.reason.replace("\0", "?").encode(errors="replace")
            report["reason"] = reason[:MAX_REASON_BYTES].decode(errors="ignore")
        if not self._reporter.send("health", report, deadline):
            return False
        trial.delivered = (status, is_used)
        return True
