"""Traces across two real chains, and a real Prometheus that scrapes their routers."""
import http.server
import json
import threading

from exported import Watched
from rig import INVOICE, INVOICE_NAME, ROOT, Program, Prometheus, yilian
from waiting import eventually


class Collector(http.server.BaseHTTPRequestHandler):
    """Takes spans as an OpenTelemetry collector does, and notes the program of each."""

    def do_POST(self):
        document = json.loads(self.rfile.read(int(self.headers["content-length"])))
        if (self.path, self.headers["content-type"]) == ("/v1/traces", "application/json"):
            for program in document["resourceSpans"]:
                name = attributes(program["resource"])["service.name"]
                self.server.spans += [span | {"program": name} for span in program["scopeSpans"][0]["spans"]]
        self.send_response(200)
        self.end_headers()

    def log_message(self, *arguments):
        pass


def attributes(holder):
    return {each["key"]: each["value"]["stringValue"] for each in holder["attributes"]}


class Routers(Watched):
    def test_an_invoice_is_traced_to_another_chain_and_a_stalled_channel_raises_an_alert(self):
        collector = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", self.base + 201), Collector))
        collector.spans = spans = []
        threading.Thread(target=collector.serve_forever, daemon=True).start()
        self.addCleanup(collector.shutdown)
        traced = {"OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{collector.server_port}"}
        sender, receiver = self.start_chains(traced)
        prometheus = Prometheus([sender, receiver], self)
        # No system answers at the gateway's address.
        prometheus.expect("GatewayStalled")

        def clerk(*arguments):
            """Runs a command, and gives the root span of its last transaction."""
            name = f"clerk-{arguments[0]}"
            yilian("invoice", *arguments, "--dir", self.net / "finance", "--as", "finance", OTEL_SERVICE_NAME=name, **traced)
            return eventually(lambda: [span for span in spans if span["program"] == name])[-1]

        def expect(root, *of_router):
            def steps():
                return {(span["program"], span["name"]) for span in spans
                        if span["traceId"] == root["traceId"] and span.get("parentSpanId") == root["spanId"]}
            wanted = {("yilian-node", "order and answer"), ("yilian-node", "execute and write")}
            eventually(lambda: steps() == wanted | {("yilian-router", name) for name in of_router}, steps)
            self.assertEqual(root["traceId"] + root["spanId"], attributes(root)["yilian.transaction"][:48])

        expect(clerk("import", INVOICE))
        shared = clerk("share", *INVOICE_NAME, "--channel", "finance-national", "--to", "insurance")
        expect(shared, "packet send", "packet round trip")
        received = eventually(lambda: [
            span for span in spans
            if span["name"] == "packet receive" and attributes(span)["yilian.packet"] == "finance-national:1"])
        self.assertNotEqual(received[0]["traceId"], shared["traceId"])
        expect(clerk("print", *INVOICE_NAME), "forward")
        self.assertNotIn(INVOICE_NAME[1], json.dumps(spans))
        self.assert_exported(prometheus, receiver)

        receiver.kill()
        alerts = prometheus.expect("Down", "ChannelStalled")
        self.assertEqual([labels["channel"] for labels in alerts["ChannelStalled"]], ["finance-national"])

    def start_chains(self, environment):
        """Two chains of one node each, of which the second has a gateway. Gives their routers."""
        manifest = json.loads((ROOT / "genesis/three-chains.json").read_text("utf-8"))
        del manifest["chains"][0], manifest["routers"][0], manifest["channels"][:2], manifest["routers"][0]["shares"][0]
        manifest["routers"][1]["gateways"] = [
            {"channel": "bureau", "url": f"http://127.0.0.1:{self.base + 202}", "systemKey": "bureau.key"}]
        manifest["channels"].append({
            "id": "bureau", "chains": ["national"], "place": "bureau", "gateway": "router",
            "messageTypes": ["notice"], "window": 256, "maxTimeoutHours": 168})
        (self.folder / "chains.json").write_text(json.dumps(manifest))
        yilian("key", "create", "bureau", "--suite", manifest["chains"][1]["suite"], "--out", self.folder / "bureau.key",
               "--passphrase-file", self.folder / "bureau.passphrase")
        yilian("network", "create", "--manifest", self.folder / "chains.json", "--dir", self.net, "--base-port", self.base)
        self.addCleanup(yilian, "network", "stop", "--dir", self.net)
        yilian("network", "start", "--dir", self.net, **environment)
        return [Program(file.parent, self) for file in sorted(self.net.rglob("router.json"))]
