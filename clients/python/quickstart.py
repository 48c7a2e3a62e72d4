"""Records an invoice at a desk, and proves it. Arguments: URL TOKEN-FILE GENESIS INVOICE"""

import sys
from pathlib import Path

from yilian import Desk, Verifier

if len(sys.argv) != 5:
    sys.exit(__doc__)
url, (token, genesis, invoice) = sys.argv[1], map(Path, sys.argv[2:])
desk = Desk(url, token.read_text().strip(), Verifier(genesis.read_bytes()))
for row in desk.record("invoice", invoice.read_bytes()):
    if row.record:
        Path("proof.bundle").write_bytes(row.record.proof)
        print("proven", row.key, row.record.value["facts"]["amountFen"])
