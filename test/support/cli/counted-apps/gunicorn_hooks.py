"""A gunicorn configuration whose hook reads and writes attributes of the app, as those of Flask apps often do."""

from typing import Any


def post_worker_init(worker: Any) -> None:
    import shop

    worker.wsgi.name_in_hook = worker.wsgi.__name__
    assert shop.wsgi.name_in_hook == "wsgi"
