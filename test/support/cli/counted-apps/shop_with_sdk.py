"""The app of shop.py behind the SDK's middleware."""

import os

import shop
from config_guardian import connect

config = connect(app="shop", urls=os.environ["NODE_URL"], api_key="cfg_test", wait=60)
wsgi = config.wsgi(shop.wsgi)
