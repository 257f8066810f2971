"""Drives the Python SDK for the conformance suite. See ../README.md."""

import json
import logging
import math
import os
import sys
import threading
from typing import Any

from config_guardian import Binding, Client, ConfigError, connect
from tests.simulated_clock import SimulatedClock

PYTHON_NAMES = {"apiKey": "api_key", "cacheFile": "cache_file", "alsoRead": "also_read"}


def to_arguments(fields: dict[str, Any]) -> dict[str, Any]:
    return {PYTHON_NAMES.get(name, name): value for name, value in fields.items()}


def parse(value: object) -> str:
    if value == "invalid":
        raise ValueError("the value is invalid")
    return json.dumps(value)


class Warnings(logging.Handler):
    def __init__(self) -> None:
        super().__init__(logging.WARNING)
        self.messages: list[str] = []

    def emit(self, record: logging.LogRecord) -> None:
        self.messages.append(self.format(record))


class Driver:
    """Each public method is a command."""

    _client: Client

    def __init__(self) -> None:
        self._clock = SimulatedClock()
        self._warnings = Warnings()
        self._calls: list[dict[str, str]] = []
        self._bindings: dict[str, Binding[str]] = {}
        self._env: dict[str, str] = {}
        logging.getLogger("config_guardian").addHandler(self._warnings)

    def connect(self, options: dict[str, Any], env: dict[str, str] | None = None) -> None:
        self._warnings.messages.clear()
        self._calls.clear()
        self._bindings.clear()
        for name in self._env:
            del os.environ[name]
        self._env = env or {}
        os.environ.update(self._env)
        if "waitMs" in options:
            options["wait"] = options.pop("waitMs") / 1000
        with self._clock.installed():
            self._client = connect(**to_arguments(options))

    def close(self) -> None:
        if hasattr(self, "_client"):
            self._client.close()

    def advance(self, ms: int) -> None:
        self._clock.advance(ms / 1000)

    def get(self, key: str) -> str:
        return json.dumps(self._client.get(key))

    def flag(self, key: str, user: str | None = None) -> bool:
        return self._client.is_enabled(key, user)

    def status(self) -> dict[str, object]:
        status = self._client.status
        age_ms = None if math.isinf(status.age) else round(status.age * 1000)
        return {"source": status.source, "index": status.index, "ageMs": age_ms, "unavailable": status.unavailable}

    def bind(self, key: str) -> None:
        self._bindings[key] = self._client.bind(key, parse)

    def bound(self, key: str) -> str:
        return self._bindings[key].get()

    def listen(self, key: str, also_read: str | None = None) -> None:
        def listener(before: str, after: str) -> None:
            other = {"alsoRead": self.get(also_read)} if also_read else {}
            self._calls.append({"key": key, "before": before, "after": after, **other})
            if after == '"harmful"':
                raise ValueError("the value is harmful")

        if key not in self._bindings:
            self.bind(key)
        self._bindings[key].on_change(listener)

    def calls(self) -> list[dict[str, str]]:
        return self._calls

    def record(self, name: str, ok: bool, count: int) -> None:
        for _ in range(count):
            self._client.record(name, ok)

    def warnings(self) -> list[str]:
        return self._warnings.messages


def main() -> None:
    driver = Driver()
    output_lock = threading.Lock()

    def run(fields: dict[str, Any]) -> None:
        response = {"id": fields.pop("id")}
        try:
            command = getattr(driver, fields.pop("command"))
            response["result"] = command(**to_arguments(fields))
        except ConfigError as error:
            response |= {"error": "failed" if error.code == "invalid-value" else error.code, "message": str(error)}
        except Exception as error:
            response |= {"error": "failed", "message": repr(error)}
        with output_lock:
            print(json.dumps(response), flush=True)

    for fields in map(json.loads, sys.stdin.buffer):
        if fields["command"] in ("connect", "close"):
            threading.Thread(target=run, args=(fields,), daemon=True).start()
        else:
            run(fields)
    # The SDK's exit hook could wait for a clock that no longer moves.
    os._exit(0)


if __name__ == "__main__":
    main()
