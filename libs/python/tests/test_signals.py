import asyncio
import io
import unittest
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any
from unittest.mock import AsyncMock, Mock, patch
from wsgiref.util import FileWrapper

import httpx
import requests
import requests_mock
from fastapi import FastAPI, Request
from fastapi.responses import PlainTextResponse
from fastapi.testclient import TestClient

from config_guardian import Client, from_values
from config_guardian._counts import count_between
from config_guardian._integrations import CeleryTasks
from config_guardian._middleware import AsgiApp, Message, Receive, Send, WsgiApp
from config_guardian._signals import Signals
from config_guardian._store import Store

from .simulated_clock import SimulatedClock


class SignalsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = SimulatedClock()
        self.config = Client(Store({}), None)
        self.signals = self.config._lifecycle.signals = Signals(self.clock)
        self.signals.ticker.start()
        self.first_sample = self.signals.history.sample()

    def count(self, signal: str) -> Any:
        return count_between(self.first_sample, self.signals.history.sample()).get(signal)


class WsgiTest(SignalsTest):
    def call(self, app: WsgiApp, **environ: object) -> Any:
        return self.config.wsgi(app)({"PATH_INFO": "/", "wsgi.file_wrapper": FileWrapper, **environ}, Mock())

    def respond(self, status: int = 200, after: float = 0, body: Iterable[bytes] = (), **environ: object) -> Any:
        def app(_environ: object, start_response: Any) -> Iterable[bytes]:
            self.clock.advance(after)
            start_response(f"{status} Reason", [])
            return body

        return self.call(app, **environ)

    def test_responses_are_reported_from_when_an_app_is_wrapped(self) -> None:
        self.assertIsNone(self.count("responses"))
        self.config.wsgi(Mock())
        self.assertEqual(self.count("responses"), {"all": 0, "bad": 0})

    def test_responses_count_by_status(self) -> None:
        for status in (200, 304, 302, 404, 503):
            self.respond(status, after=0.25)
        self.assertEqual(self.count("responses"), {"all": 5, "bad": 1})
        self.assertEqual(self.count("refusals"), {"all": 4, "bad": 2})
        self.assertEqual(self.count("latency"), {"all": 2, "totalMs": 500})

    def test_an_exception_is_counted_and_passed_on(self) -> None:
        with self.assertRaises(KeyError):
            self.call(Mock(side_effect=KeyError))
        self.assertEqual(self.count("responses"), {"all": 1, "bad": 1})

    def test_a_body_streams_and_fails_only_by_its_own_exception(self) -> None:
        closed = Mock()

        def chunks() -> Iterator[bytes]:
            try:
                yield b"first"
                raise KeyError
            finally:
                closed()

        abandoned, broken = self.respond(body=chunks()), self.respond(body=chunks())
        self.assertEqual(next(iter(abandoned)), b"first")
        abandoned.close()
        closed.assert_called_once()
        self.assertRaises(KeyError, list, broken)
        broken.close()
        self.assertEqual(self.count("responses"), {"all": 2, "bad": 1})

    def test_a_file_reaches_the_server_unwrapped(self) -> None:
        file = FileWrapper(io.BytesIO())
        self.assertIs(self.respond(body=file), file)

    def test_probes_scrapes_and_websockets_are_not_responses(self) -> None:
        self.respond(503, HTTP_USER_AGENT="kube-probe/1.33")
        self.respond(HTTP_USER_AGENT="Prometheus/3.0")
        self.call(Mock(return_value=[]), HTTP_SEC_WEBSOCKET_KEY="key")
        self.clock.advance(15)
        self.assertEqual(self.count("responses"), {"all": 0, "bad": 0})
        self.assertEqual(self.count("probes"), {"all": 15, "bad": 10})

    def test_a_hung_request_stalls_after_ten_seconds_and_fails_once_after_thirty(self) -> None:
        self.respond(after=39)
        self.assertEqual(self.count("stalls"), {"all": 39, "bad": 30})
        self.assertEqual(self.count("responses"), {"all": 1, "bad": 1})

    def test_a_long_poll_is_no_stall_while_other_requests_finish_or_once_it_has_succeeded(self) -> None:
        def poll(_environ: object, start_response: Any) -> Iterable[bytes]:
            for _ in range(5):
                self.respond(after=5)
            start_response("200 OK", [])
            return []

        self.call(poll, PATH_INFO="/rooms/17/poll")
        self.respond(after=25, PATH_INFO="/rooms/a3f/poll")
        self.assertEqual(self.count("stalls"), {"all": 50, "bad": 0})

    def test_a_body_that_hangs_before_its_first_chunk_is_a_failure(self) -> None:
        self.respond(body=iter([b"late"]))
        self.clock.advance(30)
        self.assertEqual(self.count("responses"), {"all": 1, "bad": 1})

    def test_an_open_stream_is_neither_a_stall_nor_a_failure(self) -> None:
        next(iter(self.respond(body=iter([b"event"]))))
        self.clock.advance(60)
        self.assertEqual(self.count("stalls"), {"all": 60, "bad": 0})
        self.assertEqual(self.count("responses"), {"all": 1, "bad": 0})


