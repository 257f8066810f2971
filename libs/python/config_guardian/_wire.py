"""Parses what nodes send. Contents stay JSON text, which is compact and immutable, and keeps every digit."""

import json
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

# Parsing data of the wrong shape raises one of these.
PARSE_ERRORS = (ValueError, LookupError, TypeError, AttributeError, RecursionError)

_SCANNER = json.JSONDecoder(parse_int=str, parse_float=str)
_TOKEN_START = re.compile(r"[^\s,:]")


class Config(NamedTuple):
    version: int
    text: str


class Snapshot(NamedTuple):
    log_index: int
    configs: dict[str, Config]
    age: float
    project: str
    unavailable: tuple[str, ...] = ()


def to_json(value: object) -> str:
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False, allow_nan=False)


def split_array(text: str) -> list[str]:
    """Returns the JSON text of each item."""
    return _split(text, "[", "]")


def split_object(text: str) -> dict[str, str]:
    """Returns the JSON text of each field."""
    parts = _split(text, "{", "}")
    return {json.loads(name): value for name, value in zip(parts[::2], parts[1::2], strict=True)}


def _split(text: str, opening: str, closing: str) -> list[str]:
    text = text.lstrip()
    if not text.startswith(opening):
        raise ValueError(f"expected {opening}")
    parts: list[str] = []
    end = 1
    while token := _TOKEN_START.search(text, end):
        if token.group() == closing:
            return parts
        _, end = _SCANNER.raw_decode(text, token.start())
        parts.append(text[token.start() : end])
    raise ValueError(f"expected {closing}")


def parse_change(text: str) -> tuple[str, Config | None]:
    """Returns the key and its config, or None if it was deleted."""
    fields = split_object(text)
    key = json.loads(fields["key"])
    if not isinstance(key, str):
        raise ValueError("expected a config key")
    if fields.get("deleted") == "true":
        return key, None
    return key, Config(int(fields["version"]), fields["content"])


def parse_snapshot(text: str, age: float, project: str) -> Snapshot:
    fields = split_object(text)
    configs = {key: config for key, config in map(parse_change, split_array(fields["items"])) if config}
    return Snapshot(int(fields["index"]), configs, age, project, tuple(json.loads(fields.get("unavailable", "[]"))))


def parse_events(chunks: Iterable[bytes]) -> Iterator[dict[str, str]]:
    """Yields the fields of each complete server-sent event, including heartbeats, which have no data."""
    fields: dict[str, str] = {}
    for line in _split_lines(chunks):
        if not line:
            yield fields
            fields = {}
            continue
        name, _, value = line.partition(":")
        value = value.removeprefix(" ")
        fields[name] = f"{fields[name]}\n{value}" if name == "data" and name in fields else value


def _split_lines(chunks: Iterable[bytes]) -> Iterator[str]:
    pending = bytearray()
    for chunk in chunks:
        pending += chunk
        if b"\n" in chunk:
            *lines, pending = pending.split(b"\n")
            yield from (line.decode().removesuffix("\r") for line in lines)
