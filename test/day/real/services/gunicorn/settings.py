"""Gunicorn's settings and hooks. ../../setups.ts describes what every service does."""

import os
import sys
import time

from edits import EDIT_LIST, EDITS

bind = f"127.0.0.1:{os.environ['PORT']}"
workers = 2
wsgi_app = "app:application"
control_socket_disable = True


def print_event(*words):
    # The workers share the pipe, so each line needs a single write.
    os.write(1, f"day {' '.join(words)}\n".encode())


def on_starting(_arbiter):
    print_event("started", str(os.getpid()), EDIT_LIST)
    time.sleep(int(os.environ["START_MS"]) / 1000)
    if "breaks-start" in EDITS.values():
        print_event("crashing")
        sys.exit(1)


def post_worker_init(_worker):
    print_event("ready")
