"""Prints the microseconds of CPU time of an empty WSGI and ASGI handler, in pairs without and with the counter.

It runs under `cg agent --count-requests`, so the counter's thread and its messages to the agent are included.
"""

import asyncio
import importlib
import json
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from types import SimpleNamespace
from typing import Any

PAIRS = 20
ROUND_SIZE = 20_000
ENVIRON = {"PATH_INFO": "/", "HTTP_USER_AGENT": "Mozilla/5.0"}
SCOPE = {"type": "http", "path": "/", "headers": [(b"host", b"shop"), (b"user-agent", b"Mozilla/5.0")]}


# Like Flask and Django, it returns an iterable that must be closed, which is the counter's slower path.
def wsgi(_environ: object, start_response: Any) -> Iterator[bytes]:
    start_response("200 OK", [])
    yield b"Hello"


async def asgi(_scope: object, _receive: object, send: Any) -> None:
    await send({"type": "http.response.start", "status": 200})
    await send({"type": "http.response.body", "body": b"Hello"})


async def ignore(_message: object) -> None:
    pass


def serve_wsgi(app: Any) -> None:
    body = app(ENVIRON, lambda status, headers: None)
    list(body)
    body.close()


def serve_asgi(app: Any) -> None:
    # The app never waits, so one step runs it to its end.
    with suppress(StopIteration):
        app(SCOPE, None, ignore).send(None)


def measure_round(serve: Callable[[Any], None], app: object) -> float:
    started_at = time.process_time()
    for _ in range(ROUND_SIZE):
        serve(app)
    return (time.process_time() - started_at) * 1e6 / ROUND_SIZE


def measure_pairs(serve: Callable[[Any], None], app: object, interface: str) -> list[tuple[float, float]]:
    server = SimpleNamespace(app=app)
    importlib.import_module("_config_guardian_counter._servers")._wrap_app(server, "app", interface)
    if server.app is app:
        raise RuntimeError("The counter has not wrapped the app.")
    return [(measure_round(serve, app), measure_round(serve, server.app)) for _ in range(PAIRS)]


async def main() -> None:
    pairs = {"WSGI": measure_pairs(serve_wsgi, wsgi, "wsgi"), "ASGI": measure_pairs(serve_asgi, asgi, "asgi")}
    print(json.dumps(pairs))


asyncio.run(main())
