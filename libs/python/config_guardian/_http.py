"""Sends requests to the nodes, each on a new connection.

Once connected, a socket has no timeout of its own. A timer of the `Clock` shuts it down instead, which wakes the thread
that is blocked on it. Closing the client ends the reads in the same way. Durations are in seconds.
"""

import json
import os
import platform
import socket
import ssl
from base64 import b64encode
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from typing import Any
from urllib.parse import unquote

from ._clock import Action, Clock
from ._errors import log
from ._proxies import port_of
from ._settings import Node, Settings
from ._version import __version__
from ._wire import PARSE_ERRORS

USER_AGENT = f"config-guardian-client/{__version__} python/{platform.python_version()}"
CONNECT_TIMEOUT = 3.0
# Nodes send a heartbeat every ten seconds.
IDLE_TIMEOUT = 15.0
MAX_LISTENER_TIME = 30
CHUNK_BYTES = 65_536
NOT_A_NODE = "a proxy or another application responded, not a Config Guardian node. Check the URL and the proxy's rules"


class NodeError(Exception):
    """A failed request. It has no `status` without a response, and no `code` unless the response was a node's."""

    def __init__(self, message: str, status: int | None = None, code: str | None = None, retry_after: int = 0) -> None:
        super().__init__(message)
        self.status = status
        self.code = code
        self.retry_after = retry_after
        self.is_unauthorized = status == 401 and code is not None
        self.is_not_permitted = code == "config-not-permitted"
        self.is_undecryptable = code == "secrets-key-missing"


def _interrupt(sock: socket.socket) -> None:
    """Shuts a socket down, which wakes a thread that is blocked on it.

    It uses the base class, because SSLSocket would also turn off encryption while another thread may be writing.
    """
    bases: list[Any] = [base for base in type(sock).__mro__ if "shutdown" in vars(base)]
    with suppress(OSError):
        if bases:
            bases[-1].shutdown(sock, socket.SHUT_RDWR)
        else:
            # Eventlet's plain sockets have their methods only on the instance.
            sock.shutdown(socket.SHUT_RDWR)


class Response:
    """A response whose connection is cut when it makes no progress.

    A listener that hangs stops the reading, so its stream is cut too, and a rollout sees a lost instance.
    """

    def __init__(self, sock: socket.socket, clock: Clock, timeout: float) -> None:
        self.raw = HTTPResponse(sock)
        self.has_timed_out = False
        self._socket = sock
        self._clock = clock
        self._cancel_timer = clock.after(timeout, self._time_out)

    def header(self, name: str) -> str:
        return self.raw.getheader(name, "")

    def chunks(self) -> Iterator[bytes]:
        """Yields the body. The caller runs parsers and listeners between chunks, so that time has its own limit."""
        self._restart_timer(IDLE_TIMEOUT, self._time_out)
        while chunk := self.raw.read1(CHUNK_BYTES):
            self._restart_timer(MAX_LISTENER_TIME, self._report_hang)
            yield chunk
            self._restart_timer(IDLE_TIMEOUT, self._time_out)
        if self.has_timed_out:
            raise TimeoutError

    def close(self) -> None:
        self._cancel_timer()
        self.raw.close()

    def _restart_timer(self, delay: float, action: Action) -> None:
        cancel_previous = self._cancel_timer
        self._cancel_timer = self._clock.after(delay, action)
        cancel_previous()

    def _time_out(self) -> None:
        self.has_timed_out = True
        _interrupt(self._socket)

    def _report_hang(self) -> None:
        self._time_out()
        log.error("A parser or listener has run for %d s. No config is updated until it returns.", MAX_LISTENER_TIME)


