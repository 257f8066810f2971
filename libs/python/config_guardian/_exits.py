"""Decides whether the process is shutting down or crashing, without installing a signal handler.

After a shutdown, the client sends the nodes a last report, the goodbye. After a crash it sends none, so that the
instance is listed as lost, which counts against a recent change.
"""

import atexit
import sys
import time
import traceback
from collections.abc import Callable
from types import FrameType

from ._errors import is_crash
from ._pending_restarts import STARTUP_TIME
from ._workers import find_gunicorn_process

# The registered hooks, by process ID and multiprocessing's `_bootstrap` frame, if there is one.
_hooks: dict[tuple[int, object], Callable[[], None]] = {}


def call_at_exit(action: Callable[[bool], object], pid: int) -> None:
    """Calls `action` at exit, with whether the process has crashed.

    It registers once per process, and again inside a multiprocessing child, whose `_bootstrap` clears earlier hooks.
    """
    started_at = time.monotonic()
    frames = _find_running_frames()
    importing = {module for module, function in frames if function == "<module>" and module in sys.modules}
    # Python runs a child's exit hooks after handling its exception. Only this frame then has the exit code.
    bootstrap = frames.get(("multiprocessing.process", "_bootstrap"))

    def has_failed_to_load() -> bool:
        """Servers catch an error in the app's import. It still shows, because Python then forgets the module."""
        is_starting = time.monotonic() < started_at + STARTUP_TIME
        has_lost_module = not importing <= sys.modules.keys()
        has_gunicorn_worker_booted = getattr(find_gunicorn_process(), "booted", True)
        return (is_starting and has_lost_module) or not has_gunicorn_worker_booted

    def on_exit() -> None:
        is_interactive = hasattr(sys, "ps1")
        uncaught = None if is_interactive else getattr(sys, "last_exc", None)
        child_exit = SystemExit(bootstrap.f_locals.get("exitcode")) if bootstrap else None
        being_handled = sys.exc_info()[1]
        has_crashed = is_crash(uncaught) or is_crash(being_handled) or is_crash(child_exit)
        action(has_crashed or has_failed_to_load())

    is_registered = _hooks.setdefault((pid, bootstrap), on_exit) is not on_exit
    if is_registered:
        return
    atexit.register(on_exit)
    # The children of multiprocessing and Celery end with `os._exit`, which skips `atexit`.
    if util := sys.modules.get("multiprocessing.util"):
        util.Finalize(None, on_exit, exitpriority=0)
    if celery_signals := sys.modules.get("celery.signals"):
        # Celery has other codes for a recycled or terminated worker.
        celery_signals.worker_process_shutdown.connect(lambda exitcode=None, **_: action(exitcode == 1), weak=False)


def _find_running_frames() -> dict[tuple[object, str], FrameType]:
    """Returns the stack frames of all threads, by the names of their module and function."""
    frames: dict[tuple[object, str], FrameType] = {}
    for top_frame in sys._current_frames().values():
        for frame, _line in traceback.walk_stack(top_frame):
            frames[frame.f_globals.get("__name__"), frame.f_code.co_name] = frame
    return frames
