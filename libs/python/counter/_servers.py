"""Patches each supported server when it is imported, so that it wraps its app in the counter.

Every Python process of the service loads this module, so it imports almost nothing. The counter is imported only when
a server has loaded its app. That is after the server's fork, and after gevent has patched the standard library.

`_ServerFinder` intercepts the import of each module in `_patches`, and `_PatchingLoader` applies the patch once that
module has run. If a patch fails, the service runs without a counter.
"""

from __future__ import annotations

import os
import sys

# This stands in for `typing.TYPE_CHECKING`, so that `typing` is not imported.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Sequence
    from importlib.machinery import ModuleSpec
    from types import ModuleType
    from typing import Any, Literal

# The service may change its variables later.
SOCKET_PATH = os.environ.get("CG_COUNTER_SOCKET", "")
TOKEN = os.environ.get("CG_COUNTER_TOKEN", "")
PROBE_PATHS = os.environ.get("CG_COUNTER_PROBE_PATHS", "").split()

# Other workers, such as uvicorn's and aiohttp's, keep an app of another kind in the attribute `wsgi`.
GUNICORN_WSGI_WORKERS = {"gunicorn.workers.sync", "gunicorn.workers.gthread", "gunicorn.workers.base_async"}


def _wrap_app(owner: Any, attribute: str, interface: Literal["wsgi", "asgi"]) -> None:
    """Replaces the app in an attribute of `owner` with one that counts its requests."""
    try:
        from ._counter import wrap_app

        setattr(owner, attribute, wrap_app(getattr(owner, attribute), interface, SOCKET_PATH, TOKEN, PROBE_PATHS))
    except Exception:
        # The service runs without a counter, and the agent warns about it.
        pass


def _call_after(server_class: type, method: str, action: Callable[[Any], None]) -> None:
    from functools import wraps

    original = getattr(server_class, method)

    @wraps(original)
    def patched(self: Any, *args: Any, **kwargs: Any) -> Any:
        result = original(self, *args, **kwargs)
        action(self)
        return result

    setattr(server_class, method, patched)


def _wrap_after(
    class_name: str, method: str, attribute: str, interface: Literal["wsgi", "asgi"]
) -> Callable[[Any], None]:
    """Returns the patch for a server whose `class_name.method` stores the app in `self.attribute`."""
    return lambda module: _call_after(
        getattr(module, class_name), method, lambda server: _wrap_app(server, attribute, interface)
    )


def _patch_gunicorn(module: Any) -> None:
    def wrap_if_wsgi(worker: Any) -> None:
        if any(base.__module__ in GUNICORN_WSGI_WORKERS for base in type(worker).__mro__):
            _wrap_app(worker, "wsgi", "wsgi")

    _call_after(module.Worker, "load_wsgi", wrap_if_wsgi)


def _patch_uvicorn(module: Any) -> None:
    startup, shutdown = module.Server.startup, module.Server.shutdown

    async def wrap_and_start(self: Any, *args: Any, **kwargs: Any) -> None:
        _wrap_app(self.config, "loaded_app", "asgi")
        await startup(self, *args, **kwargs)

    async def shut_down_and_send(self: Any, *args: Any, **kwargs: Any) -> None:
        """Uvicorn ends by raising SIGTERM again, which skips `atexit`."""
        try:
            await shutdown(self, *args, **kwargs)
        finally:
            if counter := sys.modules.get(f"{__package__}._counter"):
                counter.send_counts()

    module.Server.startup, module.Server.shutdown = wrap_and_start, shut_down_and_send


# The patches that have yet to be applied, by the name of their module.
_patches: dict[str, Callable[[Any], None]] = {
    "gunicorn.workers.base": _patch_gunicorn,
    "gunicorn.workers.gasgi": _wrap_after("ASGIWorker", "load_wsgi", "asgi", "asgi"),
    "uvicorn.server": _patch_uvicorn,
    "hypercorn.app_wrappers": _wrap_after("ASGIWrapper", "__init__", "app", "asgi"),
    "daphne.server": _wrap_after("Server", "__init__", "application", "asgi"),
    "waitress.server": _wrap_after("BaseWSGIServer", "__init__", "application", "wsgi"),
    "django.core.servers.basehttp": _wrap_after("WSGIServer", "set_app", "application", "wsgi"),
}


class _PatchingLoader:
    def __init__(self, spec: ModuleSpec) -> None:
        self._spec = spec
        self._loader: Any = spec.loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        # The module gets its real loader back, so that no trace of this wrapper remains.
        module.__loader__ = self._spec.loader = self._loader
        self._loader.exec_module(module)
        try:  # noqa: SIM105
            _patches.pop(self._spec.name)(module)
        except Exception:
            # This version of the server is not supported.
            pass


class _ServerFinder:
    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name not in _patches:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            spec = finder.find_spec(name, path, target) if hasattr(finder, "find_spec") else None
            if spec is None:
                continue
            if hasattr(spec.loader, "exec_module"):
                spec.loader = _PatchingLoader(spec)  # type: ignore[assignment]
            return spec
        return None


def watch_imports() -> None:
    sys.meta_path.insert(0, _ServerFinder())
