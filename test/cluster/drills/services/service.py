# A service that rereads the file that its agent writes, or with --env reads its variables.
# The `fault` field of its config selects a bug.
import json
import os
import socket
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

settings = None
reads_variables = "--env" in sys.argv
orders_by_status = {200: 0, 500: 0}


def read():
    if reads_variables:
        return dict(os.environ)
    with open("config/service.json") as file:
        return json.load(file)


def load():
    global settings
    loaded = read()
    if loaded == settings:
        return
    with open("revisions", "a") as file:
        print(loaded["revision"], file=file)
    if loaded["fault"] == "crash":
        os._exit(1)
    settings = loaded


def create_order():
    if os.path.exists(settings.get("failsOnFile", "")):
        return 500
    if "password" in settings:
        with socket.create_connection(("127.0.0.1", settings["databasePort"])) as database:
            database.sendall(f"AUTH {settings['password']}\r\n".encode())
            if not database.recv(1024).startswith(b"+OK"):
                return 500
    return settings.get("status", 200)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/metrics":
            lines = [f'http_requests_total{{code="{code}"}} {count}\n' for code, count in orders_by_status.items()]
            return self.respond(200, "".join(lines))
        is_affected = settings.get("only") in (None, os.environ["ZONE"])
        return self.respond(500 if settings["fault"] == "errors" and is_affected else 200, settings["revision"])

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        status = create_order()
        orders_by_status[status] += 1
        self.respond(status, "")

    def respond(self, status, body):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *arguments):
        pass


while not reads_variables and not os.path.exists("config/service.json"):
    time.sleep(0.2)
load()
server = HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
while True:
    time.sleep(0.2)
    load()
