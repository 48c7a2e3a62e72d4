"""A real SeaweedFS on loopback, behind a proxy that a story can make misbehave."""

import contextlib
import hashlib
import http.client
import http.server
import json
import re
import subprocess
import threading

from rig import base_port
from waiting import eventually

KEY = {"accessKey": "yilian-test", "secretKey": "only/for+tests"}
LISTENERS = ["s3", "master", "volume", "filer"]


class Store:
    def __init__(self, folder, cleanup):
        self.port = base_port()
        # Gets a request and a function that forwards it. Returns status and body, or nothing.
        self.trouble = None
        identity = {"name": "test", "credentials": [KEY], "actions": ["Admin"]}
        (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
        options = "-s3 -ip=127.0.0.1 -ip.bind=127.0.0.1 -s3.port.iceberg=0 -master.telemetry=false"
        options += " -dir=. -s3.config=s3.json -master.volumeSizeLimitMB=64 -volume.max=100"
        options += " -master.electionTimeout=1s -volume.minFreeSpace=0"
        for number, name in enumerate(LISTENERS):
            port = self.port + 2 * number
            options += f" -{name}.port={port} -{name}.port.grpc={port + 1}"
        log = folder / "weed.log"
        with log.open("w") as file:
            weed = subprocess.Popen(
                ["weed", "server", *options.split()], cwd=folder, stdout=file, stderr=file
            )
        cleanup(weed.wait)
        cleanup(weed.kill)
        self.proxy = Proxy(("127.0.0.1", self.port + 9), Forwarder)
        self.proxy.store = self
        threading.Thread(target=self.proxy.serve_forever, daemon=True).start()
        cleanup(self.proxy.server_close)
        cleanup(self.proxy.shutdown)
        for bucket in ("ledger", "other"):
            eventually(lambda bucket=bucket: self.is_writable(bucket), log.read_text)

    def is_writable(self, bucket):
        self.curl("PUT", bucket)
        return self.curl("PUT", f"{bucket}/ready", bytes(4096)) is not None

    def curl(self, method, path, body=b""):
        """The answer to another client than ours; None if it is refused."""
        command = ["curl", "-sf", "--noproxy", "*", "--max-time", "60", "-X", method]
        command += ["--aws-sigv4", "aws:amz:us-east-1:s3", "--user", ":".join(KEY.values())]
        command += ["-H", f"x-amz-content-sha256: {hashlib.sha256(body).hexdigest()}"]
        if body:
            command += ["--data-binary", "@-", "-H", "content-type: application/octet-stream"]
        url = f"http://127.0.0.1:{self.port}/{path}"
        done = subprocess.run([*command, url], input=body, capture_output=True)
        return done.stdout if done.returncode == 0 else None

    def names(self, prefix):
        return re.findall(f"<Key>({prefix}.*?)</Key>", self.curl("GET", "ledger").decode())

    def bucket_file(self, file, bucket="ledger", **fields):
        url = f"http://127.0.0.1:{self.proxy.server_port}/{bucket}"
        usual = {"url": url, "region": "us-east-1", "timeoutSeconds": 60}
        file.write_text(json.dumps(usual | KEY | fields))
        return file

    @contextlib.contextmanager
    def misbehaving(self, trouble):
        self.trouble = trouble
        try:
            yield
        finally:
            self.trouble = None


class Proxy(http.server.ThreadingHTTPServer):
    request_queue_size = 64


class Forwarder(http.server.BaseHTTPRequestHandler):
    def answer(self):
        store, headers = self.server.store, {}
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))

        def forward():
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", store.port)) as real:
                real.request(self.command, self.path, sent, dict(self.headers))
                response = real.getresponse()
                headers["ETag"] = response.getheader("ETag", "")
                return response.status, response.read()

        trouble = store.trouble
        if answer := trouble(self, forward) if trouble else forward():
            status, body = answer
            with contextlib.suppress(ConnectionError):
                self.send_response_only(status)
                for name, value in (headers | {"Content-Length": len(body)}).items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

    do_GET = do_PUT = do_POST = do_DELETE = answer
