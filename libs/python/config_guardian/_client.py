"""The public API."""

import inspect
import json
import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from . import _settings as options
from ._clock import Clock
from ._errors import log
from ._fallback import FallbackFile
from ._flags import Flags
from ._integrations import CeleryTasks, track_calls
from ._lifecycle import Lifecycle
from ._middleware import AsgiApp, AsgiMiddleware, WsgiApp, wrap_wsgi
from ._overrides import Overrides
from ._proxies import find_proxy
from ._session import Session
from ._settings import FilePath, invalid_option
from ._store import Slot, Source, Store
from ._wire import Config
from ._workers import find_pool, is_child, is_server_worker

MAX_WAIT = 600


@dataclass(frozen=True)
class Status:
    source: Source
    """`live` for values from a node, `cache` for the cache or fallback file, or `defaults`."""
    index: int
    """The log index up to which the values are complete."""
    age: float
    """The maximum age of the values in seconds, or infinity if it is unknown. Nodes confirm them every 10 s."""
    unavailable: tuple[str, ...]
    """The configs that no node can decrypt. They keep their last values."""


class Binding[T]:
    """A config that is parsed once for each change. Create it with `Client.bind`."""

    def __init__(self, slot: Slot, store: Store, lifecycle: Lifecycle) -> None:
        self._slot = slot
        self._store = store
        self._lifecycle = lifecycle

    def __bool__(self) -> bool:
        """Without this, `if flag:` would be true for a flag that is off."""
        raise TypeError(f"The binding of {self._slot.key} has no truth value. Call its get(), or compare it with None.")

    def get(self) -> T:
        """Returns the last value that could be parsed. All callers share it, so do not change it."""
        if self._lifecycle.may_need_session:
            self._lifecycle.ensure_running()
        view = self._store.view
        if self._slot.key not in view.noted_keys:
            self._store.note_read(view, self._slot.key, self._slot)
        value: T = view.bound[self._slot].value
        return value

    def on_change(self, listener: Callable[[T, T], object]) -> Callable[[], None]:
        """Calls `listener(old, new)` after each change, and returns a function that removes the listener.

        Listeners run on a background thread, once all configs of a changeset are updated. Later changes wait for them.
        An exception rejects a candidate.
        """
        _require_plain_function("on_change", listener)
        self._lifecycle.ensure_running()
        token = object()
        self._slot.listeners[token] = listener

        def remove() -> None:
            self._slot.listeners.pop(token, None)

        return remove


