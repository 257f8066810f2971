"""This process's part in one attempt of a rollout.

A holder is `Starting` until its listeners have run with the candidates, and is then `Healthy`. From either state it
can become `Ended`, which is final: it has rejected the candidates, or has dropped them after losing the cluster.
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
    """The part of a report whose change is sent immediately."""

    status: str
    is_used: bool


@dataclass
class Trial:
    offer: Offer
    state: Starting | Healthy | Ended
    next_report_at: float
    # None if the cluster is too old to compare counts.
    comparison: Comparison | None = None
    # None until a node has accepted a report.
    delivered: Summary | None = None

    @property
    def holds_candidates(self) -> bool:
        return bool(self.offer.candidates) and not isinstance(self.state, Ended)

    @property
    def needs_reports(self) -> bool:
        if isinstance(self.state, Ended) and self.delivered and self.delivered.status == self.state.status:
            return False
        return self.offer.is_reporter or self.state.status == "rejected"
