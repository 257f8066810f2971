"""Reads `greeting` on every request, and `banner` only at startup."""

import os
import random
from collections.abc import Callable, Iterable
from wsgiref.simple_server import make_server

from config_guardian import connect

config = connect()
banner = config.get("banner")


def greet(_environ: object, start_response: Callable[..., object]) -> Iterable[bytes]:
    greeting = config.get("greeting")
    start_response("500 Failed" if random.randrange(100) < greeting["failPercent"] else "200 OK", [])
    return [f"{banner}: {greeting['text']}".encode()]


make_server("127.0.0.1", int(os.environ["PORT"]), config.wsgi(greet)).serve_forever()
