"""Measures what a collected visit leaves on one validator of the province and of finance, and in
the province's archive in a bucket.

usage: Benchmarks/story BUILD sizes [VISITS]      default: 20000; after scripts/setup-tools buckets
"""

import contextlib
import pathlib
import re
import subprocess
import sys
import time

import visits
from arguments import counts
from collect import wait, write
from costs import Meter
from nation import Nation
from store import Store
from treatments import key
from world import run

CHAINS = ("hainan", "finance")
KEPT_BLOCKS = 100


def size(folder: pathlib.Path) -> int:
    """A running node's files may vanish while they are counted."""
    done = subprocess.run(["du", "--summarize", "--bytes", folder], capture_output=True)
    return int(done.stdout.split()[0])


def gauge(meter: Meter, chain: str, name: str) -> float:
    (value,) = re.findall(rf"^{name} (\S+)$", meter.metrics(chain), re.M)
    return float(value)


def restart(nation: Nation) -> None:
    """A start writes out what RocksDB's log holds."""
    nation.yilian("", "network", "stop")
    nation.start()


def taken(meter: Meter, chain: str) -> dict[str, float]:
    return {
        "bytes of disk": size(meter.nation.folder / chain / "node-0/data"),
        "bytes of the index's memory": gauge(meter, chain, "yilian_index_memory_bytes"),
        "log entries": meter.log_size(chain),
    }


def collect(meter: Meter, count: int) -> None:
    nation = meter.nation
    numbers = range(1, count + 1)
    for folder in write(nation.files / "s", numbers, visits.settlement):
        nation.yilian("hainan", "settlement", "import", folder)
    for folder in write(nation.files / "i", numbers, visits.invoice):
        nation.yilian("finance", "invoice", "import", folder)
    finance = nation.desk("finance", "finance")
    for number in numbers[:: -max(1, count // 100)]:
        wait(lambda: "upload" in finance.done(f"/v1/invoice/{key(number)}")["value"], 1)
    meter.rest(5)


def archive(meter: Meter, store: Store) -> dict[str, int]:
    nation = meter.nation
    home = nation.folder / "hainan/node-0"
    folder = nation.files / "archive"
    height = gauge(meter, "hainan", "yilian_height")
    # These small blocks are the ones that stay in the data directory.
    for _ in range(2 * KEPT_BLOCKS):
        nation.desk("hainan", "insurance").done(f"/v1/invoice/{key(1)}/open", {"purpose": "test"})
    before = size(home / "data")
    bucket = store.bucket_file(nation.files / "bucket.json")
    options = ["--to", folder, "--bucket", bucket, "--keep-blocks", KEPT_BLOCKS]
    run("yilian", "node", "archive", "--home", home, *options)
    restart(nation)
    wait(lambda: gauge(meter, "hainan", "yilian_archived_height") >= height, 1)
    # The node frees the archived blocks' space afterwards, and a stop would end that work.
    end = time.monotonic() + 300
    while size(home / "data") > 0.9 * before:
        if time.monotonic() > end:
            sys.exit("the node has freed no space, as its ledger is too small: give more visits")
        time.sleep(1)
    last = None
    while last != (last := size(home / "data") >> 20):
        time.sleep(5)
    restart(nation)
    objects = re.findall(r"<Size>(\d+)</Size>", store.curl("GET", "ledger").decode())
    assert len(objects) < 1_000, "the listing has a second page"
    stored = sum(map(int, objects))
    return {"data directory": size(home / "data"), "archive": size(folder), "bucket": stored}


def main(count: int = 20_000) -> None:
    with contextlib.ExitStack() as stack:
        nation = stack.enter_context(Nation(visits.manifest(), visits.DESKS))
        meter = Meter(nation)
        before = {chain: taken(meter, chain) for chain in CHAINS}
        collect(meter, count)
        restart(nation)
        for chain in CHAINS:
            for name, value in taken(meter, chain).items():
                each = (value - before[chain][name]) / count
                print(f"{chain}, for each visit: {each:.1f} {name}")
        for chain, (member,) in visits.DESKS.items():
            each = size(nation.desk(chain, member).home) / count
            print(f"{chain}, for each visit: {each:.0f} bytes at the desk", flush=True)
        for name, value in archive(meter, Store(nation.files, stack.callback)).items():
            print(f"hainan with a bucket, for each visit: {value / count:.0f} bytes in the {name}")


if __name__ == "__main__":
    main(*counts(1))
