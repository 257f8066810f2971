"""Tests with libraries that are too heavy for every change. python-libraries.interop-spec.ts installs and runs them."""

import os
import signal
import subprocess
import sys
import unittest

from .process_case import EXIT_ON_SIGTERM, ProcessCase
from .scripted_node import TIMEOUT, ScriptedNode, until

# The guide shows this for builds.
BUILD_OR_CONNECT = 'config = from_values(PLACEHOLDERS) if os.environ.get("IMAGE_BUILD") else connect(app="shop")'


class LibraryCase(ProcessCase):
    def setUp(self) -> None:
        super().setUp()
        self.env["PATH"] = os.pathsep.join([os.path.dirname(sys.executable), self.env["PATH"]])
        self.env["HOME"] = str(self.directory)

    def wait_for_streams(self, count: int) -> None:
        until(lambda: len(self.node.stream_headers) >= count)

    def wait_for_files(self, pattern: str, count: int) -> None:
        until(lambda: len(list(self.directory.glob(pattern))) >= count)

    def assert_crashed(self) -> None:
        self.assertTrue(self.node.participants)
        self.assertEqual(self.node.goodbyes, [])


class PoolTest(LibraryCase):
    def test_a_thousand_pools_all_end_while_the_machine_is_busy(self) -> None:
        script = """
            config = connect()
            def read(_): return config.get("banner")
            def spin():
                while True: pass
            Process(target=spin, daemon=True).start()
            for _ in range(1000):
                with multiprocessing.get_context("fork").Pool(2) as pool:
                    assert pool.map(read, [1]) == ["first"]
        """
        self.finish(self.start(script), timeout=900)
        self.assertEqual([len(self.node.participants), len(self.node.goodbyes)], [1, 1])


class GunicornTest(LibraryCase):
    def serve(self, *arguments: str) -> subprocess.Popen[str]:
        return self.start_command("gunicorn", "--bind", "unix:app.sock", "--timeout", "120", *arguments)

    def test_a_worker_whose_import_fails_says_no_goodbye(self) -> None:
        self.write_module("app", "connect(); 1 / 0")
        self.finish(self.serve("app:app"), 3)
        self.assert_crashed()

    def test_a_worker_whose_factory_fails_says_no_goodbye(self) -> None:
        self.write_module("app", "connect()\ndef create(): 1 / 0")
        self.finish(self.serve("app:create()"), 3)
        self.assert_crashed()

    def test_a_master_that_fails_to_preload_says_no_goodbye(self) -> None:
        self.write_module("app", "connect(); raise RuntimeError")
        self.finish(self.serve("--preload", "app:app"), 1)
        self.assert_crashed()

    def test_a_preloading_master_and_its_workers_report_a_pending_config_and_say_goodbye(self) -> None:
        source = """
            config = connect()
            banner = config.get("banner")
            app = config.wsgi(lambda *_: [])
        """
        self.write_module("app", source)
        self.write_module("hooks", "def post_worker_init(_): sys.modules['app'].config.status")
        server = self.serve("--preload", "--workers", "2", "--config", "hooks.py", "app:app")
        self.wait_for_streams(3)
        self.node.publish("second")
        until(lambda: len({report["client"] for report in self.node.reports if "unreadKeys" in report}) == 3)
        server.terminate()
        self.finish(server)
        goodbyes = [report["unreadKeys"] for report in self.node.reports if "leaving" in report]
        self.assertEqual(goodbyes, [["banner"]] * 3)

    def test_a_child_of_a_worker_takes_no_part(self) -> None:
        source = """
            config = connect()
            child = Process(target=lambda: config.get("banner"))
            child.start()
            child.join()
            print(flush=True)
            def app(): pass
        """
        self.write_module("app", source)
        server = self.serve("app:app")
        self.wait_for_line(server)
        server.terminate()
        self.finish(server)
        self.assertEqual([len(self.node.participants), len(self.node.goodbyes)], [1, 1])


