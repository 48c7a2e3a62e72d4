"""Measures how long a desk takes to classify a hospital's codes and to compute the benefit.

usage: Benchmarks/story BUILD charges [--catalogue CODES]      default: 200000
"""

import argparse
import json
import random
import statistics
import time


from world import ROOT, Desk, World

FROM = 20250101
# Below the time that one command may take in a story.
CODES_AT_ONCE = 20_000


def code(number: int) -> str:
    return f"XA01ABD{number:016}"


def publish(world: World, name: str, sort: str, heading: list[str], lines: list[str]) -> None:
    options = ["--sort", sort, "--title", name, "--from", FROM]
    world.yilian("publication", "publish", f"460000:{name}", *options)
    path = world.folder.with_name("items.csv" if heading else "items.jsonl")
    for start in range(0, len(lines), CODES_AT_ONCE):
        path.write_text("\n".join(heading + lines[start : start + CODES_AT_ONCE]), "utf-8")
        world.yilian("publication", "items", f"460000:{name}", path)
    world.vouch("publication", "approve", f"460000:{name}", "review-1")


def load(world: World, catalogue: int, own: list[int]) -> None:
    """Every second code is of class B. The hospital's own code H{n} means the code n."""
    rows = [f"{code(n)},药品{n}," + ("乙,10%,20" if n % 2 else "甲,,") for n in range(catalogue)]
    publish(world, "YP", "catalogue", ["目录编码,名称,甲乙类,自付比例,限价"], rows)
    terms = [(f"H{n}", {"mapping": {"code": code(n)}}) for n in own]
    benefit = [("310", {"benefit": {"tiers": [{"ratioBp": 8000}]}})]
    for name, sort, items in ("DZ", "codes", terms), ("DY", "policy", benefit):
        lines = [
            json.dumps({"code": key, "term": term | {"fromDate": FROM}}) for key, term in items
        ]
        publish(world, name, sort, [], lines)


def milliseconds(desk: Desk, numbers: list[int]) -> float:
    charges = [{"code": f"H{n}", "amountFen": 3000, "quantity": 1} for n in numbers]
    body = {"date": 20251010, "charges": charges, "codes": "460000:DZ", "policy": "460000:DY/310"}
    start = time.perf_counter()
    answer = desk.done("/v1/publication/460000:YP/assess", body)
    taken = time.perf_counter() - start
    assert answer["paidFen"] == sum(1440 if n % 2 else 2400 for n in numbers), answer
    return 1000 * taken


def main(catalogue: int, charges: int, requests: int) -> None:
    dice = random.Random(1)
    own = dice.sample(range(catalogue), min(catalogue, 5_000))
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "insurance")
    try:
        world.start()
        load(world, catalogue, own)
        desk = world.desk("insurance")
        times = sorted(milliseconds(desk, dice.sample(own, charges)) for _ in range(requests))
    finally:
        world.end()
    print(
        f"{charges} of a hospital's {len(own)} codes in a catalogue of {catalogue}, "
        f"{requests} requests: median {statistics.median(times):.1f} ms, "
        f"95th percentile {times[len(times) * 95 // 100]:.1f} ms"
    )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--catalogue", type=int, default=200_000, help="codes in the catalogue")
    parser.add_argument("--charges", type=int, default=100, help="codes in one request")
    parser.add_argument("--requests", type=int, default=200)
    main(**vars(parser.parse_args()))
