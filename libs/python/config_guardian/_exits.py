"""Tells a shutdown, which sends a goodbye, from a crash, which counts against a change. It never touches signals."""

import atexit
import signal
import sys
import time
import traceback
from collections.abc import Callable

from ._pending_restarts import STARTUP_TIME
from ._workers import find_gunicorn_process

_hooks: dict[tuple[int, object], Callable[[], None]] = {}


def is_crash(error: BaseException | None) -> bool:
    if isinstance(error, SystemExit):
        return error.code not in (None, 0, 128 + signal.SIGINT, 128 + signal.SIGTERM)
    return error is not None and not isinstance(error, KeyboardInterrupt)


def call_at_exit(action: Callable[[bool], object], pid: int) -> None:
    """Passes whether the process has crashed. Registers once, and again if `_bootstrap` has cleared the hooks."""
    started_at = time.monotonic()
    stacks = [frame for top in sys._current_frames().values() for frame, _ in traceback.walk_stack(top)]
    frames = {(frame.f_globals.get("__name__"), frame.f_code.co_name): frame for frame in stacks}
    importing = {name for name, function in frames if function == "<module>" and name in sys.modules}
    # Newer Pythons run a child's exit hooks after handling its exception. Only this frame then has the exit code.
    bootstrap = frames.get(("multiprocessing.process", "_bootstrap"))

    def has_failed_to_load() -> bool:
        """Servers catch this error. Python forgets a module whose import has raised, though."""
        has_import_failed = not importing <= sys.modules.keys() and time.monotonic() < started_at + STARTUP_TIME
        return has_import_failed or not getattr(find_gunicorn_process(), "booted", True)

    def on_exit() -> None:
        is_interactive = hasattr(sys, "ps1")
        uncaught = None if is_interactive else getattr(sys, "last_value", None)
        child_exit = SystemExit(bootstrap.f_locals.get("exitcode")) if bootstrap else None
        action(any(map(is_crash, (uncaught, sys.exc_info()[1], child_exit))) or has_failed_to_load())

    if _hooks.setdefault((pid, bootstrap), on_exit) is not on_exit:
        return
    atexit.register(on_exit)
    # The children of multiprocessing and Celery end with `os._exit`, which skips `atexit`.
    if util := sys.modules.get("multiprocessing.util"):
        util.Finalize(None, on_exit, exitpriority=0)
    if celery_signals := sys.modules.get("celery.signals"):
        # Celery has other codes for a recycled or terminated worker.
        celery_signals.worker_process_shutdown.connect(lambda exitcode=None, **_: action(exitcode == 1), weak=False)
