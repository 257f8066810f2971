import os
import signal
import subprocess
import sys
import threading
import unittest
from pathlib import Path
from textwrap import dedent

from config_guardian import connect

from .scripted_node import TIMEOUT, ScriptedNode, until
from .simulated_clock import SimulatedClock

PRELUDE = """
import multiprocessing, os, signal, sys, time
from config_guardian import connect, _session
from tests.scripted_node import until
# A busy machine must not cut the start or the goodbye short.
_session.MAX_CANDIDATE_WAIT = _session.CLOSE_TIMEOUT = sys.modules["config_guardian._lifecycle"].CLOSE_TIMEOUT = 30
Process = multiprocessing.get_context("fork").Process
"""


class ProcessTest(unittest.TestCase):
    def setUp(self) -> None:
        self.node = ScriptedNode()
        self.addCleanup(self.node.stop)

    def start(self, script: str) -> "subprocess.Popen[str]":
        process = subprocess.Popen(
            [sys.executable, "-c", PRELUDE + dedent(script)],
            cwd=Path(__file__).parents[1],
            env={**os.environ, "CG_URL": self.node.url, "CG_API_KEY": "cfg_test", "CG_APP": "shop"},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )
        self.addCleanup(process.kill)
        return process

    def wait_for_line(self, process: "subprocess.Popen[str]") -> None:
        assert process.stdout
        self.assertTrue(process.stdout.readline(), "The process ended early.")

    def finish(self, process: "subprocess.Popen[str]", code: int = 0) -> None:
        _, errors = process.communicate(timeout=TIMEOUT)
        self.assertEqual(process.returncode, code, errors)


class ForkTest(ProcessTest):
    def test_parent_and_workers_all_follow_changes_as_separate_clients(self) -> None:
        process = self.start("""
            banner = connect().bind("banner", str)
            def work(): until(lambda: banner.get() == "second")
            workers = [Process(target=work) for _ in range(2)]
            for worker in workers: worker.start()
            work()
        """)
        until(lambda: len(self.node.stream_headers) == 3)
        self.node.publish("second")
        self.finish(process)
        parent, first, second = self.node.stream_headers
        self.assertNotIn("X-Config-Pool", parent)
        self.assertEqual(first["X-Config-Pool"], second["X-Config-Pool"])
        self.assertEqual(len(set(self.node.goodbyes)), 3)

    def test_a_worker_inherits_the_candidate_and_sends_its_own_counts_before_its_goodbye(self) -> None:
        self.node.has_rollout = True
        script = """
            config = connect()
            config.record("jobs", False)
            worker = Process(target=lambda: config.record("jobs", config.get("banner") == "candidate"))
            worker.start()
            worker.join()
        """
        self.finish(self.start(script))
        reports = [report for report in self.node.reports if report["client"] == self.node.goodbyes[0]]
        goodbye = next(position for position, report in enumerate(reports) if "leaving" in report)
        outcomes = [report["counters"]["since"]["outcomes"] for report in reports[:goodbye] if "counters" in report]
        self.assertIn({"jobs": {"all": 1, "bad": 0}}, outcomes)

    def test_an_idle_child_neither_holds_the_stream_of_a_dead_parent_nor_says_its_goodbye(self) -> None:
        process = self.start("""
            connect()
            if os.fork(): os._exit(1)
            sys.stdin.read()
        """)
        process.wait(TIMEOUT)
        until(lambda: not self.node.open_streams)
        self.finish(process, 1)
        self.assertEqual(self.node.goodbyes, [])

    def test_workers_that_connect_by_themselves_share_a_pool_until_the_supervisor_restarts(self) -> None:
        for _ in range(2):
            self.finish(self.start("for _ in range(2): Process(target=connect).start()"))
        first, sibling, after_restart, _last = (headers["X-Config-Pool"] for headers in self.node.stream_headers)
        self.assertEqual(first, sibling)
        self.assertNotEqual(first, after_restart)

    def test_a_worker_warms_up_from_the_start_of_its_supervisor(self) -> None:
        script = """
            def work(): assert connect()._lifecycle._session._reporter.warming_since < before_fork + 0.1
            before_fork = time.monotonic()
            time.sleep(0.2)
            worker = Process(target=work)
            worker.start()
            worker.join()
            sys.exit(worker.exitcode)
        """
        self.finish(self.start(script))

    def test_a_task_that_was_quick_in_one_worker_can_stall_in_another(self) -> None:
        script = """
            from config_guardian._integrations import CeleryTasks
            tasks = CeleryTasks(connect()._lifecycle)
            worker = Process(target=lambda: (tasks.begin("first", "email"), tasks.end("first", "SUCCESS")))
            worker.start()
            worker.join()
            tasks.begin("second", "email")
            assert tasks._running["second"].can_stall
        """
        self.finish(self.start(script))


