# A service that rereads the file that its agent writes. The `fault` field of its config selects a bug.
import json
import os
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

settings = None


def load():
    global settings
    with open("config/service.json") as file:
        loaded = json.load(file)
    if loaded == settings:
        return
    with open("revisions", "a") as file:
        print(loaded["revision"], file=file)
    if loaded["fault"] == "crash":
        os._exit(1)
    settings = loaded


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        is_affected = settings.get("only") in (None, os.environ["ZONE"])
        self.send_response(500 if settings["fault"] == "errors" and is_affected else 200)
        self.end_headers()
        self.wfile.write(settings["revision"].encode())

    def log_message(self, *arguments):
        pass


while not os.path.exists("config/service.json"):
    time.sleep(0.2)
load()
server = HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
while True:
    time.sleep(0.2)
    load()
