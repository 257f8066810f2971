"""Feature flags, which are parsed once for each change of their config.

A flag's path is a config key and a JSON Pointer to a boolean or a `$flag` object. For a percentage, the flag's name and
the user's ID are hashed into one of BUCKETS buckets, and the flag is on in the lowest ones.
"""

import json
import re
from hashlib import sha256
from typing import NamedTuple

from ._errors import log
from ._store import Store

# A service may build paths from its callers' input, so the cache and the warnings are limited.
MAX_CACHED_PATHS = 10_000
MAX_WARNINGS = 1000
BUCKETS = 10_000
# The groups are the config key and the JSON Pointer. A `#` between them is optional.
PATH = re.compile(r"([^#/]+)#?((?:/(?:[^~/]|~[01])*)*)")


class Flag(NamedTuple):
    enabled: bool
    allow: frozenset[str]
    deny: frozenset[str]
    # The percentage in hundredths.
    buckets: int

    def is_on(self, name: str, user_id: str) -> bool:
        enabled, allow, deny, buckets = self
        if not enabled:
            return False
        if not user_id:
            return buckets == BUCKETS
        if user_id in deny:
            return False
        if buckets == BUCKETS or user_id in allow:
            return True
        digest = sha256(f"{name}\n{user_id}".encode("utf-8", "surrogatepass")).digest()
        return int.from_bytes(digest[:4], "big") % BUCKETS < buckets


OFF = Flag(False, frozenset(), frozenset(), 0)


def parse_flag(value: object) -> Flag | None:
    if isinstance(value, bool):
        return Flag(value, frozenset(), frozenset(), BUCKETS)
    fields = value.get("$flag") if isinstance(value, dict) and len(value) == 1 else None
    if not isinstance(fields, dict) or fields.keys() - {"enabled", "allow", "deny", "percent"}:
        return None
    enabled, percent = fields.get("enabled"), fields.get("percent", 0.0)
    allow, deny = fields.get("allow", []), fields.get("deny", [])
    if not (isinstance(enabled, bool) and is_id_list(allow) and is_id_list(deny) and is_percent(percent)):
        return None
    return Flag(enabled, frozenset(allow), frozenset(deny), round(percent * 100))


def is_id_list(value: object) -> bool:
    return isinstance(value, list) and all(isinstance(item, str) for item in value)


def is_percent(value: object) -> bool:
    return isinstance(value, float) and 0 <= value <= 100 and round(value * 100) / 100 == value


def value_at(value: object, pointer: str) -> object:
    for token in pointer.split("/")[1:]:
        if isinstance(value, list):
            value = {str(index): item for index, item in enumerate(value)}
        if not isinstance(value, dict):
            return None
        value = value.get(token.replace("~1", "/").replace("~0", "~"))
    return value


class CachedFlag(NamedTuple):
    key: str
    # The path without its `#`, so that both spellings hash alike.
    name: str
    # The JSON text of the config that the flag was parsed from, or None if the config was missing.
    text: str | None
    flag: Flag


class Flags:
    """Caches the parsed flags without a lock. At worst, two threads both parse the same flag."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self._by_path: dict[str, CachedFlag] = {}
        self._contents: dict[str, tuple[str, object]] = {}
        self._warned_paths: dict[str, object] = {}

    def is_enabled(self, path: str, user_id: str) -> bool:
        view = self._store.view
        cached = self._by_path.get(path)
        if cached is None or cached.text is not view.texts.get(cached.key):
            match = PATH.fullmatch(path)
            if not match:
                self._warn(path)
                return False
            cached = self._parse(match[1], match[2], view.texts.get(match[1]))
            if len(self._by_path) >= MAX_CACHED_PATHS:
                self._by_path.clear()
            self._by_path[path] = cached
        key, name, _, flag = cached
        if key not in view.noted_keys:
            self._store.note_read(view, key, None)
        return flag.is_on(name, user_id)

    def _parse(self, key: str, pointer: str, text: str | None) -> CachedFlag:
        flag = parse_flag(value_at(self._content(key, text), pointer)) if text else None
        if flag is None:
            self._warn(key + pointer)
        return CachedFlag(key, key + pointer, text, flag or OFF)

    def _content(self, key: str, text: str) -> object:
        known = self._contents.get(key)
        if known is None or known[0] != text:
            # Python refuses to parse very long integers, and the other SDKs read every number as a float too.
            known = self._contents[key] = (text, json.loads(text, parse_int=float))
        return known[1]

    def _warn(self, path: str) -> None:
        # `setdefault` is atomic, so only one thread finds its own token.
        token = object()
        if len(self._warned_paths) < MAX_WARNINGS and self._warned_paths.setdefault(path, token) is token:
            log.warning("The flag %r is missing or malformed, so it is off. Check it with cg flag check.", path)
