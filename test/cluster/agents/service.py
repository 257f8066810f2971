"""Loads its config at startup and after each SIGHUP. In between, it polls the file continuously."""

import json
import signal
import sys
import time

path, log = sys.argv[1:]
out = open(log, "a", buffering=1)  # noqa: SIM115 (the log stays open until the process is killed)
due = [True]
signal.signal(signal.SIGHUP, lambda *_: due.append(True))


def read():
    with open(path, encoding="utf-8") as file:
        return json.load(file)["n"]


last = None
while True:
    try:
        seen = read()
        if seen != last:
            out.write(f"saw {seen}\n")
            last = seen
        if due:
            due.clear()
            out.write(f"loaded {read()}\n")
    except Exception as error:
        out.write(f"failed {error!r}\n")
    time.sleep(0.002)
