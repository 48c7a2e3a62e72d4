"""Makes the vectors; scripts/make-vectors runs it. It shares no code with the clients."""

import json
import sys
from pathlib import Path

from vectors import SUITES

from . import headers, items, network, steps, syntax
from .book import Book


def lines(elements):
    return "[\n" + ",\n".join(json.dumps(each, separators=(",", ":")) for each in elements) + "\n]"


work, port = Path(sys.argv[1]), int(sys.argv[2])
out = Path(sys.argv[3])
all_steps = []
for suite in SUITES:
    chain, bundles = network.record(work / suite, suite, port)
    book = Book(chain, bundles)
    chapters = [headers.signatures, headers.keys, items.alterations]
    if suite == "sm":  # The other checks do not depend on the suite.
        chapters += [
            headers.certificates, headers.headers, headers.links, headers.lists, items.values,
            items.absences, items.trails, items.records, items.consistency, syntax.bundles,
            syntax.records, syntax.genesis]
    for chapter in chapters:
        chapter(book, chain)
    genesis, cases = json.dumps(chain.genesis.decode()), lines(book.cases)
    (out / f"{suite}.json").write_text(f'{{"genesis":{genesis},\n"cases":{cases}}}\n')
    all_steps.append(f'"{suite}":{lines(steps.steps(chain, bundles))}')
    print(f"{suite}: {len(book.cases)} cases")
(out / "steps.json").write_text("{" + ",\n".join(all_steps) + "}\n")
