"""Sends a desk 32 costly files at once, and small ones beside them. Fails above 1.5 GiB.

usage: Benchmarks/story BUILD uploads [page] [workbook] [tree]      default: all three
"""

import collections
import concurrent.futures
import http.client
import io
import json
import pathlib
import random
import time
import zipfile

from users import peak_mib
from arguments import choices
from world import ROOT, Desk, World

UPLOADS, USERS, LIMIT_MIB, BODY_BYTES = 32, 8, 1536, 32 << 20
PREVIEW = "/v1/tables/payees"
SMALL = "进账单号,受理单号,收款人,收款账号,金额\nJZ-1,C-1,示例人,9900000000000201,100.00\n".encode()


def page() -> bytes:
    return b"<table>" + b"<tr><td colspan=998>a</td><td>1</td></tr>\n" * 250_000 + b"</table>"


def workbook() -> bytes:
    """Nearly the largest body. Its cells repeat one long text until the desk's limit."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as parts:
        parts.writestr("xl/workbook.xml", '<workbook><sheet name="1" id="1"/></workbook>')
        parts.writestr(
            "xl/_rels/workbook.xml.rels",
            '<Relationships><Relationship Id="1" Type="worksheet" Target="sheet.xml"/>'
            '<Relationship Id="2" Type="sharedStrings" Target="strings.xml"/></Relationships>',
        )
        parts.writestr("xl/strings.xml", f"<sst><si><t>{'x' * 30_000}</t></si></sst>")
        rows = '<row><c t="s"><v>0</v></c></row>' * 30_000
        parts.writestr("xl/sheet.xml", f"<worksheet><sheetData>{rows}</sheetData></worksheet>")
        parts.writestr("xl/picture", random.randbytes(BODY_BYTES - (1 << 20)))
    return file.getvalue()


def tree() -> bytes:
    return (b"[" + (b'"' + b"x" * 29 + b'",') * 1_040_000 + b"0]").ljust(BODY_BYTES)


FILES = {
    "page": (PREVIEW, page),
    "workbook": (PREVIEW, workbook),
    "tree": ("/v1/settlement", tree),
}


def send(user: Desk, path: str, body: bytes) -> int | str:
    """The status, or "closed" if the desk refused the request before it took the body."""
    port = json.loads(pathlib.Path(user.home, "desk.json").read_text())["port"]
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=600)
    try:
        connection.request("POST", path, body, {"authorization": f"Bearer {user.token}"})
        return connection.getresponse().status
    except ConnectionError:
        return "closed"
    finally:
        connection.close()


def measure(desk: Desk, users: list[Desk], name: str) -> None:
    path, make = FILES[name]
    body, start, times = make(), time.monotonic(), []
    with concurrent.futures.ThreadPoolExecutor(UPLOADS) as pool:
        sent = [pool.submit(send, users[n % USERS], path, body) for n in range(UPLOADS)]
        while concurrent.futures.wait(sent, timeout=0.5).not_done:
            began = time.monotonic()
            assert send(users[0], PREVIEW, SMALL) == 200
            times.append(time.monotonic() - began)
    answers = collections.Counter(one.result() for one in sent)
    print(
        f"{name}, {len(body) / 2**20:.0f} MiB: {dict(answers)} in {time.monotonic() - start:.0f} s, "
        f"longest small preview {max(times, default=0):.2f} s, "
        f"the desk's peak {peak_mib(desk)} MiB",
        flush=True,
    )
    assert answers.keys() & {200, 400, 422}, "no file was read"
    assert peak_mib(desk) < LIMIT_MIB


def main(names: list[str]) -> None:
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "insurance")
    try:
        world.start()
        desk = world.desk("insurance")
        users = [desk.program(f"P{n}", "handler,settler") for n in range(USERS)]
        for name in names or FILES:
            measure(desk, users, name)
    finally:
        world.end()


if __name__ == "__main__":
    main(choices(*FILES))
