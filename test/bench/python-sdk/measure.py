"""Measures one SDK in this process, and prints the results as JSON. Usage: measure.py SDK NODE_URL CONFIGS_FILE

Each SDK is imported late, so that its memory includes its code. Only Config Guardian connects, to a local server.
"""

import gc
import json
import mmap
import sys
import time
import timeit
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

KEY = "config-500"
MIN_CPU_SECONDS = 0.5
sdk, node_url, configs_file = sys.argv[1:]
directory = Path(configs_file).parent


def resident_megabytes() -> float:
    gc.collect()
    return int(Path("/proc/self/statm").read_text().split()[1]) * mmap.PAGESIZE / 1e6


def cpu_nanoseconds(call: Callable[[], object]) -> float:
    timer = timeit.Timer(call, setup=gc.enable, timer=time.process_time)
    count = 1000
    while (seconds := timer.timeit(count)) < MIN_CPU_SECONDS:
        count *= 2
    return seconds / count * 1e9


def start_guardian() -> Callable[[], object]:
    from config_guardian import connect

    config = connect(app="bench", urls=node_url, api_key="cfg_bench", wait=60)
    return config.bind(KEY, lambda value: value["enabled"]).get


def start_unleash() -> Callable[[], object]:
    from UnleashClient import UnleashClient
    from UnleashClient.cache import FileCache

    features = [
        {
            "name": key,
            "enabled": True,
            "strategies": [{"name": "default"}],
            "variants": [{"name": "value", "weight": 1000, "payload": {"type": "json", "value": text}}],
        }
        for key, text in json.loads(Path(configs_file).read_text())
    ]
    cache = FileCache("bench", directory=str(directory))
    cache.bootstrap_from_dict({"version": 1, "features": features})
    client = UnleashClient(node_url, "bench", cache=cache, disable_metrics=True, disable_registration=True)
    client.initialize_client(fetch_toggles=False)
    # This is its cheapest read. Reading the value would take `get_variant` and `json.loads`.
    return partial(client.is_enabled, KEY)


def start_launchdarkly() -> Callable[[], object]:
    from ldclient import Config, Context, LDClient
    from ldclient.integrations import Files

    flags = directory / "flags.json"
    values = {key: json.loads(text) for key, text in json.loads(Path(configs_file).read_text())}
    flags.write_text(json.dumps({"flagValues": values}))
    del values
    source = Files.new_data_source(paths=[str(flags)])
    urls = {"base_uri": node_url, "events_uri": node_url, "stream_uri": node_url}
    config = Config("bench", update_processor_class=source, send_events=False, diagnostic_opt_out=True, **urls)
    return partial(LDClient(config).variation, KEY, Context.create("user"), None)


def measure_wsgi(config: Any) -> float:
    environ = {"PATH_INFO": "/", "HTTP_USER_AGENT": "Mozilla/5.0"}

    # Like Flask and Django, it returns an iterable that must be closed, which is the middleware's slower path.
    def app(_environ: object, start_response: Any) -> Any:
        start_response("200 OK", [])
        yield b"Hello"

    def serve(app: Any) -> None:
        body = app(environ, lambda status, headers: None)
        list(body)
        body.close()

    return cpu_nanoseconds(partial(serve, config.wsgi(app))) - cpu_nanoseconds(partial(serve, app))


async def measure_asgi(config: Any) -> float:
    headers = [(b"host", b"shop"), (b"accept", b"*/*"), (b"user-agent", b"Mozilla/5.0")]
    scope = {"type": "http", "path": "/", "headers": headers}

    async def app(_scope: object, _receive: object, send: Any) -> None:
        await send({"type": "http.response.start", "status": 200})
        await send({"type": "http.response.body", "body": b"Hello"})

    async def ignore(_message: object) -> None:
        pass

    def serve(app: Any) -> None:
        # The app never waits, so one step runs it to its end.
        next(app(scope, None, ignore).__await__(), None)

    return cpu_nanoseconds(partial(serve, config.asgi(app))) - cpu_nanoseconds(partial(serve, app))


def measure_middleware() -> dict[str, float]:
    import asyncio

    from config_guardian import connect

    config = connect(app="bench", urls=node_url, api_key="cfg_bench", wait=60)
    return {"WSGI (ns)": measure_wsgi(config), "ASGI (ns)": asyncio.run(measure_asgi(config))}


def main() -> None:
    memory_before = resident_megabytes()
    read = {"guardian": start_guardian, "unleash": start_unleash, "launchdarkly": start_launchdarkly}[sdk]()
    if not read():
        raise RuntimeError(f"{sdk} has not loaded {KEY}")
    results = {"read (ns)": cpu_nanoseconds(read), "memory (MB)": resident_megabytes() - memory_before}
    if sdk == "guardian":
        results |= measure_middleware()
    print(json.dumps(results))


main()
