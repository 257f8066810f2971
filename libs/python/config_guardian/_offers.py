"""Parses the `candidates` event, and decides which of its rollouts have picked this instance.

A candidate is a new value that a rollout tries. Each instance has a rank in a rollout: a hash of the rollout's ID and
the instance's name. The event has a cut for each app: the highest rank that is picked, as a holder or as a control.
Its `reportCut` is the highest rank that reports regularly. In the last stage, `everyone` is picked.

The event's `cut` is not the cut in the server's cuts.rules.ts, above which the controls lie. A node decides the role
itself, and sends the rollout only to holders and controls, with the highest possible rank as `cut`. Both therefore
pass the comparison.
"""

import json
from dataclasses import dataclass
from typing import Literal, NamedTuple

from ._settings import Settings, sha256
from ._wire import split_array, split_object, to_json

# A holder gets the candidates. A control keeps the published values, and reports its work for comparison.
# After a halt, a former holder reports whether it recovers.
Role = Literal["holder", "control", "former-holder"]


class Attempt(NamedTuple):
    """One run of a rollout. The number differs when a halted rollout is started again."""

    rollout: str
    number: int


@dataclass(frozen=True)
class Offer:
    """A rollout that has picked this instance."""

    attempt: Attempt
    role: Role
    # The JSON text of each candidate, by key.
    candidates: dict[str, str]
    # In a large fleet only some holders report regularly. The others report only a rejection.
    is_reporter: bool
    # In seconds.
    report_interval: float
    # The periods for counting work: `warmUpMs` is left out at the start of the process, and `beforeMs` is the baseline
    # before the rollout. None if the cluster is too old to compare counts.
    periods_ms: dict[str, int] | None


def parse_offers(data: str, settings: Settings) -> list[Offer]:
    offers = (_parse_offer(text, settings) for text in split_array(split_object(data)["rollouts"]))
    return [offer for offer in offers if offer]


def _parse_offer(text: str, settings: Settings) -> Offer | None:
    """Returns None unless the rollout has picked this instance."""
    fields = split_object(text)
    # The candidates stay JSON text, because parsing could round their numbers.
    candidate_items = map(split_object, split_array(fields.pop("candidates")))
    rollout = {name: json.loads(value) for name, value in fields.items()}
    rank = _compute_rank(rollout["id"], settings)
    app_cuts = next((cuts for cuts in rollout["cuts"] if cuts["app"] == settings.app), None)
    is_picked = rollout["everyone"] or (app_cuts is not None and rank <= app_cuts["cut"])
    if not is_picked:
        return None
    candidates = {json.loads(item["key"]): item["content"] for item in candidate_items}
    report_cut = app_cuts.get("reportCut") if app_cuts else None
    return Offer(
        attempt=Attempt(rollout["id"], rollout["attempt"]),
        role=_find_role(is_halted=bool(rollout.get("halted")), has_candidates=bool(candidates)),
        candidates=candidates,
        is_reporter=report_cut is None or rank <= report_cut,
        report_interval=rollout["reportMs"] / 1000,
        periods_ms=rollout.get("counters"),
    )


def _compute_rank(rollout_id: str, settings: Settings) -> int:
    """Returns the first 48 bits of a hash. It must equal the server's `rankOf`, to which the cuts refer."""
    hex_digest = sha256(to_json([rollout_id, settings.app, settings.instance]))
    return int(hex_digest[:12], 16)


def _find_role(is_halted: bool, has_candidates: bool) -> Role:
    if is_halted:
        return "former-holder"
    return "holder" if has_candidates else "control"
