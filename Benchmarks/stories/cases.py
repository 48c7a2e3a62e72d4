"""Files catalogues of two sizes by command and at a desk, and then one large recording.

usage: Benchmarks/story BUILD cases [CASES [MEGABYTES]]      default: 1000 and 1000
"""

import io
import os
import struct
import subprocess
import time
import zipfile
from pathlib import Path

from arguments import counts
from case_files import page
from world import PROGRAMS, ROOT, World


def cases(prefix: str, count: int) -> dict[str, bytes]:
    """Each case has two small pages, so that ten times as many still fit into one request."""
    codes = [f"{prefix}·2026-D30-{number:05}" for number in range(count)]
    rows = "".join(f"{code},零星报销,20260305,30年\n" for code in codes)
    pages = {f"{code}/{side}.png": page(f"{code}{side}", 20) for code in codes for side in (1, 2)}
    return {"目录.csv": f"档号,题名,日期,保管期限\n{rows}".encode()} | pages


def measured(*arguments: object) -> tuple[float, int]:
    """The seconds of a command, and its peak memory in MiB. `time` starts it from a small process."""
    command = ["/usr/bin/time", "-f", "%M", PROGRAMS / "yilian", *arguments]
    start = time.monotonic()
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return time.monotonic() - start, int(done.stderr.split()[-1]) // 1024


def by_command(world: World, count: int) -> float:
    folder = world.folder.parent / f"cases-{count}"
    for name, content in cases(f"C{count}", count).items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return measured("archive", "import", folder, "--place", 460100, "--dir", world.folder)[0]


def at_desk(world: World, count: int) -> float:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, content in cases(f"D{count}", count).items():
            archive.writestr(name, content)
    start = time.monotonic()
    answer = world.desk("insurance").done("/v1/archive?place=460100", packed.getvalue())
    assert len(answer["records"]) == count
    return time.monotonic() - start


def write_recording(file: Path, megabytes: int) -> None:
    size = megabytes * 1_000_000
    form = b"WAVEfmt " + struct.pack("<IHHIIHH", 16, 1, 1, 8000, 16000, 2, 16) + b"data"
    with file.open("wb") as sound:
        sound.write(b"RIFF" + struct.pack("<I", 36 + size) + form + struct.pack("<I", size))
        for _ in range(megabytes):
            sound.write(os.urandom(1_000_000))


def recording(world: World, megabytes: int) -> None:
    folder = world.folder.parent / "recording"
    (folder / "R").mkdir(parents=True)
    (folder / "目录.csv").write_text("档号,题名,日期\nR,录音,20260305\n")
    write_recording(folder / "R/call.wav", megabytes)
    place = ("--dir", world.folder)
    bundle, digests = folder.parent / "proof.bundle", folder.parent / "digests.txt"
    steps = {"filed": measured("archive", "import", folder, "--place", 460100, "--checked", *place)}
    steps["checked"] = measured("archive", "check", "460100:R", "--folder", folder, *place)
    world.yilian("archive", "trail", "460100:R", "--bundle", bundle)
    world.yilian("archive", "show", "460100:R", "--as", "insurance", "--digests", digests)
    proof = (bundle, "--digests", digests, "--genesis", world.folder / "genesis.json")
    steps["compared"] = measured("verify", *proof, "--compare", folder / "R")
    for step, (seconds, peak) in steps.items():
        print(f"a recording of {megabytes} MB is {step} in {seconds:.1f} s and {peak} MiB")


def main(count: int = 1000, megabytes: int = 1000) -> None:
    world = World("--participants", ROOT / "genesis/province.json", "--desks", "insurance")
    try:
        world.start()
        for way, run in (("by command", by_command), ("at the desk", at_desk)):
            few, many = run(world, count), run(world, 10 * count)
            print(
                f"{count} and {10 * count} cases {way}: {few:.1f} s, {many:.1f} s, {many / few:.1f} times"
            )
        recording(world, megabytes)
    finally:
        world.end()


if __name__ == "__main__":
    main(*counts(2))
