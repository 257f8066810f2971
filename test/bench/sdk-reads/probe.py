"""Measures one round of reads for each line of input. Usage: probe.py SDK URL KEY..."""

import json
import sys
import time
from collections.abc import Callable

ROUND_NS = 200e6
PASSES_PER_BATCH = 100


def measure(reads: list[Callable[[], object]]) -> float:
    started_at = time.process_time_ns()
    count = 0
    while time.process_time_ns() - started_at < ROUND_NS:
        for _ in range(PASSES_PER_BATCH):
            for read in reads:
                read()
        count += PASSES_PER_BATCH * len(reads)
    return (time.process_time_ns() - started_at) / count


def main() -> None:
    sdk, url, *keys = sys.argv[1:]
    sys.path.insert(0, sdk)
    from config_guardian import connect

    config = connect(app="bench", urls=url, api_key="cfg_bench", wait=60)
    reads = [config.bind(key, lambda value: value["port"]).get for key in keys]
    for _ in sys.stdin:
        print(json.dumps({"ns": measure(reads)}), flush=True)


main()
