"""Helps to recognize a stall: a time in which the process makes no progress, which counts against a recent change.

A request that waits for `STALL_TIME` seconds suggests one, unless it is a long poll. So does a blocked asyncio loop.
"""

import re
from contextlib import suppress
from typing import TYPE_CHECKING, Literal

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

STALL_TIME = 10
MAX_LONG_POLLS = 1000


class LongPolls:
    """The routes on which waiting is normal, and so no stall.

    _signals.py adds the path of each request that has succeeded after `STALL_TIME` or longer.
    """

    def __init__(self) -> None:
        self._routes: set[str] = set()

    def includes(self, path: str) -> bool:
        return bool(self._routes) and _route_of(path) in self._routes

    def add(self, path: str) -> None:
        if len(self._routes) < MAX_LONG_POLLS:
            self._routes.add(_route_of(path))


class LoopMonitor:
    """The SDK's timer thread calls `ping` every second, and the service's loop answers unless it is blocked."""

    def __init__(self) -> None:
        # The ASGI middleware sets this to the loop on which it is called.
        self.loop: AbstractEventLoop | None = None
        self._last_ping: Literal["pending", "answered"] = "answered"

    def ping(self) -> bool:
        """Returns whether the loop has been blocked since the previous ping."""
        loop = self.loop
        # A loop that is not running cannot answer, so its last ping must not count as a stall.
        if loop is None or not loop.is_running():
            self._answer()
            return False
        is_blocked = self._last_ping == "pending"
        self._last_ping = "pending"
        # The loop may have closed in the meantime.
        with suppress(RuntimeError):
            loop.call_soon_threadsafe(self._answer)
        return is_blocked

    def _answer(self) -> None:
        self._last_ping = "answered"


def _route_of(path: str) -> str:
    """Treats each segment that has a digit as an ID, so that `/jobs/42/wait` becomes `/jobs/*/wait`."""
    return re.sub(r"/[^/\d]*\d[^/]*", "/*", path)
