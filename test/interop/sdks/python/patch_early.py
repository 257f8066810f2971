"""Gunicorn's settings for gevent with --preload. The supervisor's threads are then greenlets, which survive a fork."""

from gevent import monkey

monkey.patch_all()
