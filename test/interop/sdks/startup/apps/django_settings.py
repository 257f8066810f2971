# This is appended to the settings that `django-admin startproject` generates, after a line that defines `env`.
# ruff: noqa: F821
DEBUG = False
GREETING = env["GREETING"]
ALLOWED_HOSTS = env["ALLOWED_HOSTS"].split(",")
DATABASES = {
    "default": {
        "ENGINE": f"django.db.backends.{env['DB_CLIENT']}",
        "HOST": env["DB_HOST"],
        "NAME": "shop",
        "USER": "shop",
        "PASSWORD": env["DB_PASSWORD"],
        "CONN_MAX_AGE": None,
    }
}
