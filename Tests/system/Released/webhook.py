"""Receives the events of the webhooks that the stored desks have."""

import base64
import hmac
import json
from http.server import BaseHTTPRequestHandler, HTTPServer

KEY = b"a webhook's key, only for a test"
SIGNED_PORT = 22990

events = []


class Handler(BaseHTTPRequestHandler):
    def is_authentic(self, body):
        return self.headers["Authorization"] == "Bearer hook"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.is_authentic(body):
            events.extend(json.loads(body)["events"])
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class SignedHandler(Handler):
    def is_authentic(self, body):
        signed = (
            f"{self.headers['webhook-id']}.{self.headers['webhook-timestamp']}.".encode() + body
        )
        signature = hmac.digest(KEY, signed, "sha256")
        return base64.b64encode(signature).decode() in self.headers.get("webhook-signature", "")


def serve_signed():
    HTTPServer(("127.0.0.1", SIGNED_PORT), SignedHandler).serve_forever()


def serve():
    HTTPServer(("127.0.0.1", 20990), Handler).serve_forever()


if __name__ == "__main__":
    serve()
