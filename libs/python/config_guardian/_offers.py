"""Parses the `candidates` event, and finds this instance's role in each rollout."""

import json
from dataclasses import dataclass
from typing import Literal, NamedTuple

from ._settings import Settings, sha256
from ._wire import split_array, split_object, to_json

# A control reports its work without the candidates. After a halt, a former holder reports whether it recovers.
Role = Literal["holder", "control", "former-holder"]


class Attempt(NamedTuple):
    rollout: str
    number: int


@dataclass(frozen=True)
class Offer:
    """A rollout that has picked this instance."""

    attempt: Attempt
    role: Role
    candidates: dict[str, str]
    # In a large fleet only some holders report regularly. The others report only a rejection.
    is_reporter: bool
    report_interval: float
    # None if the cluster is too old to compare counts.
    periods_ms: dict[str, int] | None


def parse_offers(data: str, settings: Settings) -> list[Offer]:
    offers = (_parse_offer(text, settings) for text in split_array(split_object(data)["rollouts"]))
    return [offer for offer in offers if offer]


def _parse_offer(text: str, settings: Settings) -> Offer | None:
    """Returns None unless the rollout has picked this instance."""
    fields = split_object(text)
    items = map(split_object, split_array(fields.pop("candidates")))
    rollout = {name: json.loads(value) for name, value in fields.items()}
    rank = int(sha256(to_json([rollout["id"], settings.app, settings.instance]))[:12], 16)
    cut = next((cut for cut in rollout["cuts"] if cut["app"] == settings.app), None)
    if not rollout["everyone"] and (cut is None or rank > cut["cut"]):
        return None
    candidates = {json.loads(item["key"]): item["content"] for item in items}
    role: Role = "holder" if candidates else "control"
    return Offer(
        attempt=Attempt(rollout["id"], rollout["attempt"]),
        role="former-holder" if rollout.get("halted") else role,
        candidates=candidates,
        is_reporter=cut is None or cut.get("reportCut") is None or rank <= cut["reportCut"],
        report_interval=rollout["reportMs"] / 1000,
        periods_ms=rollout.get("counters"),
    )
