"""Counts what a nation spends on its flows: the requests that nodes answer, and CPU time."""

import collections
import contextlib
import dataclasses
import json
import os
import pathlib
import re
import resource
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import applicants
from treatments import invoice, key, settlement
from waiting import eventually

HEARTBEAT_SECONDS = 10
# One desk for each chain. Each further post has its own pages and its own projection.
WITHOUT_POSTS = {"finance": ["finance"]} | dict.fromkeys(
    ("hainan", "beijing", "national"), ["insurance"]
)
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))
REQUESTS = re.compile(r'^yilian_api_requests_total\{.*?route="\w+ /v1/.*\} (\d+)$', re.M)
BYTES = re.compile(r"^yilian_api_answer_bytes_total\S* (\d+)$", re.M)
SWITCHES = re.compile(r"^voluntary_ctxt_switches:\s+(\d+)$", re.M)


@dataclasses.dataclass
class Cost:
    seconds: float
    cpu_ms: float
    by_chain: dict
    answer_bytes: float
    switches: float

    @property
    def requests(self):
        return sum(self.by_chain.values())

    def less(self, other, times=1.0, per=1.0):
        counts = {name: n - times * other.by_chain[name] for name, n in self.by_chain.items()}
        return Cost(
            (self.seconds - times * other.seconds) / per,
            (self.cpu_ms - times * other.cpu_ms) / per,
            {name: count / per for name, count in counts.items()},
            (self.answer_bytes - times * other.answer_bytes) / per,
            (self.switches - times * other.switches) / per,
        )


class Meter:
    """Measures the idle nation first, and takes that off all later costs."""

    def __init__(self, nation):
        self.nation = nation
        self.chains = [chain["name"] for chain in nation.manifest["chains"]]
        self.rest(3)
        before = self.sample()
        time.sleep(HEARTBEAT_SECONDS)
        spent = self.sample().less(before)
        self.idle = spent.less(spent, 0, spent.seconds / HEARTBEAT_SECONDS)

    def metrics(self, chain):
        node = json.loads((self.nation.folder / chain / "node-0/node.json").read_text())
        port = node.get("operatorPort") or node["apiPort"]
        return HTTP.open(f"http://127.0.0.1:{port}/metrics", timeout=60).read().decode()

    def log_size(self, chain):
        return float(re.search(r"^yilian_log_records (\S+)$", self.metrics(chain), re.M)[1])

    def sample(self):
        ticks = answer_bytes = switches = 0
        for file in self.nation.folder.rglob("*.pid"):
            process = pathlib.Path(f"/proc/{int(file.read_text())}")
            for thread in process.glob("task/*/status"):
                with contextlib.suppress(OSError):
                    switches += int(SWITCHES.search(thread.read_text())[1])
            stat = (process / "stat").read_text()
            ticks += sum(map(int, stat.rpartition(")")[2].split()[11:15]))
        commands = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        counts = collections.Counter()
        for chain in self.chains:
            page = self.metrics(chain)
            counts[chain] = sum(map(int, REQUESTS.findall(page)))
            answer_bytes += sum(map(int, BYTES.findall(page)))
        cpu_ms = 1000 * (ticks / os.sysconf("SC_CLK_TCK") + commands)
        return Cost(time.monotonic(), cpu_ms, counts, answer_bytes, switches)

    def rest(self, seconds=1.5):
        """Returns once no log has grown for so long. It asks nothing that is counted."""
        sizes = None
        while sizes != (sizes := [self.log_size(chain) for chain in self.chains]):
            time.sleep(seconds)

    def each(self, count, work, is_done=lambda: True):
        """The cost of one of `count`, until the nation has come to rest with all done."""
        self.rest()
        before = self.sample()
        work()
        self.rest()
        eventually(lambda: is_done() or self.rest())
        spent = self.sample().less(before)
        return spent.less(self.idle, spent.seconds / HEARTBEAT_SECONDS, count)

    def files(self, numbers, content):
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.nation.files))
        for number in numbers:
            (folder / f"{number:010}.txt").write_bytes(content(number))
        return folder

    def packets(self, count, provinces=("beijing",)):
        """Packets to the hub that no sharing rule concerns, one at a time."""
        notices = self.files(range(count), lambda number: b"notice %d" % number)

        def send():
            for turn, file in enumerate(sorted(notices.iterdir())):
                size, chain = self.log_size("national"), provinces[turn % len(provinces)]
                way = (f"{chain}-national", "--as", "insurance", "--to", "centre")
                self.nation.yilian(
                    chain, "packet", "send", *way, "--business-key", file.stem, "--file", file
                )
                eventually(lambda size=size: self.log_size("national") > size)
                time.sleep(1)

        return self.each(count, send)

    def invoices(self, numbers, pause=None):
        """From finance until Hainan has attributed and compared them, and finance has the uploads."""
        finance = self.nation.desk("finance", "finance")

        def payer(number):
            return applicants.person(number // 4)

        def file(number):
            return invoice(number, payer(number), settlement=f"S{number}")

        def record():
            if pause is None:
                return self.nation.yilian("finance", "invoice", "import", folder)
            start = time.monotonic()
            for turn, number in enumerate(numbers):
                time.sleep(max(0, start + turn * pause - time.monotonic()))
                finance.done("/v1/invoice", file(number))

        def is_collected():
            trail = self.nation.desk("hainan", "insurance").ask(f"{last}/trail").body
            steps = {event["operation"] for event in trail.get("events", [])}
            return {"attribute", "link"} <= steps and "upload" in finance.done(last)["value"]

        settlements = self.files(numbers, lambda number: settlement(f"S{number}", payer(number)))
        self.nation.yilian("hainan", "settlement", "import", settlements)
        folder, last = self.files(numbers, file), f"/v1/invoice/{key(numbers[-1])}"
        return self.each(len(numbers), record, is_collected)

    def applications(self, count):
        """From the national desk to the assessed claim in Beijing, eight at a time."""
        nation, bodies = self.nation, []
        applicants.publish(nation, "beijing")
        for number in range(count):
            person = applicants.person(20_000 + number)
            names = [applicants.record_invoice(nation, person)]
            bodies.append(applicants.application(f"YD-{number}", person, names))
        applicants.enrol(nation, "beijing", *(one["applicant"]["identityNumber"] for one in bodies))
        waiting = [body["number"] for body in bodies]

        def apply():
            with ThreadPoolExecutor(8) as pool:
                list(pool.map(lambda body: applicants.apply(nation, body), bodies))

        def are_assessed():
            desk = nation.desk("national", "insurance")
            while waiting and desk.done(f"/v1/applications/{waiting[-1]}")["status"] == "assessed":
                waiting.pop()
            return not waiting

        return self.each(count, apply, are_assessed)
