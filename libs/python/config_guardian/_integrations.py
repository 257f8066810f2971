"""Counts outgoing HTTP calls and Celery tasks as good or failed work, by which the cluster judges a change.

It imports neither requests nor httpx, and Celery only on demand. Everything runs on the thread that does the work.
"""

import importlib
import inspect
import mmap
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from enum import IntEnum
from typing import Any

from ._lifecycle import Lifecycle
from ._settings import invalid_option
from ._signals import Work
from ._stalls import STALL_TIME

# asyncio implements timeouts as cancellations. Only the wait tells one from a hedged or superseded call.
MIN_TIMEOUT = 1
SPEED_TABLE_BYTES = 65_536

# requests calls `send` again for each redirect, and only the outermost call is counted.
_is_sending = ContextVar("config_guardian_is_sending", default=False)


@dataclass
class _Call:
    # None for a canceled call, which is not counted.
    has_failed: bool | None = None

    def note_status(self, status: int) -> None:
        """401 and 403 indicate wrong credentials. Other 4xx responses are often expected."""
        self.has_failed = status >= 500 or status in (401, 403)


def track_calls(session: Any, lifecycle: Lifecycle) -> None:
    if not callable(getattr(session, "send", None)):
        raise invalid_option("track", "a requests.Session, an httpx.Client or an httpx.AsyncClient")
    # This is None unless something has replaced the method on this instance.
    own_send = vars(session).get("send") if hasattr(type(session), "send") else session.send

    def send(*args: object, **kwargs: object) -> Any:
        """Mocks and tracers may patch the class at any time, so its method is looked up for each call."""
        return (own_send or _bind_class_attribute(session, "send"))(*args, **kwargs)

    def send_sync(*args: object, **kwargs: object) -> object:
        with _count_call(lifecycle) as call:
            response = send(*args, **kwargs)
            call.note_status(response.status_code)
            return response

    async def send_async(*args: object, **kwargs: object) -> object:
        with _count_call(lifecycle) as call:
            response = await send(*args, **kwargs)
            call.note_status(response.status_code)
            return response

    session.send = send_async if inspect.iscoroutinefunction(session.send) else send_sync


def _bind_class_attribute(instance: object, name: str) -> Any:
    """Returns the attribute as if the instance did not shadow it. A mock, unlike a function, is not bound."""
    owner = type(instance)
    attribute = next(vars(base)[name] for base in owner.__mro__ if name in vars(base))
    return attribute.__get__(instance, owner) if hasattr(type(attribute), "__get__") else attribute


@contextmanager
def _count_call(lifecycle: Lifecycle) -> Iterator[_Call]:
    lifecycle.ensure_running()
    signals = lifecycle.signals
    started_at = signals.clock.now()
    call = _Call()
    token = _is_sending.set(True)
    try:
        yield call
    except BaseException as error:
        has_timed_out = signals.clock.now() - started_at >= MIN_TIMEOUT or "Timeout" in type(error).__name__
        # A response hook may call `raise_for_status`. The error for a redirect loop has a response too.
        status = getattr(getattr(error, "response", None), "status_code", None)
        if status and status >= 400:
            call.note_status(status)
        elif isinstance(error, Exception) or has_timed_out:
            call.has_failed = True
        raise
    finally:
        _is_sending.reset(token)
        if call.has_failed is not None and not _is_sending.get():
            signals.counts.add_signal("calls", call.has_failed)


class _Speed(IntEnum):
    UNKNOWN = 0
    QUICK = 1
    SLOW = 2


def _speed_position(task_name: str) -> int:
    return hash(task_name) % SPEED_TABLE_BYTES


class CeleryTasks:
    """Counts each task. Many are slow by nature, so only one that has always been quick can count as hung."""

    def __init__(self, lifecycle: Lifecycle) -> None:
        self._lifecycle = lifecycle
        self._running: dict[str, Work] = {}
        # One `_Speed` byte for each hash of a task's name. Forked workers share this memory, so that a new one notices
        # if its very first task hangs.
        self._speeds = mmap.mmap(-1, SPEED_TABLE_BYTES)

    def subscribe(self) -> None:
        signals = importlib.import_module("celery.signals")
        options = {"weak": False, "dispatch_uid": f"config-guardian-{id(self._lifecycle)}"}
        signals.worker_process_init.connect(lambda **_: self._lifecycle.ensure_running(), **options)
        signals.task_prerun.connect(lambda task_id, task, **_: self.begin(task_id, task.name), **options)
        signals.task_postrun.connect(lambda task_id, state, **_: self.end(task_id, state), **options)

    def begin(self, task_id: str, name: str) -> None:
        self._lifecycle.ensure_running(counts_work=True)
        # An eager retry runs inside the first attempt, with the same ID.
        if task_id not in self._running:
            can_stall = self._speeds[_speed_position(name)] == _Speed.QUICK
            self._running[task_id] = self._lifecycle.signals.begin_task(name, can_stall)

    def end(self, task_id: str, state: str | None) -> None:
        work = self._running.pop(task_id, None)
        if work is None:
            return
        signals = self._lifecycle.signals
        signals.end_task(work, ok=state in ("SUCCESS", "IGNORED"))
        if state == "SUCCESS":
            position = _speed_position(work.name)
            speed = _Speed.SLOW if signals.clock.now() - work.started_at >= STALL_TIME else _Speed.QUICK
            # A task that was slow once stays slow.
            self._speeds[position] = max(speed, self._speeds[position])
