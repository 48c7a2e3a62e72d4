"""Measures a desk's reports over many records, which SQL writes straight into its database.

usage: Benchmarks/story BUILD reports [--records COUNT]      default: 1000000
"""

import argparse
import contextlib
import datetime
import pathlib
import sqlite3
import statistics
import subprocess
import time
from collections.abc import Iterator


from waiting import eventually
from world import FIXTURES, Desk, World, postgresql

MONTH = 202510
START_MS = int(datetime.datetime.fromisoformat("2025-10-01T00:00+08:00").timestamp()) * 1000
DAY_MS = 86_400_000
# Rows are proven, so all entries name one invoice that exists.
INVOICE = "46060225:7766385917"
SEGMENT = 32_768
# Beyond the positions of the real log.
FIRST_POSITION = 10 * SEGMENT
PATHS = {
    "the month": f"/v1/reports?month={MONTH}",
    "its rows": f"/v1/reports/rows?month={MONTH}",
    "rows of an institution": f"/v1/reports/rows?month={MONTH}&institution=H77",
    "rows of a day": f"/v1/reports/rows?month={MONTH}&day={MONTH}09",
    "totals of all invoices": "/v1/totals/invoice",
    "totals with a filter": "/v1/totals/invoice?amountFen.min=99000",
}


def statements(count: int, is_sqlite: bool) -> Iterator[str]:
    """All records are reimbursed in one month, at 5,000 institutions and by 200 clerks."""

    def text(expression: str) -> str:
        return f"CAST({expression} AS BLOB)" if is_sqlite else f"convert_to({expression}, 'UTF8')"

    numbers = f"(SELECT generate_series(0, CAST({count - 1} AS BIGINT)) AS n) numbers"
    if is_sqlite:
        series = f"SELECT 0 UNION ALL SELECT n + 1 FROM series WHERE n < {count - 1}"
        numbers = f"(WITH RECURSIVE series(n) AS ({series}) SELECT n FROM series) numbers"
    since = f"n * {31 * DAY_MS // count}"
    texts = [f"'invoice/{INVOICE}'", "'' || n", "'posting'", "'insurance-bureau'"]
    groups = ["'H' || (n % 5000)", "'' || (310 + n % 3 * 40)", "'' || (460100 + n % 19)"]
    groups.append("'staff:' || (n % 200)")
    yield f"""INSERT INTO tally_entries SELECT {MONTH}, {", ".join(map(text, texts))},
        {MONTH}01 + {since} / {DAY_MS}, {START_MS} + {since}, n % 100000, 86400, 4,
        {", ".join(map(text, groups))} FROM {numbers}"""
    values = ["measure", text("'' || day"), "group0", "group1", "group2", "group3"]
    for split, value in enumerate(values, -2):
        yield f"""INSERT INTO tally_sums
            SELECT {split}, month, measure, unit, {value}, count(*), sum(fen), sum(seconds)
            FROM tally_entries GROUP BY 2, 3, 4, 5"""
    position, key, status = f"({FIRST_POSITION} + n)", text("'0:' || n"), text("'RECORDED'")
    yield f"""INSERT INTO invoice_rows (position, _segment, key, status, "amountFen")
        SELECT {position}, {position} / {SEGMENT} * {SEGMENT}, {key}, {status}, n % 100000
        FROM {numbers}"""
    for start in range(FIRST_POSITION, FIRST_POSITION + count, SEGMENT):
        yield f"INSERT INTO invoice_segments VALUES ({start}, 0)"


def fill_sqlite(desk: Desk, count: int) -> None:
    with contextlib.closing(sqlite3.connect(desk.home / "projection.sqlite")) as database:
        database.executescript("PRAGMA cache_size = -500000; PRAGMA synchronous = OFF")
        with database:
            for statement in statements(count, is_sqlite=True):
                database.execute(statement)


def fill_postgresql(server: str, count: int) -> None:
    psql = max(pathlib.Path("/usr/lib/postgresql").iterdir()) / "bin/psql"
    script = ";".join([*statements(count, is_sqlite=False), "ANALYZE"])
    subprocess.run(
        [psql, "-Xq", "-v", "ON_ERROR_STOP=1", server], input=script, text=True, check=True
    )


def start(world: World, desk: Desk) -> None:
    world.start()
    eventually(lambda: desk.ask("/v1/totals/invoice").body.get("count"))
    eventually(lambda: desk.ask("/v1/reports").status == 200)


def measure(desk: Desk, database: str, count: int) -> None:
    assert desk.done(PATHS["the month"])["reimbursed"]["count"] == count
    for name, path in PATHS.items():
        times = []
        for _ in range(5):
            begin = time.perf_counter()
            answer = desk.done(path)
            times.append(1000 * (time.perf_counter() - begin))
        part = "" if answer.get("complete", True) else f", of the newest {answer['count']:,}"
        print(f"{database}, {name}: {statistics.median(times):.0f} ms{part}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--records", type=int, default=1_000_000)
    count = parser.parse_args().records
    with postgresql() as server, contextlib.ExitStack() as stack:
        world = World("--desks", "insurance")
        stack.callback(world.end)
        desk = world.desk("insurance")
        world.start()
        world.yilian("invoice", "import", next(FIXTURES.glob("invoices/*-7766385917.xml")))
        start(world, desk)
        desk.kill()
        fill_sqlite(desk, count)
        start(world, desk)
        measure(desk, "SQLite", count)
        desk.kill()
        desk.configure(lambda settings: settings.update(postgresql=server))
        start(world, desk)
        desk.kill()
        fill_postgresql(server, count)
        start(world, desk)
        measure(desk, "PostgreSQL", count)


if __name__ == "__main__":
    main()
