"""Serves a greeting, a health check, and the metrics of all gunicorn workers."""

import random
import time

from flask import Flask, Response, abort
from prometheus_flask_exporter.multiprocess import GunicornInternalPrometheusMetrics

import settings

app = Flask(__name__)
GunicornInternalPrometheusMetrics(app)


@app.get("/")
def greet() -> Response:
    time.sleep(settings.DELAY_MS / 1000)
    if random.randrange(100) < settings.FAIL_PERCENT:
        abort(500)
    return Response(f"{settings.TEXT}\n", mimetype="text/plain")


@app.get("/health")
def health() -> str:
    return "OK\n"