class UvicornTest(LibraryCase):
    def test_workers_get_the_candidate_at_import_and_say_goodbye(self) -> None:
        self.node.has_rollout = True
        source = """
            from contextlib import asynccontextmanager
            from fastapi import FastAPI
            config = connect()
            banner = config.get("banner")
            @asynccontextmanager
            async def lifespan(_):
                open(f"{banner}-{os.getpid()}", "w").close()
                yield
            app = FastAPI(lifespan=lifespan)
            app.add_middleware(config.asgi)
        """
        self.write_module("app", source)
        flags = ("--uds", "app.sock", "--workers", "2", "--timeout-worker-healthcheck", "60")
        server = self.start_command("uvicorn", *flags, "app:app")
        self.wait_for_files("candidate-*", 2)
        server.terminate()
        self.finish(server)
        self.assertEqual([len(self.node.participants), len(self.node.goodbyes)], [2, 2])


class CeleryTest(LibraryCase):
    def start_worker(self) -> subprocess.Popen[str]:
        flags = ("--concurrency", "2", "--without-gossip", "--without-mingle")
        return self.start_command("celery", "--broker", "memory://", "--app", "app", "worker", *flags)

    def test_a_worker_whose_import_fails_says_no_goodbye(self) -> None:
        self.write_module("app", "connect(); 1 / 0")
        self.finish(self.start_worker(), 2)
        self.assert_crashed()

    def test_idle_workers_take_part_and_say_goodbye(self) -> None:
        source = """
            from celery import Celery, signals
            app = Celery()
            connect().track_celery()
            signals.worker_ready.connect(lambda **_: open("ready", "w").close(), weak=False)
        """
        self.write_module("app", source)
        worker = self.start_worker()
        self.wait_for_files("ready", 1)
        until(lambda: len(self.node.participants) == 3)
        worker.terminate()
        self.finish(worker)
        self.assertEqual(len(set(self.node.goodbyes)), 3)


class RqTest(LibraryCase):
    def run_job(self, before_work: str) -> None:
        self.start_command("redis-server", "--port", "0", "--unixsocket", "redis.sock", "--save", "")
        self.wait_for_files("redis.sock", 1)
        source = """
            config = connect()
            def read():
                banner = config.get("banner")
                until(config._lifecycle._session._settled.is_set)
                return banner
        """
        self.write_module("jobs", source)
        script = f"""
            from redis import Redis
            from rq import Queue, Worker
            queue = Queue(connection=Redis(unix_socket_path="redis.sock"))
            job = queue.enqueue("jobs.read")
            {before_work}
            Worker([queue]).work(burst=True)
            assert job.return_value() == "first"
        """
        # With or without the SDK, a stopping worker waits a minute if its pub/sub thread has just begun another poll.
        self.finish(self.start(script), timeout=TIMEOUT + 60)

    def test_a_work_horse_that_inherits_the_client_is_not_lost(self) -> None:
        self.run_job("import jobs")
        self.assertEqual([len(self.node.participants), len(self.node.goodbyes)], [1, 1])

    def test_a_work_horse_that_connects_by_itself_is_not_lost(self) -> None:
        self.run_job("pass")
        self.assertEqual(self.node.participants, [])


@unittest.skipUnless(os.path.exists(f"{sys.prefix}/bin/uwsgi"), "uWSGI has a separate environment")
class UwsgiTest(LibraryCase):
    def serve(self, *flags: str) -> subprocess.Popen[str]:
        self.write_module("app", "application = connect().wsgi(lambda *_: []); open(f'loaded-{os.getpid()}', 'w')")
        common = ("--master", "--enable-threads", "--processes", "2", "--die-on-term", "--socket", "app.sock")
        return self.start_command("uwsgi", *common, "--virtualenv", sys.prefix, "--module", "app", *flags)

    def test_loading_the_app_before_the_fork_logs_the_fix(self) -> None:
        server = self.serve()
        self.wait_for_files("loaded-*", 1)
        os.killpg(server.pid, signal.SIGKILL)
        self.assertIn("Start it with --lazy-apps", self.finish(server, -signal.SIGKILL))

    def test_lazy_workers_share_a_pool_and_log_no_error(self) -> None:
        server = self.serve("--lazy-apps")
        self.wait_for_files("loaded-*", 2)
        os.killpg(server.pid, signal.SIGKILL)
        self.assertNotIn("Start it with", self.finish(server, -signal.SIGKILL))
        first, second = self.node.stream_headers
        self.assertEqual(first["X-Config-Pool"], second["X-Config-Pool"])


