"""Receives the events of the webhook that the stored finance desk has."""

import json
from http.server import BaseHTTPRequestHandler, HTTPServer

events = []


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.headers["Authorization"] == "Bearer hook":
            events.extend(body["events"])
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


def serve():
    HTTPServer(("127.0.0.1", 20990), Handler).serve_forever()


if __name__ == "__main__":
    serve()
