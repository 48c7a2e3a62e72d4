"""Makes records.tar.xz and the packages' examples. scripts/make-record-cases runs it."""

import json
import re
import shutil
import subprocess
import tarfile
import tempfile
from contextlib import ExitStack, chdir, suppress
from pathlib import Path

from case_files import package, page
from test_chains import CHANNEL, manifest
from waiting import eventually
from world import FIXTURES, PROGRAMS, ROOT, Desk, base_port, run

INVOICE = "46060225:7766385917"
ARCHIVE = "460100:JF-2026-0001"
READERS = {
    "finance": "finance",
    "national": "insurance",
    "hainan": "insurance",
    "beijing": "insurance",
}


def yilian(line: str) -> str:
    return run("yilian", *line.split())


def succeeds(line: str) -> bool:
    with suppress(AssertionError):
        yilian(line)
        return True
    return False


def save_stored(out: Path) -> None:
    """The trail of each record of the last release's nation: reds, papers, copies and recoveries."""
    subprocess.run(["tar", "xJf", FIXTURES / "releases/4491669e/nation.tar.xz"], check=True)
    answers = json.loads(Path("answers/desks.json").read_text())
    with ExitStack() as nodes:
        for chain, member in READERS.items():
            command = [PROGRAMS / "yilian-node", "run", "--home", f"nation/{chain}/node-0"]
            node = nodes.enter_context(subprocess.Popen(command, stderr=subprocess.DEVNULL))
            nodes.callback(node.terminate)
            # The copy of a home does not vote, so its newest header is old.
            place = f"--dir nation/{chain} --max-age 1000000000"
            eventually(lambda: succeeds(f"governance settings {place}"))
            (out / chain).mkdir()
            shutil.copy(f"nation/{chain}/genesis.json", out / chain)
            found = re.findall(
                r'"key": "([\w:.-]+)", "kind": "(\w+)"', json.dumps(answers, sort_keys=True)
            )
            for key, kind in sorted(set(found)):
                file = out / chain / f"{kind}-{key.replace(':', '-')}.bundle"
                if not succeeds(f"{kind} trail {key} --bundle {file} --as {member} {place}"):
                    file.unlink(missing_ok=True)


def saved(folder: Path, files: dict[str, bytes]) -> Path:
    folder.mkdir(parents=True)
    for name, content in files.items():
        (folder / name).write_bytes(content)
    return folder


def is_settled(name: str, place: str) -> bool:
    history = json.loads(yilian(f"invoice trail {name} --json {place}"))["history"]
    waiting = {
        one["type"] for act in history for one in act["deliveries"] if one["outcome"] == "sent"
    }
    return waiting <= {"invoice.share"}


def save_invoice(out: Path, origin: str, copy: str) -> None:
    """Postings on both chains: one ends, and the origin refuses one that the copy had room for."""
    over = f"--channel {CHANNEL} --to insurance {copy}"
    shutil.copy(FIXTURES / "invoices/0011-blue-46060225-7766385917.xml", out / "files/invoice.xml")
    yilian(f"invoice import {out}/files/invoice.xml {origin}")
    yilian(f"invoice share {INVOICE} --channel {CHANNEL} --to archives {origin}")
    eventually(lambda: succeeds(f"invoice trail {INVOICE} {copy}"))
    for line in [
        f"invoice post {INVOICE} --amount 10.00 --posting G-1 {over}",
        f"invoice unpost {INVOICE} --posting G-1 {over}",
        f"invoice post {INVOICE} --amount 106.08 --posting G-2 {over}",
        *[f"invoice show {INVOICE} --purpose 核对 {origin}"] * 3,
        f"invoice post {INVOICE} --amount 20.00 --posting H-1 {origin}",
    ]:
        yilian(line)
        eventually(lambda: is_settled(INVOICE, copy))
    succeeds(f"invoice post {INVOICE} --amount 25.00 --posting G-3 {over}")
    eventually(lambda: is_settled(INVOICE, copy))
    yilian(f"invoice trail {INVOICE} --bundle {out}/origin/invoice.bundle {origin}")
    yilian(f"invoice trail {INVOICE} --bundle {out}/origin/newest.bundle --limit 2 {origin}")
    yilian(f"invoice trail {INVOICE} --bundle {out}/copy/invoice.bundle {copy}")
    succeeds(f"invoice trail 46060225:0000000001 --bundle {out}/origin/absence.bundle {origin}")
    yilian(f"packet trace {CHANNEL}:1 --bundle {out}/packet.proof {origin}")
    yilian(f"audit export invoice/{INVOICE} --purpose 审计 --out {out}/audit.proof {origin}")


