"""Validates the options of `connect`, and fills in those that come from environment variables."""

import hashlib
import os
import re
import socket
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import SplitResult, quote, urlsplit

from ._errors import ConfigError, log
from ._fallback import FallbackFile
from ._wire import to_json

FilePath = str | os.PathLike[str]

MAX_KEYS = 200
MAX_NAME_BYTES = 64
_HOST_SUFFIX = os.urandom(4).hex()


def invalid_option(option: str, expected: str) -> ConfigError:
    return ConfigError("invalid-option", f"{option}: expected {expected}")


def variable(name: str) -> str | None:
    return os.environ.get(name) or None


def sha256(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


class ApiKey:
    """Holds the API key, and reloads it after a rejection, in case it was rotated."""

    def __init__(self, source: str | Callable[[], str] | None) -> None:
        self._source = variable("CG_API_KEY") if source is None else source
        self._file = resolve_path(None, "CG_API_KEY_FILE")
        self._use(self._load())

    def reload(self) -> bool:
        """Returns whether the key has changed."""
        try:
            value = self._load()
        except ConfigError as error:
            log.warning("Cannot reload the API key: %s", error)
            return False
        if value == self.value:
            return False
        self._use(value)
        return True

    def _use(self, value: str) -> None:
        self.value: str = value
        # All keys that read the same configs share this prefix. For an older key, a node reports it later.
        prefix = re.match(r"cfg_([0-9a-f]{12})", value)
        self.project: str = prefix[1] if prefix else sha256(value)

    def _load(self) -> str:
        try:
            value = self._source() if callable(self._source) else self._source
            if value is None and self._file:
                value = self._file.read_text("utf-8-sig")
        except Exception as error:
            raise ConfigError("invalid-option", f"api_key: cannot read it: {error}") from error
        # These errors never quote the value, which may be another secret.
        if not isinstance(value, str) or not value.strip():
            raise invalid_option("api_key", "a project's API key. Pass it, or set CG_API_KEY or CG_API_KEY_FILE")
        value = value.strip()
        if value.startswith("cgt_"):
            raise invalid_option("api_key", "an API key, which starts with cfg_, but got an API token")
        if not re.fullmatch(r"[!-~]+", value):
            raise invalid_option("api_key", "only the API key, without spaces or a prefix such as Bearer")
        return value


@dataclass(frozen=True)
class Node:
    url: SplitResult
    proxy: SplitResult | None

    def __str__(self) -> str:
        origin = f"{self.url.scheme}://{self.url.netloc}"
        return f"{origin} (through the proxy {self.proxy.hostname})" if self.proxy else origin


@dataclass(frozen=True)
class Settings:
    nodes: list[Node]
    api_key: ApiKey
    app: str
    instance: str
    group: str | None
    keys: list[str] | None
    cache_file: Path | None
    fallback: FallbackFile | None
    ca: Path | None
    cert: Path | None
    cert_key: Path | None
    rollouts: bool


def resolve_path(path: FilePath | None, variable_name: str) -> Path | None:
    path = variable(variable_name) if path is None else path
    return absolute_path(path) if path else None


def absolute_path(path: FilePath) -> Path:
    """Paths are resolved at startup, because a daemon may change its working directory later."""
    return Path(os.path.expanduser(path)).absolute()


def split_url(text: str) -> SplitResult | None:
    """Returns None unless the text is an HTTP or HTTPS URL."""
    try:
        url = urlsplit(text.strip())
        return url if url.scheme in ("http", "https") and url.hostname and url.port != 0 else None
    except ValueError:
        return None


def parse_urls(urls: str | Sequence[str] | None) -> list[SplitResult]:
    urls = variable("CG_URL") if urls is None else urls
    entries = [urls] if isinstance(urls, str) else urls or []
    texts = [text for entry in entries for text in str(entry).split(",") if text.strip()]
    if not texts:
        raise invalid_option("urls", "at least one URL, such as http://127.0.0.1:8080. Pass it, or set CG_URL")
    parsed = []
    for text in texts:
        url = split_url(text)
        if url is None or url.query or url.fragment or "@" in url.netloc:
            raise invalid_option("urls", "URLs such as https://cg-1.example.com:8080, without credentials or a query")
        parsed.append(url)
    return parsed


def encode_name(name: str) -> str:
    return quote(name, safe="!'()*")


def parse_name(option: str, name: str | None, default: str | None = None) -> str:
    variable_name = f"CG_{option.upper()}"
    if name is None:
        name = variable(variable_name) or default
    with suppress(UnicodeError):
        if isinstance(name, str) and "\0" not in name and 0 < len(encode_name(name)) <= MAX_NAME_BYTES:
            return name
    expected = f"a name of 1 to {MAX_NAME_BYTES} bytes when percent-encoded, without NUL"
    raise invalid_option(option, f"{expected}, got {name!r}. Pass one, or set {variable_name}")


def default_instance() -> str:
    """On Cloud Run every host is named `localhost`, so a rollout would take all of them for one instance."""
    host = socket.gethostname()
    return f"{host}-{_HOST_SUFFIX}" if host == "localhost" else host[:MAX_NAME_BYTES]


def parse_keys(keys: Sequence[str]) -> list[str]:
    if isinstance(keys, str) or not 0 < len(keys) <= MAX_KEYS:
        raise invalid_option("keys", f"a list of 1 to {MAX_KEYS} config keys. Omit it for the whole project")
    return sorted({_parse_key("keys", key) for key in keys})


def serialize_values(option: str, values: Mapping[str, object]) -> dict[str, str]:
    try:
        return {_parse_key(option, key): to_json(value) for key, value in values.items()}
    except (TypeError, ValueError) as error:
        raise invalid_option(option, f"JSON values ({error})") from None


def _parse_key(option: str, key: str) -> str:
    if isinstance(key, str) and re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]{0,254}", key):
        return key
    raise invalid_option(option, f"config keys made of ASCII letters, digits, dots, hyphens and underscores: {key!r}")
