"""Usage: clients.py spring|consul|ofrep URL [PASSWORD], or vectors URL JSON. Each prints lines of JSON."""

import json
import sys
import time
from urllib.parse import urlsplit

import consul
from config import ConfigClient
from openfeature import api
from openfeature.contrib.provider.ofrep import OFREPProvider
from openfeature.evaluation_context import EvaluationContext


def poll_spring(url, password=None):
    auth = {"auth": ("orders", password)} if password else {}
    client = ConfigClient(address=url, app_name="orders", profile="docker,eu", label="main")
    while True:
        client.get_config(**auth)
        report({"shop": client.get("shop"), "logback": client.get_file("logback.xml", **auth)})
        time.sleep(0.5)


def watch_consul(url):
    address = urlsplit(url)
    kv = consul.Consul(host=address.hostname, port=address.port).kv
    index = None
    while True:
        index, pairs = kv.get("checkout/", recurse=True, index=index)
        report(
            {
                "tree": {pair["Key"]: pair["Value"].decode() for pair in pairs},
                "keys": kv.get("checkout/", keys=True, separator="/")[1],
                "currency": kv.get("checkout/currency")[1]["Value"].decode(),
                "missing": kv.get("checkout/missing")[1],
            }
        )


def poll_flags(url):
    api.set_provider(OFREPProvider(base_url=url))
    client = api.get_client()
    while True:
        report(
            {
                "boolean": client.get_boolean_value("checkout/express", False),
                "string": client.get_string_value("checkout/currency", ""),
                "integer": client.get_integer_value("checkout/database/port", 0),
                "float": client.get_float_value("checkout/fee", 0.0),
                "object": client.get_object_value("checkout/database", {}),
                "missing": client.get_boolean_details("missing", False).error_code,
                "mismatch": client.get_boolean_details("checkout/currency", False).error_code,
            }
        )
        time.sleep(0.25)


def evaluate_vectors(url, vectors):
    api.set_provider(OFREPProvider(base_url=url))
    evaluate = api.get_client().get_boolean_value
    answers = [evaluate(each["path"], False, EvaluationContext(each.get("id"))) for each in json.loads(vectors)]
    report({"answers": answers})


def report(value):
    print(json.dumps(value), flush=True)


clients = {"spring": poll_spring, "consul": watch_consul, "ofrep": poll_flags, "vectors": evaluate_vectors}
clients[sys.argv[1]](*sys.argv[2:])
