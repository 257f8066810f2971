"""Finds a node's proxy as curl does. It avoids urllib, whose lookup of macOS's settings crashes after a fork."""

import re
from ipaddress import ip_address, ip_network
from urllib.parse import SplitResult

from ._errors import log
from ._settings import invalid_option, split_url, variable

_LOOPBACK = ["localhost", "127.0.0.0/8", "::1"]
_EXPECTED = "an http:// URL, such as http://proxy.example.com:3128"


def port_of(url: SplitResult) -> int:
    return url.port or (443 if url.scheme == "https" else 80)


def find_proxy(url: SplitResult, option: str | None) -> SplitResult | None:
    address = _read_environment(url) if option is None else option
    if not address:
        return None
    proxy = split_url(address if "://" in address else f"http://{address}")
    if proxy and proxy.scheme == "http":
        return proxy
    if option:
        raise invalid_option("proxy", _EXPECTED)
    # The variable may be meant for other programs.
    log.warning("Connecting to %s without a proxy: %s_PROXY must be %s.", url.netloc, url.scheme.upper(), _EXPECTED)
    return None


def _read_environment(url: SplitResult) -> str | None:
    exceptions = re.findall(r"[^\s,]+", variable("no_proxy") or variable("NO_PROXY") or "")
    if any(_matches(url, entry.lower()) for entry in _LOOPBACK + exceptions):
        return None
    return variable(f"{url.scheme}_proxy") or variable(f"{url.scheme.upper()}_PROXY")


def _matches(url: SplitResult, entry: str) -> bool:
    """An entry is `*`, a domain with its subdomains, an address or a range, and may have a port."""
    if with_port := re.fullmatch(r"(\[.*\]|[^:]*):(\d+)", entry):
        return int(with_port[2]) == port_of(url) and _matches(url, with_port[1])
    host = (url.hostname or "").rstrip(".")
    try:
        return ip_address(host) in ip_network(entry.strip("[]"), strict=False)
    except ValueError:
        return entry == "*" or f".{host}".endswith("." + entry.strip("*."))
