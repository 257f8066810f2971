"""Local overrides: a file of JSON merge patches (RFC 7396). Messages never quote its values."""

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from ._errors import ConfigError, log
from ._wire import split_object, to_json

_STRING = r'("(?:[^"\\\n]|\\.)*")'
_COMMENT = r"//[^\n]*|/\*.*?\*/"
_TRAILING_COMMA = r",(?=\s*[}\]])"


class Overrides:
    def __init__(self, path: Path) -> None:
        self._path = path
        self._mismatched_texts: dict[str, str] = {}
        try:
            self._patches = _read_patches(path)
        except (OSError, ValueError) as error:
            raise ConfigError("invalid-option", f"Cannot read the overrides in {path}: {error}.") from None

    def check(self, texts: Mapping[str, str]) -> None:
        """Checks the patches against the configs at startup, and logs the paths that they override."""
        paths: list[str] = []
        for key, patch in self._patches.items():
            if key not in texts:
                log.warning("%s overrides %s, but no such config is loaded.", self._path, key)
            elif _fits(patch, texts[key]):
                paths += (path.replace("/", "#/", 1) for path in _describe_paths(key, patch, texts[key]))
            else:
                raise ConfigError("invalid-option", self._describe_mismatch(key))
        log.warning("Using local overrides from %s: %s.", self._path, ", ".join(paths) or "none")

    def apply(self, texts: dict[str, str]) -> None:
        """A change on the server must not crash a service, so a mismatch only warns."""
        for key in self._patches.keys() & texts.keys():
            if _fits(self._patches[key], texts[key]):
                texts[key] = _merge(self._patches[key], texts[key])
            elif self._mismatched_texts.get(key) != texts[key]:
                self._mismatched_texts[key] = texts[key]
                log.warning("%s Using the server's value.", self._describe_mismatch(key))

    def _describe_mismatch(self, key: str) -> str:
        return f"{self._path} overrides fields of {key}, which is not an object. Give its whole value."


def _read_patches(path: Path) -> dict[str, str]:
    text = path.read_text("utf-8-sig")
    for pattern in (_COMMENT, _TRAILING_COMMA):
        # Blanking keeps the line numbers for errors.
        text = re.sub(f"{_STRING}|{pattern}", lambda match: match[1] or re.sub(".", " ", match[0]), text, flags=re.S)
    if not isinstance(json.loads(text, object_pairs_hook=_reject_duplicates), dict):
        raise ValueError('expected an object such as {"checkout": {"port": 3000}}')
    patches = split_object(text)
    for key, patch in patches.items():
        if patch == "null":
            raise ValueError(f"{key} is null, but an override cannot remove a whole config")
    return patches


def _reject_duplicates(pairs: list[tuple[str, object]]) -> dict[str, object]:
    fields = {}
    for name, value in pairs:
        if name in fields:
            raise ValueError(f'"{name}" appears twice in one object')
        fields[name] = value
    return fields


def _fits(patch: str, text: str) -> bool:
    return text.startswith("{") or not patch.startswith("{")


def _fields_of(text: str) -> dict[str, str]:
    return split_object(text) if text.startswith("{") else {}


def _merge(patch: str, text: str) -> str:
    if not patch.startswith("{"):
        return patch
    fields = _fields_of(text)
    for name, field in split_object(patch).items():
        if field == "null":
            fields.pop(name, None)
        else:
            fields[name] = _merge(field, fields.get(name, "{}"))
    return "{" + ",".join(f"{to_json(name)}:{value}" for name, value in fields.items()) + "}"


def _describe_paths(path: str, patch: str, text: str | None) -> Iterator[str]:
    """Lists the patched paths, and marks likely mistakes."""
    if text is None:
        yield f"{path} (not found)" if patch == "null" else f"{path} (new)"
    elif patch.startswith("{") and text.startswith("["):
        yield f"{path} (replaces a list)"
    elif patches := _fields_of(patch):
        fields = _fields_of(text)
        for name, field in patches.items():
            token = name.replace("~", "~0").replace("/", "~1")
            yield from _describe_paths(f"{path}/{token}", field, fields.get(name))
    else:
        yield path
