"""Decides when a process needs a new session, and ends it when the process exits.

A session is the threads and sockets of one client, which do not survive a fork. The service's threads call these
methods. A session that takes part in rollouts reports to the nodes, and ends with a goodbye unless the process crashed.
"""

import os
import sys
from typing import Literal

from ._clock import Clock
from ._errors import log
from ._exits import call_at_exit
from ._session import Session
from ._signals import Signals
from ._store import Store
from ._workers import is_server_worker

# A process that still uses its client this long after an ASGI lifespan is not about to exit.
RESUME_DELAY = 5

# While `forked`, the session still belongs to the parent. While `suspended`, an ASGI lifespan has ended it.
State = Literal["running", "forked", "suspended", "closed"]

# The lifecycles that are not closed yet. The hooks for a fork and for the exit notify them.
_open: set[Lifecycle] = set()


class Lifecycle:
    def __init__(self, store: Store, session: Session | None) -> None:
        self.signals = session.signals if session else Signals(Clock())
        self._expects_responses = False
        self.has_crashed = False
        self._store = store
        self._session = session
        self._pid = os.getpid()
        # The token of the thread that is starting a session, by process ID.
        self._claims: dict[int, object] = {}
        self._resume_at = 0.0
        self._enter("running" if session else "closed")
        if session:
            _open.add(self)
            call_at_exit(_close_all, self._pid)

    def expect_responses(self) -> None:
        """Also applies to the sessions that follow a fork."""
        self._expects_responses = True
        self.signals.counts.expect_responses()

    def ensure_running(self, counts_work: bool = False) -> None:
        """Starts a session on the first use in a new process. A child takes part in rollouts once it counts work.

        `counts_work` says that the caller is about to count a request or a task, and does not only read a config.
        A fork hook would be too early: gevent has not patched threads yet, and many children never read a config.
        """
        if not self._needs_session(counts_work):
            return
        # `setdefault` is atomic and elects one thread. A lock could have been inherited in its locked state.
        pid, claim = os.getpid(), object()
        if self._claims.setdefault(pid, claim) is not claim:
            return
        try:
            if self._session and self._needs_session(counts_work):
                self._replace_session(self._session, counts_work)
        except Exception:
            log.exception("Cannot start watching in process %d, so its configs are no longer updated.", pid)
        finally:
            del self._claims[pid]

    def suspend(self) -> None:
        """Ends the session at the end of an ASGI lifespan, because the process will probably exit.

        A test client runs many lifespans in one process, so a later use starts a new session.
        """
        if self._state == "running":
            self._end_session()
            self._resume_at = self.signals.clock.now() + RESUME_DELAY
            self._enter("suspended")

    def resume(self) -> None:
        self._resume_at = 0.0
        self.ensure_running(counts_work=True)

    def close(self) -> None:
        self._store.calls_listeners = False
        self._end_session()
        self._enter("closed")
        _open.discard(self)

    def note_fork(self) -> None:
        self._enter("forked")
        # While one thread starts the session, the others must not wait for locks that the parent held.
        self.signals = Signals(Clock())
        self._store.on_candidate_read = lambda: None
        # While a child keeps the parent's sockets open, the node would not notice the death of the parent.
        if self._session:
            self._session.transport.close_inherited_sockets()

    def _enter(self, state: State) -> None:
        self._state = state
        # Reads call `ensure_running` only if this is set, because asking for the PID is a system call. Under uWSGI it
        # is always set, because uWSGI forks without telling Python.
        self.may_need_session = state in ("forked", "suspended") or "uwsgi" in sys.modules

    def _needs_session(self, counts_work: bool) -> bool:
        if self._session is None or self._state == "closed":
            return False
        if self._state == "forked" or self._pid != os.getpid():
            return True
        if self._state == "suspended":
            return self.signals.clock.now() >= self._resume_at
        return counts_work and not self._session.takes_part

    def _replace_session(self, previous: Session, counts_work: bool) -> None:
        self._end_session()
        is_forked = self._pid != os.getpid()
        if is_forked:
            self.note_fork()
            self._store.renew_locks()
        takes_part = counts_work or not is_forked or is_server_worker()
        self._session = previous.create_successor(is_forked, takes_part)
        self.signals = self._session.signals
        if self._expects_responses:
            self.signals.counts.expect_responses()
        self.has_crashed = False
        self._pid = os.getpid()
        self._enter("running")
        call_at_exit(_close_all, self._pid)
        self._session.resume(previous)

    def _end_session(self) -> None:
        if self._session and self._pid == os.getpid():
            self._session.close(says_goodbye=not self.has_crashed)


def _close_all(has_crashed: bool) -> None:
    for lifecycle in _open.copy():
        lifecycle.has_crashed |= has_crashed
        lifecycle.close()


def _note_fork() -> None:
    for lifecycle in _open:
        lifecycle.note_fork()


if sys.platform != "win32":
    os.register_at_fork(after_in_child=_note_fork)
