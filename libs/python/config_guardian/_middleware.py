"""WSGI and ASGI middleware that counts each request once: when it ends, or after 30 s.

The cluster judges a change by these counts. The code runs on the thread or event loop that serves the request.
"""

from collections.abc import Awaitable, Callable, Iterable, Iterator, MutableMapping
from contextlib import suppress
from typing import Any, Protocol

from ._errors import is_crash
from ._signals import Signals, Work

WsgiApp = Callable[[dict[str, Any], Any], Iterable[bytes]]
# Frameworks disagree on the types of the scope and the messages.
AsgiApp = Callable[[Any, Any, Any], Awaitable[None]]
Message = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]

# Health probes are counted separately, because they would dilute the failures of a quiet service.
PROBE_AGENTS = (
    "kube-probe",
    "ELB-HealthChecker",
    "Amazon-Route53-Health",
    "GoogleHC",
    "Edge Health Probe",
    "Load Balancer Agent",
    "HealthCheck/",
    "Envoy/HC",
    "Consul Health Check",
    "Blackbox",
)
SCRAPER_AGENT = "Prometheus"


class Host(Protocol):
    """The SDK's `Lifecycle`, or its counterpart in the counter of `cg agent`."""

    has_crashed: bool

    @property
    def signals(self) -> Signals: ...
    def ensure_running(self, counts_work: bool = False) -> None: ...
    def resume(self) -> None: ...
    def suspend(self) -> None: ...


def wrap_wsgi(app: WsgiApp, lifecycle: Host) -> WsgiApp:
    def middleware(environ: dict[str, Any], start_response: Callable[..., object]) -> Iterable[bytes]:
        lifecycle.ensure_running(counts_work=True)
        agent = environ.get("HTTP_USER_AGENT", "")
        # WebSocket libraries take over the socket, and may end with an exception instead of a response.
        if agent.startswith(SCRAPER_AGENT) or "HTTP_SEC_WEBSOCKET_KEY" in environ:
            return app(environ, start_response)
        path = environ.get("PATH_INFO", "")
        work = lifecycle.signals.begin_request(path, agent.startswith(PROBE_AGENTS), blocks_thread=True)
        return _WsgiExchange(lifecycle, work, start_response).run(app, environ)

    return middleware


class _WsgiExchange:
    """Runs one request, and wraps the response body in order to see when it ends or fails."""

    __slots__ = ("_body", "_lifecycle", "_signals", "_start_response", "_status", "_work")

    def __init__(self, lifecycle: Host, work: Work, start_response: Callable[..., object]) -> None:
        self._lifecycle = lifecycle
        self._signals = lifecycle.signals
        self._work = work
        self._start_response = start_response
        # The server sends the status only with the first chunk, so the caller waits until then.
        self._status: int | None = None

    def run(self, app: WsgiApp, environ: dict[str, Any]) -> Iterable[bytes]:
        try:
            body = self._body = app(environ, self._note_status)
        except BaseException as error:
            self._fail(error)
            raise
        # Servers recognize these bodies to set Content-Length or to use `sendfile`. uWSGI's wrapper is the file itself.
        if type(body) in (list, tuple, environ.get("wsgi.file_wrapper")) or hasattr(body, "fileno"):
            self._end()
            return body
        return _SizedBody(self, body) if hasattr(body, "__len__") else self

    def __iter__(self) -> Iterator[bytes]:
        try:
            for chunk in self._body:
                self._work.status = self._status
                yield chunk
        except GeneratorExit:
            raise
        except BaseException as error:
            self._fail(error)
            raise

    def close(self) -> None:
        self._end()
        if hasattr(self._body, "close"):
            self._body.close()

    def _note_status(self, status: str, headers: object, exc_info: object = None) -> object:
        self._status = int(status[:3])
        return self._start_response(status, headers, exc_info) if exc_info else self._start_response(status, headers)

    def _end(self) -> None:
        self._work.status = self._status
        self._signals.end_request(self._work)

    def _fail(self, error: BaseException) -> None:
        self._status = 500
        self._end()
        # Gunicorn's timeout raises SystemExit(1) in the request, after which the worker exits as if all were well.
        if isinstance(error, SystemExit) and is_crash(error):
            self._lifecycle.has_crashed = True


