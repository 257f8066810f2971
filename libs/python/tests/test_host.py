"""The SDK is a guest: a process behaves the same with and without it."""

import signal

from .process_case import ProcessCase

# It prints what has changed in the process while `use` ran.
COMPARISON = """
import asyncio, builtins, http.client, logging, random, socket, ssl, subprocess, threading, warnings
import fastapi, httpx, requests

def describe_process():
    modules = (asyncio, builtins, http.client, httpx, logging, os, requests, signal, socket, ssl, subprocess, sys,
               threading, time, warnings)
    classes = [value for module in (*modules, fastapi) for value in vars(module).values() if isinstance(value, type)]
    state = {f"{owner!r}.{name}": id(value) for owner in (*modules, *classes) for name, value in vars(owner).items()}
    return state | {
        "handlers": {number: signal.getsignal(number) for number in signal.valid_signals()},
        "mask": signal.pthread_sigmask(signal.SIG_BLOCK, []),
        "wakeup": signal.set_wakeup_fd(-1),
        "environment": dict(os.environ),
        "logging": (logging.root.level, list(logging.root.handlers)),
        "random": random.getstate(),
        "timeout": socket.getdefaulttimeout(),
        "warnings": list(warnings.filters),
        "start method": multiprocessing.get_start_method(allow_none=True),
        "threads that delay the exit": [thread for thread in threading.enumerate() if not thread.daemon],
    }

before = describe_process()
"""

USE_EVERYTHING = """
config = connect(cache_file="cache.json")
banner = config.bind("banner", str)
banner.on_change(print)
banner.get()
config.wsgi(lambda *_: [])({}, None)
fastapi.FastAPI().add_middleware(config.asgi)
config.track(requests.Session())
config.record("jobs", True)
"""


class HostTest(ProcessCase):
    def test_handlers_masks_and_globals_stay_as_they_were(self) -> None:
        check = "after = describe_process(); print([name for name in before if before[name] != after.get(name)])"
        self.assertEqual(self.finish(self.start(COMPARISON + USE_EVERYTHING + check)), "[]\n")

    def test_a_listener_has_the_signal_mask_of_the_service_for_the_programs_that_it_starts(self) -> None:
        process = self.start("""
            def read_mask(): return signal.pthread_sigmask(signal.SIG_BLOCK, [])
            masks = []
            connect().bind("banner", str).on_change(lambda *_: masks.append(read_mask()))
            print(flush=True)
            until(lambda: masks)
            assert masks == [read_mask()]
        """)
        self.wait_for_line(process)
        self.node.publish("second")
        self.finish(process)

    def test_exit_codes_are_the_same(self) -> None:
        endings = {
            "pass": 0,
            "sys.exit(3)": 3,
            "1 / 0": 1,
            "signal.raise_signal(signal.SIGINT)": -signal.SIGINT,
            "signal.raise_signal(signal.SIGTERM)": -signal.SIGTERM,
        }
        for ending, code in endings.items():
            for start in ("pass", "connect()"):
                with self.subTest(start=start, ending=ending):
                    # A shell ignores SIGINT for background jobs, and Python then installs no handler.
                    script = f"signal.signal(signal.SIGINT, signal.default_int_handler); {start}; {ending}"
                    self.finish(self.start(script), code)

    def test_terminate_ends_a_child_even_right_after_its_start(self) -> None:
        script = """
            connect()
            for _ in range(20):
                child = Process(target=time.sleep, args=(600,))
                child.start()
                child.terminate()
                child.join()
                assert child.exitcode == -signal.SIGTERM
        """
        self.finish(self.start(script))