class AsgiTest(SignalsTest):
    def call(self, app: AsgiApp, kind: str = "http") -> None:
        async def serve() -> None:
            await self.config.asgi(app)({"type": kind, "path": "/", "headers": []}, AsyncMock(), self.send)

        self.send = AsyncMock()
        asyncio.run(serve())

    def test_a_response_streams_and_ends_before_its_background_tasks(self) -> None:
        async def app(scope: Message, receive: Receive, send: Send) -> None:
            await send({"type": "http.response.start", "status": 200})
            await send({"type": "http.response.body", "more_body": True})
            self.assertEqual(self.send.await_count, 2)
            self.clock.advance(0.5)
            await send({"type": "http.response.body"})
            self.clock.advance(5)

        self.call(app)
        self.assertEqual(self.count("latency"), {"all": 1, "totalMs": 500})

    def test_an_exception_and_a_missing_response_are_failures(self) -> None:
        self.assertRaises(KeyError, self.call, AsyncMock(side_effect=KeyError))
        self.call(AsyncMock())
        self.assertEqual(self.count("responses"), {"all": 2, "bad": 2})

    def test_a_websocket_passes_through(self) -> None:
        self.call(app := AsyncMock(), "websocket")
        self.assertIs(app.call_args.args[2], self.send)
        self.assertEqual(self.count("responses"), {"all": 0, "bad": 0})

    def test_a_blocked_loop_stalls_and_a_waiting_request_does_not(self) -> None:
        async def app(scope: Message, receive: Receive, send: Send) -> None:
            for _ in range(20):
                self.clock.advance(1)
                await asyncio.sleep(0)
            self.clock.advance(5)

        self.call(app)
        self.assertEqual(self.count("stalls"), {"all": 25, "bad": 4})


class FastApiTest(SignalsTest):
    def setUp(self) -> None:
        super().setUp()
        self.app = FastAPI()
        self.app.get("/")(lambda: "Hello")
        self.app.add_middleware(self.config.asgi)

    def test_failures_of_a_later_middleware_count_and_each_request_counts_once(self) -> None:
        @self.app.middleware("http")
        async def fail_on_request(request: Request, call_next: Any) -> Any:
            if "fail" in request.query_params:
                raise KeyError
            return await call_next(request)

        with TestClient(self.app, raise_server_exceptions=False) as client:
            statuses = [client.get(path).status_code for path in ("/?fail", "/", "/?fail", "/?fail")]
        self.assertEqual(statuses, [500, 200, 500, 500])
        self.assertEqual(self.count("responses"), {"all": 4, "bad": 3})

    def test_a_mounted_app_does_not_count_the_requests_of_the_app_around_it(self) -> None:
        outer = FastAPI()
        outer.mount("/first", self.app)
        outer.mount("/second", self.config.asgi(PlainTextResponse("Hello")))
        client = TestClient(outer)
        for path in ("/first/", "/second/", "/other") * 2:
            client.get(path)
        self.assertEqual(self.count("responses"), {"all": 4, "bad": 0})

    def test_no_time_is_measured_until_the_first_request(self) -> None:
        with TestClient(self.app):
            self.clock.advance(60)
            idle = {"seconds": 60, "responses": {"all": 0, "bad": 0}, "latency": {"all": 0, "totalMs": 0}}
        self.assertEqual(count_between(self.first_sample, self.signals.history.sample()), idle)


