"""Serves a greeting from a live, typed config."""

import random
import time

from flask import Flask, Response, abort
from pydantic import BaseModel, Field

from config_guardian import connect


class Greeting(BaseModel, frozen=True):
    text: str
    # These two let you try a bad change.
    delay_ms: int = Field(default=0, alias="delayMs", ge=0)
    fail_percent: int = Field(default=0, alias="failPercent")


config = connect(app="greeter", cache_file="cache/greeter.json")
greeting = config.bind("greeting", Greeting.model_validate)

app = Flask(__name__)
app.wsgi_app = config.wsgi(app.wsgi_app)  # type: ignore[method-assign, assignment]


@app.get("/")
def greet() -> Response:
    current = greeting.get()
    time.sleep(current.delay_ms / 1000)
    if random.randrange(100) < current.fail_percent:
        abort(500)
    return Response(f"{current.text}\n", mimetype="text/plain")
