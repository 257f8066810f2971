"""Measures one Python SDK for flags.bench.ts. Usage: probe.py SDK URL"""

import os
import sys
import time
from collections.abc import Callable

sdk, url = sys.argv[1:]
ids = [f"user-{n}@example.com" for n in range(10_000)]


def start_guardian() -> Callable[[str], bool]:
    from config_guardian import connect

    config = connect(app="bench", urls=url, api_key="cfg_bench")
    return lambda user: config.is_enabled("flags/new-checkout", user)


def start_unleash() -> Callable[[str], bool]:
    from UnleashClient import UnleashClient

    client = UnleashClient(f"{url}/api", "bench", cache_directory=".", disable_metrics=True, disable_registration=True)
    client.initialize_client()
    return lambda user: client.is_enabled("new-checkout", {"userId": user})


def start_launchdarkly() -> Callable[[str], bool]:
    from ldclient import Config, Context, LDClient

    urls = {"base_uri": url, "events_uri": url, "stream_uri": url}
    client = LDClient(Config("bench", stream=False, send_events=False, diagnostic_opt_out=True, **urls), start_wait=30)
    return lambda user: client.variation("new-checkout", Context.create(user), False)


def main() -> None:
    is_enabled = {"guardian": start_guardian, "unleash": start_unleash, "launchdarkly": start_launchdarkly}[sdk]()
    # Some SDKs load their flags in the background.
    deadline = time.monotonic() + 30
    while not is_enabled("acme") and time.monotonic() < deadline:
        time.sleep(0.05)
    count = on_count = 0
    started_at = time.process_time()
    while (seconds := time.process_time() - started_at) < 0.5:
        on_count += sum(map(is_enabled, ids))
        count += len(ids)
    print(seconds / count * 1e9, on_count / count, flush=True)
    os._exit(0)


main()
