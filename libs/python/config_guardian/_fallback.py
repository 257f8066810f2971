"""The fallback file: a saved response of `GET /v1/read`, for a start without a node or a cache.

It is checked at every start, so that an unusable file is noticed before an outage. No message quotes it.
"""

import codecs
import json
import re
import stat
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Literal

from ._errors import log
from ._wire import PARSE_ERRORS, Config, parse_snapshot

# The nodes learn only this code, because the file holds secrets.
Problem = Literal["missing", "unreadable", "invalid", "incomplete"]

MAX_LISTED_KEYS = 10
_STRING_OR_WHITESPACE = re.compile(r'("(?:[^"\\]++|\\.)*+")|\s+')


class _UnusableFileError(Exception):
    def __init__(self, problem: Problem, reason: str) -> None:
        super().__init__(reason)
        self.problem: Problem = problem


class FallbackFile:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.problem: Problem | None = None

    def read(self, required_keys: Iterable[str]) -> dict[str, Config] | None:
        """Returns None unless the file is complete, because a service must not start without some of its values."""
        # A variable that refers to a Kubernetes Secret gets the content, which must not be logged as a path.
        if '"' in str(self.path):
            self.problem = "missing"
            log.error("Ignoring the fallback: it must be the path of a file, not its content.")
            return None
        try:
            configs = _parse_response(_read_regular_file(self.path))
            _require_keys(configs, required_keys)
        except _UnusableFileError as error:
            self._report(error)
            return None
        return configs

    def check_against_node(self, configs: Mapping[str, Config], served_keys: Iterable[str]) -> None:
        """Only a node knows which configs exist, so a file can pass `read` and still lack some of them."""
        try:
            _require_keys(configs, served_keys)
        except _UnusableFileError as error:
            self._report(error)

    def _report(self, error: _UnusableFileError) -> None:
        self.problem = error.problem
        log.error(
            "The fallback file %s is not ready for an outage: %s. Save a response of GET /v1/read there.",
            self.path,
            str(error),
        )


def _read_regular_file(path: Path) -> bytes:
    try:
        # Reading a pipe or a device could block the start forever.
        if not stat.S_ISREG(path.stat().st_mode):
            raise _UnusableFileError("unreadable", "it is not a regular file")
        return path.read_bytes()
    except FileNotFoundError:
        raise _UnusableFileError("missing", "it does not exist") from None
    except OSError as error:
        raise _UnusableFileError("unreadable", f"it cannot be read ({error.strerror})") from None


def _parse_response(content: bytes) -> dict[str, Config]:
    # Windows PowerShell saves a command's output as UTF-16 with a byte-order mark.
    is_utf16 = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    try:
        text = content.decode("utf-16" if is_utf16 else "utf-8-sig")
        # `parse_snapshot` trusts the syntax, as it can for a node's response.
        json.loads(text, parse_int=str)
        # Values are compared as text, so an indented file would otherwise differ from the same values of a node.
        snapshot = parse_snapshot(_STRING_OR_WHITESPACE.sub(r"\1", text), 0, "")
    except PARSE_ERRORS:
        raise _UnusableFileError("invalid", "it is damaged, or has another format") from None
    if snapshot.unavailable:
        raise _UnusableFileError("incomplete", "it is a partial response")
    if not snapshot.configs:
        raise _UnusableFileError("incomplete", "it has no configs")
    return snapshot.configs


def _require_keys(configs: Mapping[str, Config], keys: Iterable[str]) -> None:
    missing = [key for key in keys if key not in configs]
    if not missing:
        return
    listed = ", ".join(missing[:MAX_LISTED_KEYS])
    rest = f" and {len(missing) - MAX_LISTED_KEYS} more" if len(missing) > MAX_LISTED_KEYS else ""
    raise _UnusableFileError("incomplete", f"it does not include {listed}{rest}")