class Transport:
    def __init__(self, settings: Settings, clock: Clock) -> None:
        # A random order spreads the clients across the cluster. The first node is the current one.
        self.nodes = sorted(settings.nodes, key=lambda _: clock.uniform(0, 1))
        self._settings = settings
        self._clock = clock
        self._pid = os.getpid()
        self._is_stopped = False
        # The open sockets. GET is a read or a stream, and POST is a report.
        self._methods_by_socket: dict[socket.socket, str] = {}
        # The contents of the TLS files, and the context that was built from them.
        self._tls: tuple[list[bytes], ssl.SSLContext] | None = None

    @property
    def is_stopped(self) -> bool:
        return self._is_stopped or os.getpid() != self._pid

    def switch_node(self) -> None:
        self.nodes = self.nodes[1:] + self.nodes[:1]

    def stop_reading(self) -> None:
        """Ends all reads and streams. Reports can still be sent."""
        self._is_stopped = True
        for sock, method in self._methods_by_socket.copy().items():
            if method == "GET":
                _interrupt(sock)

    def close_inherited_sockets(self) -> None:
        """Closes a child's copies without `shutdown`, which would end the parent's connections too."""
        while self._methods_by_socket:
            sock, _ = self._methods_by_socket.popitem()
            with suppress(OSError):
                socket.close(sock.detach())

    def post(self, node: Node, path: str, body: object, timeout: float) -> None:
        with self.open(node, path, {"Content-Type": "application/json"}, timeout, json.dumps(body).encode()):
            pass

    @contextmanager
    def open(
        self, node: Node, path: str, headers: Mapping[str, str], timeout: float, body: bytes | None = None
    ) -> Iterator[Response]:
        """Yields a successful response. Any failure, also in reading or parsing its body, raises a NodeError."""
        method = "GET" if body is None else "POST"
        target = node.url.path.rstrip("/") + path
        headers = {"X-API-Key": self._settings.api_key.value, "User-Agent": USER_AGENT, **headers}
        if node.proxy and node.url.scheme == "http":
            target = f"http://{node.url.netloc}{target}"
            headers = {**headers, **_proxy_headers(node)}
        response = None
        try:
            with ExitStack() as cleanup:
                connection = self._create_connection(node, min(timeout, CONNECT_TIMEOUT))
                cleanup.callback(connection.close)
                connection.connect()
                sock = connection.sock
                self._methods_by_socket[sock] = method
                cleanup.callback(self._methods_by_socket.pop, sock, None)
                if os.getpid() != self._pid or (self._is_stopped and method == "GET"):
                    raise NodeError("the client is closed")
                sock.settimeout(None)
                response = Response(sock, self._clock, timeout)
                cleanup.callback(response.close)
                connection.request(method, target, body, headers)
                response.raw.begin()
                _require_success(node, response, (200, 304) if body is None else (204,))
                yield response
        except (OSError, HTTPException) as error:
            reason = "no response in time" if response and response.has_timed_out else error
            raise NodeError(f"{node}: {reason}") from None
        except PARSE_ERRORS:
            # The parser's message could quote a config.
            raise NodeError(f"{node} sent a response that cannot be parsed as configs") from None

    def load_tls_context(self) -> ssl.SSLContext:
        """Rereads the files, so that rotated certificates need no restart."""
        ca, cert, cert_key = self._settings.ca, self._settings.cert, self._settings.cert_key
        try:
            contents = [path.read_bytes() for path in (ca, cert, cert_key) if path]
            if self._tls is None or self._tls[0] != contents:
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
                if ca:
                    context.load_verify_locations(ca)
                else:
                    context.load_default_certs()
                if cert:
                    # Without a password, OpenSSL would prompt on the terminal for an encrypted key.
                    context.load_cert_chain(cert, cert_key, password="")
                self._tls = (contents, context)
        except OSError:
            # A rotation of the files may be half done, so the previous context stays in use.
            if self._tls is None:
                raise
        return self._tls[1]

    def _create_connection(self, node: Node, timeout: float) -> HTTPConnection:
        peer = node.proxy or node.url
        host, port = peer.hostname or "", port_of(peer)
        if node.url.scheme == "http":
            return HTTPConnection(host, port, timeout=timeout)
        connection = HTTPSConnection(host, port, timeout=timeout, context=self.load_tls_context())
        if node.proxy:
            connection.set_tunnel(node.url.hostname or "", port_of(node.url), _proxy_headers(node))
        return connection


def _proxy_headers(node: Node) -> dict[str, str]:
    if node.proxy is None or node.proxy.username is None:
        return {}
    credentials = unquote(f"{node.proxy.username}:{node.proxy.password or ''}")
    return {"Proxy-Authorization": f"Basic {b64encode(credentials.encode()).decode()}"}


def _require_success(node: Node, response: Response, statuses: tuple[int, ...]) -> None:
    status = response.raw.status
    is_sign_in_page = status == 200 and response.header("Content-Type").startswith("text/html")
    if status in statuses and not is_sign_in_page:
        return
    code, detail = None, NOT_A_NODE
    with suppress(*PARSE_ERRORS):
        problem = json.loads(response.raw.read(CHUNK_BYTES))
        if problem["type"].startswith("/problems/"):
            code = problem["type"].removeprefix("/problems/")
            detail = problem.get("detail", code)
    retry_after = response.header("Retry-After")
    message = f"{node} returned HTTP {status}: {detail}"
    raise NodeError(message, status, code, int(retry_after) if retry_after.isdecimal() else 0)


def with_query(path: str, keys: list[str] | None, *parameters: str) -> str:
    """Appends the parameters to the path, and then the config keys to read, if there are any."""
    if keys:
        parameters = (*parameters, f"keys={','.join(keys)}")
    return f"{path}?{'&'.join(parameters)}" if parameters else path
