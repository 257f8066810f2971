"""Counts the requests of a server process with the SDK's middleware, and sends the totals to `cg agent`.

It must never raise, block or print. apps/cli/src/agent/counter/counter-message.ts defines the messages. The bundler
copies the SDK's modules into this package, so the service needs no SDK, and may have one of another version.
"""

import _socket
import atexit
import json
import os
from contextlib import suppress
from typing import Any, Literal

from config_guardian._clock import Clock
from config_guardian._middleware import AsgiMiddleware, Message, Receive, Send, wrap_wsgi
from config_guardian._signals import Signals, Work

# A service may have restored the default action of SIGPIPE, which is to end the process.
SEND_FLAGS = getattr(_socket, "MSG_NOSIGNAL", 0)


class _SentSignals(Signals):
    """The counts of one process. It sends the running totals to the agent every second, over a Unix socket."""

    def __init__(self, socket_path: str, token: str, probe_paths: list[str]) -> None:
        super().__init__(Clock())
        self.is_started = False
        self._socket_path = socket_path
        self._token = token
        self._probe_paths = probe_paths
        # Gevent and eventlet do not patch this class, so it never switches to another greenlet.
        self._socket: _socket.socket | None = None
        # Whether the last message told the agent of an unanswered request.
        self._has_reported_unanswered = False

    def start(self) -> None:
        with self.counts.lock, suppress(RuntimeError):
            if not self.is_started:
                # This fails at the limit of threads. The next request tries again.
                self.ticker.start()
                self.is_started = True
        self.send()

    def begin_request(self, path: str, is_probe: bool, blocks_thread: bool) -> Work:
        is_probe = is_probe or path in self._probe_paths
        work = Signals.begin_request(self, path, is_probe, blocks_thread)
        # A request may kill the process before the next regular message. The agent must know that one was open, so a
        # message is sent now unless the last one already said so.
        if not self._has_reported_unanswered and not is_probe:
            self.send()
        return work

    def send(self) -> None:
        if not self.is_started:
            return
        # The lock keeps the messages in order. A failed send loses nothing, because each message has all totals.
        with self.counts.lock, suppress(OSError):
            unanswered = self.count_unanswered()
            self._has_reported_unanswered = unanswered > 0
            message = {"totals": self._totals(), "unanswered": unanswered, "token": self._token}
            # The first line break ends a line that was only partly sent.
            self._connect().send(f"\n{json.dumps(message)}\n".encode(), SEND_FLAGS)

    def abandon(self) -> None:
        """Closes the socket that a fork has inherited. Otherwise the agent would not notice the parent's death."""
        self.is_started = False
        if self._socket:
            self._socket.close()

    def _tick(self) -> None:
        super()._tick()
        self.send()

    def _totals(self) -> dict[str, object]:
        sample = self.history.sample()
        counts = {name: {"all": good + bad, "bad": bad} for name, (good, bad) in sample.signals.items()}
        return {**counts, "latency": {"all": sample.latency[0], "totalMs": sample.latency[1] * 1000}}

    def _connect(self) -> _socket.socket:
        """Connects only once. The agent would take a second connection for a new process, and count totals twice."""
        if self._socket is None:
            connection = _socket.socket(_socket.AF_UNIX, _socket.SOCK_STREAM)
            try:
                connection.setblocking(False)
                connection.connect(self._socket_path)
            except OSError:
                connection.close()
                raise
            self._socket = connection
        return self._socket


class _Process:
    """Takes the place of the SDK's `Lifecycle` for the middleware."""

    has_crashed = False

    def __init__(self, socket_path: str, token: str, probe_paths: list[str]) -> None:
        self._settings = (socket_path, token, probe_paths)
        self.signals = _SentSignals(*self._settings)
        os.register_at_fork(after_in_child=self._note_fork)
        atexit.register(self._exit)

    def ensure_running(self, counts_work: bool = False) -> None:
        if not self.signals.is_started:
            self.signals.start()

    resume = ensure_running

    def suspend(self) -> None:
        self.signals.send()

    def _note_fork(self) -> None:
        self.signals.abandon()
        self.signals = _SentSignals(*self._settings)

    def _exit(self) -> None:
        self.signals.send()
        self.signals.abandon()


class _WsgiCounter:
    """Passes the app's attributes through, because hooks such as gunicorn's `post_worker_init` use them."""

    def __init__(self, app: Any, process: _Process) -> None:
        vars(self).update(_counted_app=app, _middleware=wrap_wsgi(app, process))

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Any:
        return self._middleware(environ, start_response)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._counted_app, name)

    def __setattr__(self, name: str, value: object) -> None:
        setattr(self._counted_app, name, value)


class _AsgiCounter(AsgiMiddleware):
    def __getattr__(self, name: str) -> Any:
        return getattr(self.app, name)

    async def _run_lifespan(self, scope: Message, receive: Receive, send: Send) -> None:
        """Unlike the SDK, the counter does not respond in the place of an app without a lifespan."""
        await self.app(scope, receive, send)


_process: _Process | None = None


def wrap_app(app: Any, interface: Literal["wsgi", "asgi"], socket_path: str, token: str, probe_paths: list[str]) -> Any:
    global _process
    _process = _process or _Process(socket_path, token, probe_paths)
    _process.ensure_running()
    if interface == "wsgi":
        return _WsgiCounter(app, _process)
    # Several uvicorn servers can share one config.
    return app if isinstance(app, _AsgiCounter) else _AsgiCounter(app, _process)


def send_counts() -> None:
    if _process:
        _process.suspend()
