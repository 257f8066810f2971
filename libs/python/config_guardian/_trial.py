"""A trial is this process's part in one attempt (run) of a rollout, which tries new values: the candidates.

A trial is `Starting` until the service's change listeners have run with the candidates, and is then `Healthy`. From
either state it can become `Ended`, which is final: the process has rejected the candidates, or has dropped them after
losing contact with the nodes.

_rollouts.py changes a trial while it holds the lock of the config store. Only _trial_reports.py, which reports the
trial to the cluster, writes `next_report_at` and `delivered`. Times are in seconds, from the monotonic `Clock.now`.
"""

from dataclasses import dataclass
from typing import ClassVar, Literal, NamedTuple

from ._history import Comparison
from ._offers import Offer


@dataclass(frozen=True)
class Starting:
    status: ClassVar[str] = "starting"


@dataclass(frozen=True)
class Healthy:
    status: ClassVar[str] = "healthy"
    since: float


@dataclass(frozen=True)
class Ended:
    status: Literal["rejected", "dropped"]
    reason: str


class Summary(NamedTuple):
    """The part of a report that is sent immediately when it changes, instead of at the next interval."""

    status: str
    # Whether the service has read a candidate, or listens to one.
    is_used: bool


@dataclass
class Trial:
    # The role that the rollout gives this process, and its candidates. A control has none. See _offers.py.
    offer: Offer
    state: Starting | Healthy | Ended
    next_report_at: float
    # The service's work before and since the trial began, or None if the cluster is too old to compare them.
    comparison: Comparison | None = None
    # The last report that a node has accepted.
    delivered: Summary | None = None

    @property
    def holds_candidates(self) -> bool:
        return bool(self.offer.candidates) and not isinstance(self.state, Ended)

    @property
    def needs_reports(self) -> bool:
        # A final status is reported only once.
        if isinstance(self.state, Ended) and self.delivered and self.delivered.status == self.state.status:
            return False
        # In a large fleet, only some processes (the reporters) report regularly. The others still report a rejection,
        # because that halts the rollout.
        return self.offer.is_reporter or self.state.status == "rejected"