class InheritedReadsTest(ProcessTest):
    """The supervisor reads the config while it loads the app, as gunicorn does with --preload."""

    def find_unread_keys_of_worker(self, before_fork: str, in_worker: str) -> object:
        process = self.start(f"""
            config = connect()
            banner = config.bind("banner", str)
            print(banner.get(), flush=True)
            restarts = config._lifecycle._session._restarts
            until(restarts.describe_overdue)
            {before_fork}
            def work():
                config.record("jobs", True)
                {in_worker}
            worker = Process(target=work)
            worker.start()
            worker.join()
            sys.exit(worker.exitcode)
        """)
        self.wait_for_line(process)
        self.node.publish("second")
        self.finish(process)
        return next(report for report in self.node.reports if "leaving" in report).get("unreadKeys")

    def test_a_new_worker_reports_the_pending_config_of_its_supervisor_without_another_delay(self) -> None:
        self.assertEqual(self.find_unread_keys_of_worker("pass", "pass"), ["banner"])

    def test_the_first_minute_of_a_worker_ends_with_that_of_its_supervisor(self) -> None:
        before_fork = "restarts.stop(); restarts._started_at -= 60"
        in_worker = "banner.get(); assert not config._store.is_startup_config('banner')"
        self.assertIsNone(self.find_unread_keys_of_worker(before_fork, in_worker))


class ExitTest(ProcessTest):
    def count_goodbyes(self, script: str, code: int = 0) -> int:
        self.finish(self.start(script), code)
        return len(self.node.goodbyes)

    def test_a_finished_script_says_goodbye(self) -> None:
        self.assertEqual(self.count_goodbyes("connect()"), 1)

    def test_an_uncaught_exception_is_a_crash(self) -> None:
        self.assertEqual(self.count_goodbyes("connect(); 1 / 0", 1), 0)

    def test_an_exception_in_a_multiprocessing_child_is_a_crash(self) -> None:
        self.assertEqual(self.count_goodbyes("Process(target=lambda: (connect(), 1 / 0)).start()"), 0)
        self.assertEqual(len(self.node.stream_headers), 1)

    def test_sigterm_says_goodbye_and_still_ends_the_process(self) -> None:
        self.assertEqual(self.count_goodbyes("connect(); signal.raise_signal(signal.SIGTERM)", -signal.SIGTERM), 1)

    def test_the_sigterm_handler_of_the_service_stays(self) -> None:
        script = """
            signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
            connect()
            signal.raise_signal(signal.SIGTERM)
        """
        self.assertEqual(self.count_goodbyes(script, 143), 1)

    def test_a_request_that_the_server_aborts_is_a_crash(self) -> None:
        script = """
            try: connect().wsgi(lambda *_: sys.exit(1))({}, None)
            except SystemExit: pass
        """
        self.assertEqual(self.count_goodbyes(script), 0)

    def test_each_asgi_lifespan_says_goodbye_even_if_the_app_does_not_support_lifespans(self) -> None:
        script = """
            import asyncio
            async def only_http(scope, receive, send): raise ValueError
            async def ignore(*_): pass
            app = connect().asgi(only_http)
            for _ in range(2): asyncio.run(app({"type": "lifespan"}, ignore, ignore))
            os._exit(0)
        """
        self.assertEqual(self.count_goodbyes(script), 2)


class FrozenValuesTest(ProcessTest):
    def setUp(self) -> None:
        super().setUp()
        self.clock = SimulatedClock()
        self.config = connect(app="shop", urls=self.node.url, api_key="cfg_test", _clock=self.clock)
        self.addCleanup(self.config.close)

    def test_a_hung_listener_is_logged_and_costs_the_stream_but_blocks_no_reader(self) -> None:
        entered, released = threading.Event(), threading.Event()
        self.addCleanup(released.set)

        def hang(old: str, new: str) -> None:
            entered.set()
            released.wait()

        self.config.bind("banner", str).on_change(hang)
        self.node.publish("second")
        until(entered.is_set)
        self.assertEqual(self.config.bind("banner", str).get(), "second")
        with self.assertLogs("config_guardian", "ERROR"):
            self.clock.advance(15)
        until(lambda: not self.node.open_streams)

    def test_a_process_that_outlives_its_lifespan_connects_again(self) -> None:
        self.config._lifecycle.suspend()
        self.config.record("late work", True)
        self.assertIs(self.config._lifecycle.signals.clock, self.clock)
        self.clock.advance(5)
        self.config.get("banner")
        until(lambda: len(self.node.stream_headers) == 2)


class LeakTest(ProcessTest):
    def test_a_thousand_reconnects_leak_no_thread_socket_or_timer(self) -> None:
        class ImpatientClock(SimulatedClock):
            def uniform(self, low: float, high: float) -> float:
                return 0

        def has_at_most(extra: int) -> bool:
            return threading.active_count() <= threads + extra and len(os.listdir("/dev/fd")) <= files + extra

        threads, files = threading.active_count(), len(os.listdir("/dev/fd"))
        self.node.ends_streams = True
        clock = ImpatientClock()
        config = connect(app="shop", urls=self.node.url, api_key="cfg_test", _clock=clock)
        self.addCleanup(config.close)
        until(lambda: len(self.node.stream_headers) > 1000)
        self.node.ends_streams = False
        # The client and the node each have one thread and one socket for the stream.
        until(lambda: has_at_most(2))
        config.close()
        until(lambda: has_at_most(0) and not clock._timers)

    def test_close_ends_all_threads(self) -> None:
        script = """
            import threading
            connect().close()
            until(lambda: threading.active_count() == 1)
        """
        self.finish(self.start(script))
