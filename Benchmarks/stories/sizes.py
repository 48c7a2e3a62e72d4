"""Measures the bytes that a record takes on one validator, without an archive and with a bucket.

usage: Benchmarks/story BUILD sizes      after scripts/setup-tools buckets
"""

import pathlib
import re
import signal
import time


from rig import Case, Program, attempt, yilian
from store import Store
from waiting import eventually

RUNS, RECORDS = 4, 16_384
KEPT_BLOCKS = 100


def size(folder: pathlib.Path) -> int:
    """A running node's files may vanish while they are counted."""
    return int(attempt("du", "--summarize", "--bytes", folder).stdout.split()[0])


def wait_for_merging(data: pathlib.Path, before: int) -> None:
    """The node frees the archived blocks' space afterwards, and a stop would end that work."""
    eventually(lambda: size(data) < 0.9 * before)
    last = None
    while last != (last := size(data) >> 20):
        time.sleep(5)


def restart(node: Program) -> None:
    """A start writes out what RocksDB's log holds."""
    node.signal(signal.SIGTERM)
    node.process.wait()
    node.start()
    node.wait_until_ready()


def show(title: str, **sizes: int) -> None:
    figures = (f"{name} {count / (RUNS * RECORDS) / 1000:.1f} KB" for name, count in sizes.items())
    print(f"{title}: {', '.join(figures)}", flush=True)


def measure(case: Case) -> None:
    store = Store(case.folder, case.addCleanup)
    create = f"network create --nodes 1 --desks none --base-port {case.base}"
    yilian(*create.split(), "--dir", case.net)
    node, archive = Program(case.net / "node-0", case), case.folder / "archive"
    node.start()
    node.wait_until_ready()
    bench = ["bench", "--clients", 1, "--dir", case.net]
    for _ in range(RUNS):
        yilian(*bench, "--record", "real", "--singles", 1, "--batched", RECORDS)
    height = node.metric("yilian_height")
    # These small blocks are the ones that stay in the data directory.
    yilian(*bench, "--singles", 3 * KEPT_BLOCKS, "--batched", 0)
    restart(node)
    before = size(node.home / "data")
    show("without an archive", data=before)

    bucket = store.bucket_file(case.folder / "bucket.json")
    options = ["--to", archive, "--bucket", bucket, "--keep-blocks", KEPT_BLOCKS]
    yilian("node", "archive", "--home", node.home, *options)
    restart(node)
    eventually(lambda: node.metric("yilian_archived_height") >= height, node.log.read_text)
    wait_for_merging(node.home / "data", before)
    restart(node)
    objects = re.findall(r"<Size>(\d+)</Size>", store.curl("GET", "ledger").decode())
    assert len(objects) < 1_000, "the listing has a second page"
    stored = sum(map(int, objects))
    show("with a bucket", data=size(node.home / "data"), archive=size(archive), bucket=stored)


if __name__ == "__main__":
    running = Case()
    running.setUp()
    try:
        measure(running)
    finally:
        running.doCleanups()
