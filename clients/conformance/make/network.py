"""Runs four validators through an invoice's life and two changes of validators."""

import http.client
import json
import subprocess
import time
from base64 import b64encode
from pathlib import Path

from yilian.v1.api_pb2 import QueryBody, SignedQuery
from yilian.v1.ledger_pb2 import AssetEvent, Receipt
from yilian.v1.proof_pb2 import ProofBundle, TrailPage

from .chain import Chain, change, header_of

CODE, NUMBER = "46060225", "7766385917"
INVOICE = f"assets/invoice/{CODE}:{NUMBER}"


def record(folder, suite, port):
    """Returns the chain, and by name the bundles that its first node answered with."""
    network = Network(folder, suite, port)
    try:
        network.run("network start")
        return network.chain, dict(story(network))
    finally:
        network.run("network stop")


class Network:
    def __init__(self, folder, suite, port):
        self.folder, self.port = folder, port
        self.run(f"network create --suite {suite} --base-port {port}")
        # Links move next to the clients' ports, so that a network takes eight ports in a row.
        for file in folder.glob("node-*/node.json"):
            settings = json.loads(file.read_text())
            shift = settings["apiPort"] + 4 - settings["linkPort"]
            settings["linkPort"] += shift
            for peer in settings["peers"]:
                peer["port"] += shift
            file.write_text(json.dumps(settings))
        self.chain = Chain(folder, suite)
        self.members = {name: self.chain.key(f"keys/{name}.key") for name in ("auditor", "insurer")}

    def run(self, words, *paths, status=0):
        command = ["yilian", *words.split(), *paths, "--dir", self.folder]
        run = subprocess.run(command, capture_output=True, text=True)
        assert run.returncode == status, f"{words}: {run.stdout}{run.stderr}"

    def get(self, path, member="auditor", answer=ProofBundle):
        body = QueryBody(
            chain_id=self.chain.id, member=member, time_ms=int(time.time() * 1000),
            target=f"GET /v1/{path}").SerializeToString()
        signature = self.chain.sign(self.members[member], self.chain.hash(0x28, body))
        question = b64encode(SignedQuery(body=body, signature=signature).SerializeToString())
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)
        connection.request("GET", f"/v1/{path}", headers={
            "Accept": "application/x-protobuf", "Authorization": b"Yilian " + question})
        response = connection.getresponse()
        assert response.status == 200, f"{path}: {response.read()}"
        return answer.FromString(response.read())

    def first(self, paths, is_wanted):
        """Returns the first answer whose item is wanted."""
        return next(bundle for bundle in map(self.get, paths) if is_wanted(bundle.items[0]))

    def decide(self, proposal, validators):
        epoch = len(self.chain.epochs)
        self.run(f"governance propose epoch-{epoch} {proposal} --as finance-governor")
        for member in "finance", "insurance", "insurer":
            self.run(f"governance vote epoch-{epoch} yes --as {member}-governor")
        self.chain.epochs.append(validators)
        deadline = time.monotonic() + 120
        while header_of(self.get(INVOICE).header).epoch < epoch:
            assert time.monotonic() < deadline, f"epoch {epoch} has not begun"
            time.sleep(0.2)


def story(network):
    get, first, chain = network.get, network.first, network.chain
    network.run("invoice import", *Path("Tests/Fixtures/invoices").glob(f"*-{NUMBER}.xml"))
    post = f"invoice post {CODE} {NUMBER} --amount 100.00"
    network.run(f"{post} --as insurance --posting V-1")
    early = header_of(get(INVOICE).header).height
    network.run(f"{post} --as insurer --posting X-1", status=1)
    for _ in range(2):
        network.run(f"invoice print {CODE} {NUMBER} --as finance")

    yield "value", get(INVOICE)
    yield "value-closed-withheld", get(INVOICE, "insurer")
    yield "value-public", (public := get("assets/governance.settings/current"))
    absent = [f"assets/invoice/{CODE}:{number:010}" for number in range(2000)]
    yield "absence-other-leaf", (absence := first(absent, lambda item: item.absence.path.leaf_key))
    absent += [f"assets/registry.member/{number}" for number in range(2000)]
    yield "absence-empty-place", first(absent, lambda item: not item.absence.path.leaf_key)
    yield "trail", (trail := get(f"{INVOICE}/trail"))
    # A node cuts pages at 1,024 events. Small vectors cut the same events earlier.
    paged, events = get(f"{INVOICE}/trail"), trail.items[0].trail.events
    change(paged.items[0].trail, events=events[3:], earlier=3)
    paged.items.add().page.events.append(events[2])
    position = AssetEvent.FromString(events[2]).previous_position
    paged.items.add(page=get(f"trails/{position}", answer=TrailPage))
    yield "trail-in-pages", paged
    yield "event", (event := get(f"log/{position}"))
    size = header_of(trail.header).executed.log_size
    yield "receipt", get(f"log/{size - 1}")
    yield "receipt-refusal", first(
        (f"log/{position}" for position in range(size)),
        lambda item: item.log.kind == 2 and Receipt.FromString(item.log.record).HasField("refusal"))
    yield "consistency", (consistency := get(f"consistency?from={early}"))
    items = [bundle.items[0] for bundle in (event, consistency, trail, absence, public)]
    yield "many-items", ProofBundle(format=1, header=trail.header, items=items)

    subprocess.check_output(
        f"yilian key create node-3 --suite {chain.suite} --out new.key --passphrase-file passphrase"
        .split(), cwd=network.folder)
    old, new = chain.epochs[0], chain.key("new.key")
    network.decide(f"--replace-validator-key node-3 {new.public.hex()}", [*old[:3], new])
    yield "one-epoch-later", get(absent[0])
    network.decide("--remove-validator node-1", [old[0], old[2], new])
    yield "two-epochs-later", get(absent[0])
    yield "consistency-over-epochs", get(f"consistency?from={early}")