class Client:
    """A project's configs, kept up to date. It is safe to use from any thread, and after a fork."""

    def __init__(self, store: Store, session: Session | None) -> None:
        """Use `connect` in services and `from_values` in tests instead."""
        self._store = store
        self._lifecycle = Lifecycle(store, session)
        self._flags = Flags(store)

    @property
    def status(self) -> Status:
        """The source and age of the values."""
        self._lifecycle.ensure_running()
        published = self._store.published
        age = max(0, self._lifecycle.signals.clock.now() - published.confirmed_at)
        return Status(published.source, published.index, age, published.unavailable)

    def get(self, key: str) -> Any:
        """Returns a new copy of a config's content or default. Raises a ConfigError if it has neither."""
        if self._lifecycle.may_need_session:
            self._lifecycle.ensure_running()
        view = self._store.view
        if key not in view.noted_keys:
            self._store.note_read(view, key, None)
        return json.loads(self._store.require_text(view, key))

    def is_enabled(self, path: str, id: str | int | None = None) -> bool:
        """Returns whether a flag, such as `flags/new-checkout`, is on for a user or customer.

        Without an ID, only a flag at 100% is on. A missing or malformed flag is off, and is logged once. It counts as a
        read of the config.
        """
        if self._lifecycle.may_need_session:
            self._lifecycle.ensure_running()
        return self._flags.is_enabled(path, "" if id is None else str(id))

    def bind[T](self, key: str, parse: Callable[[Any], T]) -> Binding[T]:
        """Parses a config now and after each change. Call it once, at startup: a binding lasts as long as the client.

        If `parse` raises, a candidate is rejected, and a published value leaves the last good one in place. Raises a
        ConfigError if there is no good value to start with.
        """
        _require_plain_function("bind", parse)
        self._lifecycle.ensure_running()
        slot = Slot(key, parse)
        self._store.bind(slot)
        return Binding(slot, self._store, self._lifecycle)

    def wsgi(self, app: WsgiApp) -> WsgiApp:
        """Wraps a WSGI app, so that its errors, latency and hangs count against a change."""
        self._lifecycle.expect_responses()
        return wrap_wsgi(app, self._lifecycle)

    def asgi(self, app: AsgiApp) -> AsgiApp:
        """Wraps an ASGI app, so that its errors, latency and hangs count against a change.

        If it is passed to `add_middleware` of FastAPI or Starlette, it moves in front of all other middleware.
        """
        self._lifecycle.expect_responses()
        return AsgiMiddleware(app, self._lifecycle, factory=self.asgi)

    def track[T](self, session: T) -> T:
        """Counts the calls of a `requests.Session`, `httpx.Client` or `httpx.AsyncClient`, and returns it."""
        track_calls(session, self._lifecycle)
        return session

    def track_celery(self) -> None:
        """Counts this process's Celery tasks as the outcome `tasks`. Retries are failures."""
        CeleryTasks(self._lifecycle).subscribe()

    def record(self, name: str, ok: bool) -> None:
        """Counts the result of other work, under at most 10 names. Record successes too. It never raises."""
        self._lifecycle.ensure_running(counts_work=True)
        self._lifecycle.signals.counts.add_outcome(name, ok)

    def close(self) -> None:
        """Reports a clean shutdown and disconnects, within two seconds. The published values stay readable.

        This happens by itself at exit. Do not call it in a `finally` block, where it would hide a crash from a rollout.
        """
        self._lifecycle.close()


class SettableClient(Client):
    """Configs whose values a test can set."""

    def track[T](self, session: T) -> T:
        """Returns the session unchanged."""
        return session

    def track_celery(self) -> None:
        """Does nothing."""

    def set(self, key: str, value: object) -> None:
        """Changes one config. Listeners are called before this returns."""
        self.update({key: value})

    def update(self, values: Mapping[str, object]) -> None:
        """Changes several configs atomically."""
        texts = options.serialize_values("values", values)
        with self._store.updating():
            index = self._store.published.index + 1
            self._store.apply(index, {key: Config(index, text) for key, text in texts.items()})


def from_values(values: Mapping[str, object]) -> SettableClient:
    """Creates a client for tests, without a node or threads. Its values never become stale."""
    store = Store({})
    store.confirm(float("inf"))
    client = SettableClient(store, None)
    client.update(values)
    return client


