"""Recognizes worker processes, and finds the supervisor of one that connects after its fork or spawn."""

import os
import signal
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from ._clock import Clock
from ._errors import log
from ._settings import sha256


class Pool(NamedTuple):
    """The workers of one supervisor process. The ID differs after the supervisor restarts."""

    id: str
    started_at: float


def find_pool(clock: Clock) -> Pool | None:
    """Not every parent is a supervisor: the children of a shell or of systemd may be a cron job or a restart loop."""
    if not is_child() and not is_server_worker():
        return None
    supervisor = os.getppid()
    start, age = _read_start(supervisor, clock)
    return Pool(sha256(f"{supervisor} {start}")[:16], clock.now() - max(0, age))


def is_child() -> bool:
    """Recognizes the children of multiprocessing, even while they import the main module, and RQ's work horses."""
    process = _find_current_process()
    return bool(getattr(process, "_parent_pid", None)) or hasattr(process, "_inheriting") or "RQ_JOB_ID" in os.environ


def is_server_worker() -> bool:
    """These workers shut down in a way that the SDK notices. Other children are often terminated."""
    if uwsgi := sys.modules.get("uwsgi"):
        return bool(uwsgi.masterpid() == os.getppid())
    if gunicorn := find_gunicorn_process():
        return os.getppid() == getattr(gunicorn, "ppid", getattr(gunicorn, "pid", None))
    process = _find_current_process()
    runner = getattr(getattr(process, "_target", None), "__module__", None)
    return runner in ("billiard.pool", "uvicorn._subprocess") and process._parent_pid == os.getppid()


def find_gunicorn_process() -> Any:
    """Returns the worker, or else the arbiter, which still owns this handler in a `post_fork` hook."""
    return getattr(signal.getsignal(signal.SIGUSR1), "__self__", None) if "gunicorn.arbiter" in sys.modules else None


def _find_current_process() -> Any:
    module = sys.modules.get("multiprocessing.process")
    return module.current_process() if module else None


def _read_start(pid: int, clock: Clock) -> tuple[str, float]:
    """Returns the start time of a process, in a form that is the same for all readers, and its age."""
    if sys.platform == "linux":
        with suppress(OSError):
            # The start time is field 22 in proc(5). Field 2 is the name, which may contain spaces.
            ticks = int(Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()[19])
            return str(ticks), time.clock_gettime(time.CLOCK_BOOTTIME) - ticks / os.sysconf("SC_CLK_TCK")

    import calendar
    import subprocess

    with suppress(OSError, ValueError, subprocess.SubprocessError):
        command = ["/bin/ps", "-o", "lstart=", "-p", str(pid)]
        start = subprocess.check_output(command, env={"TZ": "UTC"}, text=True, timeout=2).strip()
        return start, clock.wall_time() - calendar.timegm(time.strptime(start))
    log.warning("Cannot read the supervisor's start time, so rollouts ignore the first 30 s of each worker.")
    return "unknown", 0
