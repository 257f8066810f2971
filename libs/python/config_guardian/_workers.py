"""Finds the supervisor of a worker process that connects after its fork or spawn."""

import os
import signal
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from ._clock import Clock
from ._errors import log
from ._settings import sha256


class Pool(NamedTuple):
    """The workers of one supervisor process. The ID differs after the supervisor restarts."""

    id: str
    started_at: float


def find_pool(clock: Clock) -> Pool | None:
    if not _is_worker():
        return None
    supervisor = os.getppid()
    start, age = _read_start(supervisor, clock)
    return Pool(sha256(f"{supervisor} {start}")[:16], clock.now() - max(0, age))


def _is_worker() -> bool:
    """Not every parent is a supervisor: the children of a shell or of systemd may be a cron job or a restart loop."""
    for name in ("multiprocessing.process", "billiard.process"):
        if (module := sys.modules.get(name)) and getattr(module.current_process(), "_parent_pid", None):
            return True
    if uwsgi := sys.modules.get("uwsgi"):
        return bool(uwsgi.masterpid() == os.getppid())
    if "gunicorn.arbiter" in sys.modules:
        # This handler belongs to the worker, or still to the arbiter in a `post_fork` hook.
        owner = getattr(signal.getsignal(signal.SIGUSR1), "__self__", None)
        return os.getppid() in (getattr(owner, "ppid", None), getattr(owner, "pid", None))
    return False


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