def connect(
    *,
    app: str | None = None,
    urls: str | Sequence[str] | None = None,
    api_key: str | Callable[[], str] | None = None,
    instance: str | None = None,
    group: str | None = None,
    keys: Sequence[str] | None = None,
    cache_file: FilePath | None = None,
    fallback: FilePath | None = None,
    defaults: Mapping[str, object] | None = None,
    wait: float = 5,
    overrides: FilePath | None = None,
    ca: FilePath | None = None,
    cert: FilePath | None = None,
    cert_key: FilePath | None = None,
    proxy: str | None = None,
    rollouts: bool = True,
) -> Client:
    """Loads a project's configs, and keeps them up to date in the background.

    Args:
        app: The name of the service (`CG_APP`).
        urls: The nodes, or a load balancer (`CG_URL`, separated by commas).
        api_key: The key, or a function that rereads it after a rejection (`CG_API_KEY` or `CG_API_KEY_FILE`).
        instance: The name that the workers of this instance share (`CG_INSTANCE`, or else the host name).
        group: A zone or build, which rollouts judge separately (`CG_GROUP`).
        keys: The configs to load, at most 200. The default is the whole project.
        cache_file: A file for the values, so that the service can start while no node responds.
        fallback: A file with a saved response of `GET /v1/read` (`CG_FALLBACK`), or "" for none. The service starts
            from it if no node responds and there are no cached values.
        defaults: Values for missing configs, and for starting without a node, a cache file or a fallback.
        wait: The seconds to wait for a node, before using the cache file, the fallback or the defaults.
        overrides: A file of local overrides (`CG_OVERRIDES`), or "" for none. It turns off `rollouts`.
        ca: A PEM file with the CAs to trust (`CG_CA`). TLS files are reread for each connection.
        cert: A PEM file with a client certificate (`CG_CERT`).
        cert_key: A PEM file with its private key (`CG_CERT_KEY`).
        proxy: An HTTP proxy for all nodes, or "" for none (`HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`).
        rollouts: If false, this instance gets no candidates and reports no counts.

    Raises:
        ConfigError: An option is invalid, or there are no values to start with.
    """
    if not isinstance(wait, int | float) or not 0 < wait <= MAX_WAIT:
        raise invalid_option("wait", f"more than 0 and at most {MAX_WAIT} seconds, got {wait!r}")
    if not isinstance(rollouts, bool):
        raise invalid_option("rollouts", f"True or False, got {rollouts!r}")
    overrides_file = options.resolve_path(overrides, "CG_OVERRIDES")
    patches = Overrides(overrides_file) if overrides_file else None
    fallback_file = options.resolve_path(fallback, "CG_FALLBACK")
    settings = options.Settings(
        nodes=[options.Node(url, find_proxy(url, proxy)) for url in options.parse_urls(urls)],
        api_key=options.ApiKey(api_key),
        app=options.parse_name("app", app),
        instance=options.parse_name("instance", instance, options.default_instance()),
        group=options.parse_name("group", group) if group is not None or options.variable("CG_GROUP") else None,
        keys=None if keys is None else options.parse_keys(keys),
        cache_file=options.absolute_path(cache_file) if cache_file else None,
        fallback=FallbackFile(fallback_file) if fallback_file else None,
        ca=options.resolve_path(ca, "CG_CA"),
        cert=options.resolve_path(cert, "CG_CERT"),
        cert_key=options.resolve_path(cert_key, "CG_CERT_KEY"),
        rollouts=rollouts and patches is None,
    )
    store = Store(options.serialize_values("defaults", defaults or {}))
    if settings.keys and (unlisted := [key for key in store.defaults if key not in settings.keys]):
        log.warning("These configs will keep their defaults, because they are not in keys: %s", ", ".join(unlisted))
    _check_uwsgi()
    clock = Clock()
    deadline = clock.now() + wait
    session = Session(settings, store, clock, find_pool(clock), takes_part=is_server_worker() or not is_child())
    is_confirmed = session.load(deadline)
    if patches:
        patches.check(store.view.texts)
        with store.updating():
            store.overrides = patches
            store.refresh()
    session.start()
    client = Client(store, session)
    if is_confirmed:
        session.wait_for_candidates(deadline)
    return client


def _check_uwsgi() -> None:
    uwsgi = sys.modules.get("uwsgi")
    if uwsgi and not getattr(uwsgi, "has_threads", False):
        log.error("uWSGI runs without threads, so configs are not updated. Start it with --enable-threads.")
    if uwsgi and uwsgi.worker_id() == 0:
        log.error("uWSGI loads the app before it forks, so its workers can hang. Start it with --lazy-apps.")


def _require_plain_function(method: str, function: object) -> None:
    if not callable(function) or inspect.iscoroutinefunction(function):
        raise invalid_option(method, "a function that is not async, because it runs on a background thread")
