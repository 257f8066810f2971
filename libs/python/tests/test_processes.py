import os
import signal
import socket
import threading
from unittest.mock import patch

from config_guardian import connect
from config_guardian._clock import Job
from config_guardian._wire import parse_change

from .process_case import EXIT_ON_SIGTERM, ProcessCase
from .scripted_node import TIMEOUT, until
from .simulated_clock import SimulatedClock


class ForkTest(ProcessCase):
    def test_parent_and_workers_all_follow_changes_as_separate_clients(self) -> None:
        process = self.start("""
            config = connect()
            banner = config.bind("banner", str)
            def work():
                config.record("jobs", True)
                until(lambda: banner.get() == "second")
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
            def work():
                config.record("starts", True)
                config.record("jobs", config.get("banner") == "candidate")
            worker = Process(target=work)
            worker.start()
            worker.join()
        """
        self.finish(self.start(script))
        reports = [report for report in self.node.reports if report["client"] == self.node.goodbyes[0]]
        goodbye = next(position for position, report in enumerate(reports) if "leaving" in report)
        outcomes = [report["counters"]["since"]["outcomes"] for report in reports[:goodbye] if "counters" in report]
        self.assertIn({"starts": {"all": 1, "bad": 0}, "jobs": {"all": 1, "bad": 0}}, outcomes)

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
        script = """
            def work():
                config = connect()
                config.record("jobs", True)
                until(config._lifecycle._session._settled.is_set)
            for _ in range(2): Process(target=work).start()
        """
        for _ in range(2):
            self.finish(self.start(script))
        pools = [headers["X-Config-Pool"] for headers in self.node.stream_headers if "X-Config-Pool" in headers]
        first, sibling, after_restart, _last = pools
        self.assertEqual(first, sibling)
        self.assertNotEqual(first, after_restart)

    def test_a_worker_warms_up_from_the_start_of_its_supervisor(self) -> None:
        script = """
            def work(): assert connect()._lifecycle._session._reporter.warm_up_started_at < before_fork + 0.1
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


class ChildTest(ProcessCase):
    """With spawn and forkserver, each child imports the script again, and so connects by itself."""

    def run_children(self, work: str) -> list[tuple[int, int]]:
        """Returns the numbers of the child's identities and goodbyes, for each start method."""
        results = []
        for method in ("fork", "spawn", "forkserver"):
            script = f"""
                config = connect()
                def work():
                    assert config.get("banner") == "first"
                    {work}
                if __name__ == "__main__":
                    child = multiprocessing.get_context("{method}").Process(target=work)
                    child.start()
                    child.join()
            """
            self.node.stream_headers.clear()
            self.node.reports.clear()
            self.assertNotIn("AssertionError", self.finish(self.start(script)))
            results.append((len(self.node.participants) - 1, len(self.node.goodbyes) - 1))
        return results

    def test_a_child_that_only_reads_is_never_lost_because_it_takes_no_part(self) -> None:
        work = "until(config._lifecycle._session._settled.is_set); os._exit(0)"
        self.assertEqual(self.run_children(work), [(0, 0)] * 3)

    def test_a_child_that_counts_work_says_goodbye(self) -> None:
        self.assertEqual(self.run_children("config.record('jobs', True)"), [(1, 1)] * 3)

    def test_a_child_that_counts_work_and_raises_has_crashed(self) -> None:
        work = "config.record('jobs', True); until(config._lifecycle._session._settled.is_set); 1 / 0"
        self.assertEqual(self.run_children(work), [(1, 0)] * 3)

    def test_a_child_that_takes_no_part_follows_the_published_values_instead_of_a_candidate(self) -> None:
        self.node.has_rollout = True
        process = self.start("""
            config = connect()
            assert config.get("banner") == "candidate"
            def work():
                assert config.get("banner") == "first"
                until(lambda: config.get("banner") == "second")
            child = Process(target=work)
            child.start()
            child.join()
            sys.exit(child.exitcode)
        """)
        until(lambda: len(self.node.stream_headers) == 2)
        self.node.publish("second")
        self.finish(process)


class InheritedReadsTest(ProcessCase):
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


class ExitTest(ProcessCase):
    def count_goodbyes(self, script: str, code: int = 0) -> int:
        self.finish(self.start(script), code)
        return len(self.node.goodbyes)

    def test_a_finished_script_says_goodbye(self) -> None:
        self.assertEqual(self.count_goodbyes("connect()"), 1)

    def test_later_clients_add_no_exit_hooks_and_still_say_goodbye(self) -> None:
        script = """
            from unittest.mock import patch
            connect().close()
            with patch("atexit.register") as register: connect()
            register.assert_not_called()
        """
        self.assertEqual(self.count_goodbyes(script), 2)

    def test_an_uncaught_exception_is_a_crash(self) -> None:
        self.assertEqual(self.count_goodbyes("connect(); 1 / 0", 1), 0)

    def test_an_app_whose_import_fails_has_crashed_even_if_its_server_catches_the_error(self) -> None:
        self.write_module("settings", "connect()")
        self.write_module("app", "import settings; 1 / 0")
        script = """
            try: import app
            except ZeroDivisionError: sys.exit(3)
        """
        self.assertEqual(self.count_goodbyes(script, 3), 0)

    def test_a_service_that_has_run_for_long_inside_an_import_says_goodbye(self) -> None:
        self.write_module("app", "connect(); sys.modules['config_guardian._exits'].STARTUP_TIME = 0; sys.exit()")
        self.assertEqual(self.count_goodbyes("import app"), 1)

    def test_sigterm_says_goodbye_only_with_the_line_from_the_guide(self) -> None:
        self.assertEqual(self.count_goodbyes("connect(); signal.raise_signal(signal.SIGTERM)", -signal.SIGTERM), 0)
        self.assertEqual(self.count_goodbyes(f"{EXIT_ON_SIGTERM}; connect(); signal.raise_signal(signal.SIGTERM)"), 1)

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


class FrozenValuesTest(ProcessCase):
    def setUp(self) -> None:
        super().setUp()
        self.clock = SimulatedClock()
        with self.clock.installed():
            self.config = connect(app="shop", urls=self.node.url, api_key="cfg_test")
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
        with self.assertNoLogs("config_guardian", "ERROR"):
            self.clock.advance(29)
        with self.assertLogs("config_guardian", "ERROR"):
            self.clock.advance(1)
        until(lambda: not self.node.open_streams)

    def test_a_new_stream_does_not_claim_a_change_whose_listener_runs_on_a_thread_of_the_service(self) -> None:
        entered, released = threading.Event(), threading.Event()
        self.addCleanup(released.set)

        def hang(old: str, new: str) -> None:
            entered.set()
            released.wait()

        def has_reconnected() -> bool:
            self.clock.advance(0.1)
            return len(self.node.stream_headers) == 2

        self.config.bind("banner", str).on_change(hang)
        changes = dict([parse_change('{"key": "banner", "version": 2, "content": "second"}')])
        threading.Thread(target=self.config._store.apply, args=(2, changes)).start()
        until(entered.is_set)
        for stream in self.node.open_streams.copy():
            stream.shutdown(socket.SHUT_RDWR)
        until(has_reconnected)
        headers = self.node.stream_headers[1]
        self.assertEqual((headers["Last-Event-ID"], headers.get("X-Config-Applied")), ("2", "1"))

    def test_a_process_that_cannot_start_threads_logs_the_fix_once(self) -> None:
        clock = SimulatedClock()
        with patch("threading.Thread.start", side_effect=RuntimeError), self.assertLogs("config_guardian") as logs:
            Job("test", clock, lambda: None).schedule()
            clock.advance(10)
        self.assertEqual(["limit on threads" in line for line in logs.output], [True])

    def test_a_process_that_outlives_its_lifespan_connects_again(self) -> None:
        self.config._lifecycle.suspend()
        self.config.record("late work", True)
        self.assertIs(self.config._lifecycle.signals.clock, self.clock)
        self.clock.advance(5)
        self.config.get("banner")
        until(lambda: len(self.node.stream_headers) == 2)


class CacheTest(ProcessCase):
    def test_a_change_that_a_start_from_the_cache_missed_is_saved_before_a_listener_can_end_the_process(self) -> None:
        self.finish(self.start("connect(cache_file='cache.json')"))
        self.node.fails_reads = True
        process = self.start("""
            connect(cache_file="cache.json", wait=0.1).bind("banner", str).on_change(lambda *_: os._exit(7))
            print(flush=True)
            sys.stdin.read()
        """)
        self.wait_for_line(process)
        until(lambda: len(self.node.stream_headers) == 2)
        self.node.publish("second")
        process.wait(TIMEOUT)
        self.finish(process, 7)
        self.assertIn("second", (self.directory / "cache.json").read_text())


class LeakTest(ProcessCase):
    def test_a_thousand_reconnects_leak_no_thread_socket_or_timer(self) -> None:
        class ImpatientClock(SimulatedClock):
            def uniform(self, low: float, high: float) -> float:
                return 0

        def has_at_most(extra: int) -> bool:
            return threading.active_count() <= threads + extra and len(os.listdir("/dev/fd")) <= files + extra

        threads, files = threading.active_count(), len(os.listdir("/dev/fd"))
        self.node.ends_streams = True
        clock = ImpatientClock()
        with clock.installed():
            config = connect(app="shop", urls=self.node.url, api_key="cfg_test")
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