class TaskTest(SignalsTest):
    def test_only_a_task_that_has_always_been_quick_stalls(self) -> None:
        tasks = CeleryTasks(self.config._lifecycle)
        for name, duration in (("report", 60), ("report", 60), ("email", 1), ("email", 19)):
            tasks.begin("id", name)
            self.clock.advance(duration)
            tasks.end("id", "SUCCESS")
        self.assertEqual(self.count("stalls"), {"all": 140, "bad": 10})


class CallsTest(SignalsTest):
    def test_errors_and_wrong_credentials_fail_and_each_call_counts_once(self) -> None:
        results = [*map(httpx.Response, (200, 404, 401, 503)), httpx.ReadTimeout("slow")]
        client = httpx.Client(transport=httpx.MockTransport(Mock(side_effect=results)))
        self.config.track(self.config.track(client))
        for _ in range(4):
            client.get("http://localhost")
        self.assertRaises(httpx.ReadTimeout, client.get, "http://localhost")
        self.assertEqual(self.count("calls"), {"all": 5, "bad": 3})

    def test_requests_counts_a_redirected_call_once_and_a_redirect_loop_as_a_failure(self) -> None:
        def send(request: requests.PreparedRequest, **_: object) -> requests.Response:
            response = requests.Response()
            response.request = request
            response.raw = io.BytesIO()
            response.status_code = next(statuses, 302)
            response.url = response.headers["Location"] = "http://localhost/"
            return response

        statuses = iter([302, 200, 302, 503])
        session = self.config.track(requests.Session())
        session.mount("http://", Mock(send=send))
        for status in (200, 503):
            self.assertEqual(session.get("http://localhost").status_code, status)
        self.assertRaises(requests.TooManyRedirects, session.get, "http://localhost")
        self.assertEqual(self.count("calls"), {"all": 3, "bad": 2})

    def test_a_mock_that_is_installed_later_gets_the_calls_of_a_tracked_session(self) -> None:
        session = self.config.track(requests.Session())
        session.mount("http://", adapter := Mock())
        with requests_mock.Mocker() as mocker:
            mocker.post("http://localhost/orders", status_code=201)
            self.assertEqual(session.post("http://localhost/orders").status_code, 201)
        adapter.send.assert_not_called()
        self.assertEqual(self.count("calls"), {"all": 1, "bad": 0})

    def test_a_mock_of_the_send_method_gets_the_same_arguments_as_without_tracking(self) -> None:
        client = self.config.track(httpx.Client())
        request = httpx.Request("GET", "http://localhost")
        with patch.object(httpx.Client, "send", return_value=httpx.Response(200)) as send:
            client.send(request)
        send.assert_called_once_with(request)

    def test_a_client_for_tests_leaves_the_session_alone(self) -> None:
        self.assertNotIn("send", vars(from_values({}).track(requests.Session())))

    def test_a_canceled_call_fails_only_if_it_has_waited_for_a_second(self) -> None:
        async def cancel_after(seconds: float) -> None:
            async def hang(request: httpx.Request) -> httpx.Response:
                self.clock.advance(seconds)
                call.cancel()
                return await asyncio.Future[httpx.Response]()

            client = self.config.track(httpx.AsyncClient(transport=httpx.MockTransport(hang)))
            call = asyncio.create_task(client.get("http://localhost"))
            with suppress(asyncio.CancelledError):
                await call

        asyncio.run(cancel_after(0.5))
        asyncio.run(cancel_after(1))
        self.assertEqual(self.count("calls"), {"all": 1, "bad": 1})
