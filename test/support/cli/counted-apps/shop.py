"""A WSGI and an ASGI app that know nothing of Config Guardian. Python 3.8 must be able to run them."""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Iterable, Iterator
from typing import Any


def _handle(path: str) -> int:
    if path == "/kill":
        os.kill(os.getpid(), signal.SIGKILL)
    if path == "/hang":
        time.sleep(600)
    if path == "/raise":
        raise RuntimeError("The handler has failed.")
    if path == "/fork":
        if os.fork() == 0:
            os._exit(0)
        os.wait()
    is_broken = path == "/work" and os.environ.get("MODE") == "broken"
    return 500 if is_broken else {"/fail": 500, "/missing": 404}.get(path, 200)


class _OneChunk:
    def __iter__(self) -> Iterator[bytes]:
        yield b"sized"

    def __len__(self) -> int:
        return 1


def wsgi(environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
    path = environ["PATH_INFO"]
    start_response(f"{_handle(path)} Status", [("Content-Type", "text/plain")])
    bodies: dict[str, Iterable[bytes]] = {"/stream": iter([b"one", b"two"]), "/sized": _OneChunk()}
    return bodies.get(path, [path.encode()])


async def asgi(scope: dict[str, Any], receive: Any, send: Any) -> None:
    if scope["type"] != "http":
        raise ValueError("Like Django, this app has no lifespan.")
    await send({"type": "http.response.start", "status": _handle(scope["path"]), "headers": []})
    await send({"type": "http.response.body", "body": b"one", "more_body": True})
    await send({"type": "http.response.body", "body": b"two"})
