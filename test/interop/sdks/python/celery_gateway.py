"""Submits a task for each request. It has no SDK, so only the workers can notice a bad change."""

from celery import Celery
from flask import Flask

celery = Celery()
app = Flask(__name__)


@app.get("/")
def greet() -> str:
    return str(celery.send_task("greet").get(timeout=120))