def save_one_voucher(out: Path, origin: str, copy: str) -> None:
    """Units of both chains use one voucher number, and the origin's unit uses it again."""
    name = "46060225:4666342777"
    [file] = FIXTURES.glob("invoices/0001-*.xml")
    yilian(f"invoice import {file} {origin}")
    yilian(f"invoice share {name} --channel {CHANNEL} --to archives {origin}")
    eventually(lambda: succeeds(f"invoice trail {name} {copy}"))
    for line in [
        f"invoice post {name} --amount 1 --posting V {origin}",
        f"invoice post {name} --amount 2 --posting V --channel {CHANNEL} --to insurance {copy}",
        f"invoice unpost {name} --posting V {origin}",
        f"invoice post {name} --amount 1 --posting V --channel {CHANNEL} --to archives {origin}",
        f"invoice lock {name} --purpose 理赔 {origin}",
    ]:
        yilian(line)
        eventually(lambda: is_settled(name, copy) and is_settled(name, origin))
    yilian(f"invoice trail {name} --bundle {out}/origin/one-voucher.bundle {origin}")
    yilian(f"invoice trail {name} --bundle {out}/copy/one-voucher.bundle {copy}")


def save_archive(out: Path, origin: str, desk: Desk) -> None:
    """Two versions. The second one has its documents in a parcel."""
    pages = {f"000{number}.png": page(number, 16) for number in range(1, 5)}
    first = {"0001.png": pages["0001.png"], "0002.png": page(9, 16)}
    for version, documents, option in (1, first, ""), (2, pages, "--update"):
        folder = saved(out / f"files/{version}", package(ARCHIVE[7:], documents))
        yilian(f"archive import {folder} --place 460100 --checked {option} {origin}")
    saved(out / "files/swapped", {"0001.png": pages["0002.png"], "0002.png": page(8, 16)})
    yilian(f"archive show {ARCHIVE} --purpose 审计 --digests {out}/files/digests.txt {origin}")
    yilian(f"archive trail {ARCHIVE} --bundle {out}/origin/archive.bundle {origin}")
    # What users write stands in the proof, before the names of the certificate's attachments.
    purpose = "/Type /Filespec /F (proof.bundle) /EF << /F 1 0 R"
    desk.done(f"/v1/invoice/{INVOICE}/open", {"purpose": purpose})
    for kind, key in ("invoice", INVOICE), ("archive", ARCHIVE):
        certificate = desk.done(f"/v1/{kind}/{key}/certificate", {"purpose": "审计"})
        (out / f"origin/{kind}.pdf").write_bytes(certificate)
    (out / "layout.pdf").write_bytes(
        desk.done(f"/v1/invoice/{INVOICE}/layout", {"purpose": "审计"})
    )
    succeeds(f"archive check {ARCHIVE} --not authentic {origin}")
    yilian(f"archive trail {ARCHIVE} --bundle {out}/origin/failed.bundle {origin}")


def save_new(out: Path) -> None:
    chains = json.loads(manifest())
    chains["chains"][0]["desks"] = ["insurance"]
    chains["chains"][1]["desks"] = []
    Path("chains.json").write_text(json.dumps(chains))
    yilian(f"network create --manifest chains.json --dir net --base-port {base_port()}")
    for name, chain in ("origin", "hainan"), ("copy", "government"):
        saved(out / name, {"genesis.json": Path(f"net/{chain}/genesis.json").read_bytes()})
    (out / "files").mkdir()
    origin = "--dir net/hainan --as insurance"
    try:
        yilian("network start --dir net")
        save_invoice(out, origin, "--dir net/government --as archives")
        save_one_voucher(out, origin, "--dir net/government --as archives")
        save_archive(out, origin, Desk(Path("net/hainan/desk-insurance")))
    finally:
        yilian("network stop --dir net")


def main() -> None:
    with tempfile.TemporaryDirectory() as work, chdir(work):
        out = Path(work, "cases")
        save_new(out)
        save_stored(out)
        with tarfile.open(ROOT / "clients/conformance/records.tar.xz", "w:xz") as cases:
            for entry in sorted(out.iterdir()):
                cases.add(entry, entry.name)
        shipped = [
            "origin/genesis.json",
            "origin/invoice.bundle",
            "origin/archive.pdf",
            "files/2/0002.png",
        ]
        for name in shipped:
            shutil.copyfile(out / name, ROOT / "clients/examples" / Path(name).name)


if __name__ == "__main__":
    main()
