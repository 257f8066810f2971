"""The app in each worker. Its SDK only counts requests, as in docs/guides/startup-settings.md."""

import os
import time

from config_guardian import connect

from edits import EDIT_LIST, EDITS


def find_failure():
    if "fails-requests" in EDITS.values():
        return "value"
    if os.path.exists("../incident"):
        return "incident"
    if os.path.exists("sick"):
        return "sick"
    return "cold-start" if time.monotonic() < warm_at else ""


def respond(environ, start_response):
    failure = "" if environ["PATH_INFO"] == "/health" else find_failure()
    status = "500 Internal Server Error" if failure else "200 OK"
    start_response(status, [("x-edits", EDIT_LIST), ("x-failure", failure), ("content-length", "0")])
    return []


application = connect().wsgi(respond)
warm_at = time.monotonic() + int(os.environ["COLD_MS"]) / 1000