class DatadogTest(LibraryCase):
    def setUp(self) -> None:
        super().setUp()
        agent = ScriptedNode()
        self.addCleanup(agent.stop)
        self.env["DD_TRACE_AGENT_URL"] = agent.url
        for feature in ("INSTRUMENTATION_TELEMETRY", "REMOTE_CONFIGURATION", "CRASHTRACKING"):
            self.env[f"DD_{feature}_ENABLED"] = "false"

    def terminate(self, *lines: str) -> int:
        # If a signal arrives just before a sleep begins, Python runs its handler only after that sleep.
        process = self.start("\n".join([*lines, "print(flush=True)", "for _ in range(6000): time.sleep(0.1)"]))
        self.wait_for_line(process)
        process.terminate()
        return process.wait(60)

    def test_sigterm_ends_the_process_as_it_does_without_the_sdk_in_either_order(self) -> None:
        tracer = "from ddtrace.trace import tracer"
        code = self.terminate(tracer)
        self.assertEqual([self.terminate("connect()", tracer), self.terminate(tracer, "connect()")], [code, code])

    def test_the_line_from_the_guide_makes_sigterm_a_shutdown_in_either_order(self) -> None:
        tracer = "from ddtrace.trace import tracer"
        self.terminate(EXIT_ON_SIGTERM, "connect()", tracer)
        self.terminate(tracer, EXIT_ON_SIGTERM, "connect()")
        self.assertEqual(len(self.node.goodbyes), 2)


class OpenTelemetryTest(LibraryCase):
    def test_instrumentation_that_is_added_later_traces_a_tracked_session(self) -> None:
        script = """
            import requests
            from opentelemetry.instrumentation.requests import RequestsInstrumentor
            session = connect().track(requests.Session())
            traced = []
            RequestsInstrumentor().instrument(request_hook=lambda span, request: traced.append(request))
            session.get(os.environ["CG_URL"])
            assert len(traced) == 1
        """
        self.finish(self.start(script))


class GreenThreadsTest(LibraryCase):
    def check_silent_connection(self, patch: str) -> None:
        script = """
            sys.modules["config_guardian._http"].IDLE_TIMEOUT = 1
            config = connect()
            until(lambda: os.path.exists("reconnected"))
        """
        self.write_module("app", script)
        process = self.start_command(sys.executable, "-c", f"{patch}; import app")
        self.wait_for_streams(2)
        (self.directory / "reconnected").touch()
        self.finish(process)
        self.assertEqual(len(self.node.goodbyes), 1)

    def test_eventlet_reconnects_after_silence_and_says_goodbye(self) -> None:
        self.check_silent_connection("import eventlet; eventlet.monkey_patch()")

    def test_gevent_reconnects_after_silence_and_says_goodbye(self) -> None:
        self.check_silent_connection("from gevent import monkey; monkey.patch_all()")


class DjangoTest(LibraryCase):
    def test_a_build_needs_no_node_and_any_other_start_does(self) -> None:
        source = f"""
            from config_guardian import from_values
            PLACEHOLDERS = {{"django": {{"secretKey": "only-for-builds"}}}}
            {BUILD_OR_CONNECT}
            SECRET_KEY = config.get("django")["secretKey"]
        """
        self.write_module("settings", source)
        del self.env["CG_URL"]
        command = ("django-admin", "check", "--settings", "settings")
        self.assertIn("set CG_URL", self.finish(self.start_command(*command), 1))
        self.env["IMAGE_BUILD"] = "1"
        self.finish(self.start_command(*command))
