"""Just enough of a node for the tests of processes. The conformance suite covers the protocol."""

import json
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

TIMEOUT = 60


def until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + TIMEOUT
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError("The condition was not met in time.")
        time.sleep(0.002)


class ScriptedNode(ThreadingHTTPServer):
    """Serves the config `banner`, and a rollout of the value "candidate" if `has_rollout` is set."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.has_rollout = False
        self.ends_streams = False
        self.fails_reads = False
        self.stream_headers: list[dict[str, str]] = []
        self.open_streams: set[socket.socket] = set()
        self.reports: list[dict[str, Any]] = []
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    @property
    def goodbyes(self) -> list[str]:
        return [report["client"] for report in self.reports if report.get("leaving")]

    @property
    def participants(self) -> list[str]:
        """The clients that have identified themselves in a stream or a report."""
        streams = [headers["X-Config-Client"] for headers in self.stream_headers if "X-Config-Client" in headers]
        return list(dict.fromkeys(streams + [report["client"] for report in self.reports]))

    def publish(self, banner: str) -> None:
        data = json.dumps({"key": "banner", "version": 2, "content": banner})
        for stream in self.open_streams.copy():
            stream.sendall(f"id: 2\nevent: change\ndata: {data}\n\n".encode())

    def stop(self) -> None:
        self.shutdown()
        self.server_close()


class Handler(BaseHTTPRequestHandler):
    server: ScriptedNode

    def handle(self) -> None:
        # Many tests end a client in the middle of a request.
        with suppress(ConnectionError, json.JSONDecodeError):
            super().handle()

    def do_GET(self) -> None:
        self.send_response(503 if self.server.fails_reads and self.path != "/v1/watch" else 200)
        self.send_header("X-Config-Index", "1")
        self.end_headers()
        if self.path == "/v1/watch":
            self._stream()
        else:
            self.wfile.write(b'{"index":1,"items":[{"key":"banner","version":1,"content":"first"}]}')

    def do_POST(self) -> None:
        self.server.reports.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response(204)
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass

    def _stream(self) -> None:
        rollout = {
            "id": "rollout",
            "attempt": 1,
            "everyone": True,
            "cuts": [],
            "reportMs": 600_000,
            "counters": {"warmUpMs": 0, "beforeMs": 600_000},
            "candidates": [{"key": "banner", "content": "candidate"}],
        }
        data = json.dumps({"index": 1, "rollouts": [rollout] if self.server.has_rollout else []})
        self.server.open_streams.add(self.connection)
        self.server.stream_headers.append(dict(self.headers))
        try:
            if "X-Config-Rollouts" in self.headers:
                health = json.dumps({"window": None})
                self.wfile.write(f"event: candidates\ndata: {data}\n\nevent: health\ndata: {health}\n\n".encode())
            self.wfile.write(b"id: 1\nage: 0\n\n")
            if not self.server.ends_streams:
                self.rfile.read()
        finally:
            self.server.open_streams.discard(self.connection)
