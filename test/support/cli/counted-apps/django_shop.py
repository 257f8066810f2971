"""The settings with which Django's runserver serves shop.py."""

SECRET_KEY = "test"
DEBUG = True
WSGI_APPLICATION = "shop.wsgi"
