"""Decides when to report each trial, which is this process's part in a rollout of new values (the candidates).

A report is sent when the trial's status changes, when the service first uses a candidate, and at the interval that the
node asks for. One background job sends them all, and the thread that closes the client sends the last ones. Neither
takes a lock: `Rollouts` replaces the list of trials, and each trial's state, as a whole.

_trial.py defines a trial's states. Its `offer` is the node's latest description of the rollout. Durations are in
seconds, and times and deadlines are on the monotonic `Clock.now`.
"""

from ._clock import Clock, Job
from ._pending_restarts import PendingRestarts
from ._reports import Reporter
from ._store import Store
from ._trial import Ended, Healthy, Summary, Trial

RETRY_DELAY = 1
# Nodes accept at most 2,000 characters.
MAX_REASON_BYTES = 2000


class TrialReports:
    def __init__(self, store: Store, restarts: PendingRestarts, reporter: Reporter, clock: Clock) -> None:
        self.trials: list[Trial] = []
        self.job = Job("rollouts", clock, self._send_due)
        self._store = store
        self._restarts = restarts
        self._reporter = reporter
        self._clock = clock

    def send_last(self, deadline: float) -> bool:
        """Sends a last report for each trial. Returns False if a rejection is still undelivered."""
        undelivered = [trial for trial in self.trials if trial.needs_reports and not self._send(trial, deadline)]
        return all(trial.state.status != "rejected" for trial in undelivered)

    def _send_due(self) -> None:
        for trial in self.trials:
            if trial.needs_reports:
                self._send_if_due(trial)

    def _send_if_due(self, trial: Trial) -> None:
        """Also schedules the job for the retry, or for the next interval."""
        now = self._clock.now()
        is_due = now >= trial.next_report_at
        has_changed = trial.delivered != Summary(trial.state.status, self._is_used(trial))
        if is_due or has_changed:
            is_accepted = self._send(trial)
            if not is_accepted:
                self.job.schedule(RETRY_DELAY)
                return
        # In a large app, only some processes report regularly. The others report only a rejection.
        if trial.offer.is_reporter:
            if is_due:
                trial.next_report_at = now + trial.offer.report_interval
            self.job.schedule(trial.next_report_at - self._clock.now())

    def _send(self, trial: Trial, deadline: float | None = None) -> bool:
        """Returns whether a node accepted the report."""
        offer, state = trial.offer, trial.state
        is_used = self._is_used(trial)
        healthy_time = self._clock.now() - state.since if isinstance(state, Healthy) else 0
        report: dict[str, object] = {
            "rollout": offer.attempt.rollout,
            "attempt": offer.attempt.number,
            "status": state.status,
            "used": is_used,
            "uptimeMs": self._reporter.uptime_ms,
            "healthyMs": round(healthy_time * 1000),
        }
        # The comparison has the counts of the service's work before and since the trial began.
        if trial.comparison:
            report.update(trial.comparison.describe())
        if offer.role == "former-holder":
            # This process had the candidates until the rollout halted. The offer no longer lists them, so the report
            # names every config that waits for a restart.
            report.update(self._restarts.describe_pending())
        else:
            report.update(self._restarts.describe_pending(offer.candidates))
        if isinstance(state, Ended):
            report["reason"] = _fit_reason(state.reason)
        if not self._reporter.send("health", report, deadline):
            return False
        trial.delivered = Summary(state.status, is_used)
        return True

    def _is_used(self, trial: Trial) -> bool:
        """Returns whether the service has read a candidate, or listens to one."""
        candidates = trial.offer.candidates
        # If the candidates equal the published values, there is nothing new to read.
        if candidates and self._store.are_published(candidates):
            return True
        # A candidate is in `unread_candidates` from its arrival until the service first reads it.
        return any(key not in self._store.unread_candidates or self._store.has_listener(key) for key in candidates)


def _fit_reason(reason: str) -> str:
    """Nodes accept neither NUL nor lone surrogates."""
    encoded = reason.replace("\0", "?").encode(errors="replace")
    return encoded[:MAX_REASON_BYTES].decode(errors="ignore")
