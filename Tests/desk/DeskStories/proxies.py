"""Debian's nginx and HAProxy with the shipped configurations, on this machine's loopback."""

import contextlib
import re
import socket
import subprocess

from waiting import eventually
from world import ROOT

NAMES = "DNS:yilian.example,DNS:hunan.example,DNS:hunan-2.example,IP:127.0.0.1"
# The shipped files' own ports.
DESK, PATIENTS, NODE, SECOND_NODE = 8443, 443, 9100, 9101


def make_certificate(folder):
    """One for the proxy and for all behind it, which is its own authority."""
    certificate, key = folder / "proxy.pem", folder / "proxy.key"
    kind = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=yilian.example"
    files = ["-keyout", key, "-out", certificate, "-addext", f"subjectAltName={NAMES}"]
    subprocess.run(["openssl", *kind.split(), *files], check=True, capture_output=True)
    (folder / "authority.pem").write_text(certificate.read_text())
    (folder / "proxy-and-key.pem").write_text(certificate.read_text() + key.read_text())
    return {"tlsCertificate": str(certificate), "tlsKey": str(key)}


def adapted(name, folder, ports):
    """`ports` replaces each port of the shipped file."""
    text = (ROOT / "packaging/proxies" / name).read_text()
    text = re.sub(r"\b(443|8443|[79][0-9]{3})\b", lambda found: str(ports[int(found[0])]), text)
    text = re.sub(r"192\.0\.2\.[23]", "127.0.0.1", text)
    text = re.sub(r"(listen|bind) :?(\d+)", r"\1 127.0.0.1:\2", text)
    text = re.sub(r"/etc/ssl/yilian|/var/log/nginx", str(folder), text)
    return re.sub(r"  (user|group) haproxy\n", "", text)


def nginx(folder, ports, limit="0"):
    site = adapted("nginx.conf", folder, ports).replace("body_size 0", f"body_size {limit}")
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    temporary = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in kinds)
    own = f"daemon off; master_process off; pid {folder}/nginx.pid; events {{}}"
    (folder / "nginx.conf").write_text(f"{own} http {{ {temporary}\n{site} }}")
    command = ["/usr/sbin/nginx", "-e", folder / "error.log", "-c", folder / "nginx.conf"]
    return running(command, ports)


def haproxy(folder, ports):
    (folder / "haproxy.cfg").write_text(adapted("haproxy.cfg", folder, ports))
    return running(["/usr/sbin/haproxy", "-q", "-db", "-f", folder / "haproxy.cfg"], ports)


@contextlib.contextmanager
def running(command, ports):
    def listens():
        assert process.poll() is None, f"{command} has ended"
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", ports[SECOND_NODE])) == 0

    with subprocess.Popen(command) as process:
        try:
            eventually(listens)
            yield
        finally:
            process.kill()
