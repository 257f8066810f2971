"""The SDK's exception and logger, and the meaning of the service's exceptions."""

import logging
import signal
from typing import Literal

log = logging.getLogger("config_guardian")

ErrorCode = Literal["invalid-option", "no-values", "no-config", "unavailable", "invalid-value"]


class ConfigError(Exception):
    """Any error of this library. Its `code` is one of these:

    - `invalid-option`: an option is invalid, or the API key does not permit all `keys`.
    - `no-values`: no node responded in time, and no cache file, fallback or defaults could be used.
    - `no-config`: the config does not exist or the API key does not permit it, and it has no default.
    - `unavailable`: no node can decrypt the config's secrets, and there is no earlier value or default.
    - `invalid-value`: the function passed to `bind` rejected the current value.
    """

    def __init__(self, code: ErrorCode, message: str) -> None:
        # Pickle, and thus Celery, rebuilds an exception from these arguments.
        super().__init__(code, message)
        self.code = code

    def __str__(self) -> str:
        return str(self.args[1])


def is_crash(error: BaseException | None) -> bool:
    if isinstance(error, SystemExit):
        return error.code not in (None, 0, 128 + signal.SIGINT, 128 + signal.SIGTERM)
    return error is not None and not isinstance(error, KeyboardInterrupt)


def describe(error: BaseException) -> str:
    """Describes a failure of the service's code. Pydantic quotes its input, so only locations and types are kept."""
    cause: BaseException | None = error
    seen = set()
    try:
        while cause is not None and id(cause) not in seen:
            seen.add(id(cause))
            if type(cause).__module__.startswith("pydantic") and hasattr(cause, "errors"):
                return "; ".join(f"/{'/'.join(map(str, item['loc']))}: {item['type']}" for item in cause.errors())
            cause = cause.__cause__ or cause.__context__
        return f"{type(error).__name__}: {error}"
    except Exception:
        return type(error).__name__
