"""Gives each process its own session, and ends it when the process exits.

A clean exit sends a goodbye and a crash does not, which is how a rollout tells a redeployment from a failure.
"""

import _thread
import atexit
import math
import os
import signal
import sys
import threading
import traceback
from contextlib import suppress
from types import FrameType

from ._clock import Clock
from ._errors import log
from ._session import CLOSE_TIMEOUT, Session
from ._signals import Signals
from ._store import Store

# A process that still uses its client this long after an ASGI lifespan is not about to exit.
RESUME_DELAY = 5

_open: set["Lifecycle"] = set()
_hooked_pid: int | None = None


class Lifecycle:
    def __init__(self, store: Store, session: Session | None) -> None:
        self.signals = session.signals if session else Signals(Clock())
        self.has_crashed = False
        # Asking for the PID is a system call, so reads do it only after a fork. uWSGI forks without telling Python.
        self.may_need_session = "uwsgi" in sys.modules
        self._store = store
        self._session = session
        self._pid = os.getpid()
        self._claims: dict[int, object] = {}
        self._resume_at: float | None = None
        if session:
            _open.add(self)
            _install_exit_hooks()

    def ensure_running(self) -> None:
        """Starts a session on the first use in a new process.

        A fork hook would be too early: gevent has not patched threads yet, and many children never read a config.
        """
        pid = os.getpid()
        if not self._needs_session(pid):
            return
        # `setdefault` is atomic and elects one thread. A lock could have been inherited in its locked state.
        claim = object()
        if self._claims.setdefault(pid, claim) is not claim:
            return
        try:
            if self._needs_session(pid):
                self._renew(pid)
        except Exception:
            log.exception("Cannot start watching in process %d, so its configs are no longer updated.", pid)
        finally:
            del self._claims[pid]

    def suspend(self) -> None:
        """Ends the session of a process that will probably exit. A test client runs many ASGI lifespans, though."""
        self._end_session()
        self._resume_at = self.signals.clock.now() + RESUME_DELAY
        self.may_need_session = True

    def resume(self) -> None:
        if self._resume_at is not None:
            self._resume_at = -math.inf
        self.ensure_running()

    def close(self) -> None:
        self._store.calls_listeners = False
        self._end_session()
        _open.discard(self)

    def note_fork(self) -> None:
        self.may_need_session = True
        # While one thread starts the session, the others must not wait for locks that the parent held.
        self.signals = Signals(Clock())
        self._store.on_candidate_read = lambda: None
        # Otherwise the node would not notice the death of the parent.
        if self._session:
            self._session.transport.close_inherited_sockets()

    def _needs_session(self, pid: int) -> bool:
        return pid != self._pid or (self._resume_at is not None and self._resume_at <= self.signals.clock.now())

    def _end_session(self) -> None:
        if self._session and self._pid == os.getpid():
            self._session.close(says_goodbye=not self.has_crashed)

    def _renew(self, pid: int) -> None:
        is_forked = pid != self._pid
        if is_forked:
            self.note_fork()
            self._store.renew_locks()
        self._pid = pid
        self._resume_at = None
        self.has_crashed = False
        self.may_need_session = "uwsgi" in sys.modules
        if (previous := self._session) and self in _open:
            self._session = previous.create_successor(is_forked)
            self.signals = self._session.signals
            _install_exit_hooks()
            self._session.resume(previous)


def is_crash(error: BaseException | None) -> bool:
    if isinstance(error, SystemExit):
        return error.code not in (None, 0, 128 + signal.SIGINT, 128 + signal.SIGTERM)
    return error is not None and not isinstance(error, KeyboardInterrupt)


def _close_all(has_crashed: bool = False) -> None:
    for lifecycle in _open.copy():
        lifecycle.has_crashed |= has_crashed
        lifecycle.close()


def _install_exit_hooks() -> None:
    global _hooked_pid
    if _hooked_pid == os.getpid():
        return
    _hooked_pid = os.getpid()
    bootstrap = _find_multiprocessing_frame()
    atexit.register(_on_exit, bootstrap)
    # The children of multiprocessing and Celery end with `os._exit`, which skips `atexit`.
    if util := sys.modules.get("multiprocessing.util"):
        util.Finalize(None, _on_exit, args=(bootstrap,), exitpriority=0)
    if celery_signals := sys.modules.get("celery.signals"):
        celery_signals.worker_process_shutdown.connect(_on_celery_exit)
    if uwsgi := sys.modules.get("uwsgi"):
        if not getattr(uwsgi, "has_threads", False):
            log.error("uWSGI runs without threads, so configs are not updated. Start it with --enable-threads.")
    # The default action does not end PID 1, which would then run on with a closed client.
    elif signal.getsignal(signal.SIGTERM) is signal.SIG_DFL and os.getpid() != 1:
        # Only the main thread may set a handler.
        with suppress(ValueError):
            signal.signal(signal.SIGTERM, _on_sigterm)


def _find_multiprocessing_frame() -> FrameType | None:
    """Newer Pythons run a child's exit hooks after handling its exception. Only this frame then has the exit code."""
    for frame, _ in traceback.walk_stack(sys._getframe()):
        if frame.f_code.co_name == "_bootstrap" and frame.f_globals.get("__name__") == "multiprocessing.process":
            return frame
    return None


def _on_exit(bootstrap: FrameType | None) -> None:
    is_interactive = hasattr(sys, "ps1")
    uncaught = None if is_interactive else getattr(sys, "last_value", None)
    child_exit = SystemExit(bootstrap.f_locals.get("exitcode")) if bootstrap else None
    _close_all(has_crashed=any(map(is_crash, (uncaught, sys.exc_info()[1], child_exit))))


def _on_celery_exit(exitcode: int | None = None, **_: object) -> None:
    # Celery has other codes for a recycled or terminated worker.
    _close_all(has_crashed=exitcode == 1)


def _on_sigterm(number: int, _frame: FrameType | None) -> None:
    # A later handler that chains to this one has its own plan for the exit.
    if signal.getsignal(number) is not _on_sigterm:
        return
    signal.signal(number, signal.SIG_DFL)

    def close_and_die() -> None:
        try:
            _close_all()
        finally:
            os.kill(os.getpid(), number)

    # The interrupted code may hold any lock, including those that `threading` needs to start a thread.
    _thread.start_new_thread(close_and_die, ())
    # Waiting fails if the signal has interrupted gevent's loop. The other thread then runs after this returns.
    with suppress(Exception):
        Clock().wait(threading.Event(), CLOSE_TIMEOUT)
        os.kill(os.getpid(), number)


def _note_fork() -> None:
    for lifecycle in _open:
        lifecycle.note_fork()


if sys.platform != "win32":
    os.register_at_fork(after_in_child=_note_fork)