class _SizedBody:
    """Some servers set Content-Length if the body has exactly one chunk."""

    def __init__(self, exchange: _WsgiExchange, body: Any) -> None:
        self._exchange = exchange
        self._body = body
        self.close = exchange.close

    def __iter__(self) -> Iterator[bytes]:
        return iter(self._exchange)

    def __len__(self) -> int:
        return len(self._body)


class AsgiMiddleware:
    """`factory` is the function that a Starlette app was given, if that app has created this middleware."""

    def __init__(self, app: AsgiApp, lifecycle: Host, factory: object = None) -> None:
        # Importing asyncio takes several megabytes, which other services need not spend.
        from asyncio import get_running_loop

        self.app = app
        self._lifecycle = lifecycle
        self._get_running_loop = get_running_loop
        self._factory = factory
        # True once another instance has taken over at the front of Starlette's stack. This one then counts nothing.
        self._has_moved = False

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        if self._has_moved:
            return await self.app(scope, receive, send)
        if self._factory:
            self._move_to_front(scope.get("app"))
        self._lifecycle.resume()
        monitor = self._lifecycle.signals.loop_monitor
        if monitor.loop is None or not monitor.loop.is_running():
            # There is no asyncio loop under Trio.
            with suppress(RuntimeError):
                monitor.loop = self._get_running_loop()
        if scope["type"] == "lifespan":
            return await self._run_lifespan(scope, receive, send)
        agent = _find_user_agent(scope)
        if scope["type"] != "http" or agent.startswith(SCRAPER_AGENT):
            return await self.app(scope, receive, send)
        return await self._run_request(scope, receive, send, is_probe=agent.startswith(PROBE_AGENTS))

    async def _run_request(self, scope: Message, receive: Receive, send: Send, is_probe: bool) -> None:
        signals = self._lifecycle.signals
        work = signals.begin_request(scope["path"], is_probe, blocks_thread=False)
        has_ended = False

        # Asgiref warns about a `send` that only returns an awaitable.
        async def send_and_count(message: Message) -> None:
            nonlocal has_ended
            if message["type"] == "http.response.start":
                work.status = message["status"]
            elif message["type"] == "http.response.body" and not message.get("more_body"):
                # Background tasks may run long after the response.
                has_ended = True
                signals.end_request(work)
            await send(message)

        try:
            return await self.app(scope, receive, send_and_count)
        except Exception as error:
            # A caller that leaves in the middle of a stream is no failure.
            if not type(error).__name__.startswith("ClientDisconnect"):
                work.status = 500
            raise
        finally:
            if not has_ended:
                signals.end_request(work)

    def _move_to_front(self, starlette: Any) -> None:
        """Starlette puts later middleware in front of this one, which would then miss the failures there.

        The first call, which is usually the lifespan, reveals the app. This instance still handles that call.
        """
        factory, self._factory = self._factory, None
        if any(entry.cls == factory for entry in getattr(starlette, "user_middleware", ())):
            starlette.middleware_stack = AsgiMiddleware(starlette.middleware_stack, self._lifecycle)
            self._has_moved = True

    async def _run_lifespan(self, scope: Message, receive: Receive, send: Send) -> None:
        """Uvicorn ends by raising SIGTERM again, so the lifespan's end is the last chance to report a shutdown."""
        has_received = False

        async def receive_and_note() -> Message:
            nonlocal has_received
            has_received = True
            return await receive()

        async def leave_and_send(message: Message) -> None:
            if message["type"] == "lifespan.startup.failed":
                self._lifecycle.has_crashed = True
            if message["type"] != "lifespan.startup.complete":
                # This blocks the loop, which has no requests left.
                self._lifecycle.suspend()
            await send(message)

        try:
            await self.app(scope, receive_and_note, leave_and_send)
        except Exception:
            if has_received:
                raise
        # Django does not support lifespans, so the middleware responds in its place.
        if not has_received:
            for phase in ("startup", "shutdown"):
                await receive()
                await leave_and_send({"type": f"lifespan.{phase}.complete"})


def _find_user_agent(scope: Message) -> str:
    for name, value in scope.get("headers", ()):
        if name == b"user-agent":
            return str(value, "latin-1")
    return ""
