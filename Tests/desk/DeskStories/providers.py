"""A provider of identity checks, written from docs/provider-openapi.yaml alone."""

import hashlib
import http.server
import json
import threading
import time

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

import ports
from waiting import eventually

TERMS = ("account", "grantee", "purpose", "authorisation", "application")
SEED = bytes(range(32))
SMS = {"challenge": "c-1", "code": "246810"}
GOVERNORS = ("finance-governor", "insurance-governor", "insurer-governor")


def signed_text(outcome):
    terms = outcome["terms"]
    lines = [
        "yilian-identity-check/1",
        outcome["provider"],
        json.dumps(outcome["standIn"]),
    ]
    lines += [terms["id"], terms["chain"], outcome["means"], outcome["outcome"]]
    lines += [
        str(outcome["timeMs"]),
        outcome["person"],
        *(terms[name] for name in TERMS),
    ]
    return "".join(f"{line}\n" for line in lines)


def public_key(seed):
    key = Ed25519PrivateKey.from_private_bytes(seed).public_key()
    return (
        "intl:" + key.public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw).hex()
    )


def outcome_of(request, seed, **changes):
    """The signed answer to a request for a check."""
    person = f"{request['salt']}:{request['evidence']['number']}"
    outcome = {
        "provider": "police",
        "standIn": False,
        "terms": request["terms"],
        "means": request["evidence"]["means"],
        "outcome": "verified",
        "timeMs": int(time.time() * 1000),
        "person": hashlib.sha256(person.encode()).hexdigest(),
    } | changes
    signature = Ed25519PrivateKey.from_private_bytes(seed).sign(signed_text(outcome).encode())
    return outcome | {"signature": signature.hex()}


def police(request):
    """Sends every person the code of SMS, and verifies those who know it."""
    if "evidence" not in request:
        return 200, {"challenge": SMS["challenge"], "standIn": False}
    code = request["evidence"]["code"]
    if code == "forged":
        return 200, outcome_of(request, bytes(32))
    return 200, outcome_of(request, SEED, outcome="verified" if code == SMS["code"] else "failed")


def register_police(yilian):
    """Three of a province's four governors decide to trust it."""
    proposal = "governance propose police --register-provider police".split()
    yilian(*proposal, public_key(SEED), "--as", GOVERNORS[0])
    for governor in GOVERNORS:
        yilian("governance", "vote", "police", "yes", "--as", governor)
    eventually(lambda: "provider police" in yilian("governance", "settings"))


class Provider:
    """Listens on loopback. `answer` gives the status and the body for a request."""

    def __init__(self, answer, tls=None):
        self.answer = answer
        self.requests = []
        self.ended = threading.Event()
        provider = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                request = json.loads(self.rfile.read(int(self.headers["content-length"])))
                provider.requests.append((self.headers["authorization"], request))
                status, body = provider.answer(request)
                data = body if isinstance(body, bytes) else json.dumps(body).encode()
                self.send_response(status)
                # Without bytes it announces some, and never sends them.
                self.send_header("content-length", str(len(data) or 10))
                self.end_headers()
                self.wfile.write(data)
                if not data:
                    provider.ended.wait(60)

            def log_message(self, *_):
                pass

        address = ("127.0.0.1", ports.draw())
        self.server = http.server.ThreadingHTTPServer(address, Handler)
        if tls:
            self.server.socket = tls.wrap_socket(self.server.socket, server_side=True)
        self.url = f"http{'s' if tls else ''}://127.0.0.1:{address[1]}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def end(self):
        self.ended.set()
        self.server.shutdown()
        self.server.server_close()
