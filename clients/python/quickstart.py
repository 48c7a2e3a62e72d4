"""Makes a claim at a desk, or records an invoice, and proves it.

Arguments: URL TOKEN-FILE GENESIS (--claim NUMBER | INVOICE)
The claim is that of docs/guides/desk.md, which also prepares a network for it.
"""

import sys
from pathlib import Path

from yilian import Desk, Verifier, fields


def make_claim(desk: Desk, number: str) -> None:
    key = f"460000:{number}"
    application = fields.ClaimCalculate(
        applicant={"name": "周伟", "identityNumber": "460106201101199865"},
        region="460100",
        insurance="310",
        invoices=["46060125:3361672518"],
        payee={"name": "周伟", "account": "6217000010012345678"},
    )
    answer = desk.routes.claim_calculate(key, application)
    if "problem" in answer:
        sys.exit("{code}: {field} is '{value}': {remedy}".format_map(answer["problem"]))
    granted = fields.ClaimMake(**application, grantedFen=answer["calculation"]["grantedFen"])
    desk.routes.claim_make(key, granted)

    # The patient knows only the number. The option `region` completes it.
    claim = desk.show("claim", number)
    if claim is None:
        sys.exit(f"{key} is not on the ledger")
    Path("proof.bundle").write_bytes(claim.proof)
    fen = claim.value["facts"]["assessment"]["grantedFen"]
    print("proven", claim.key, claim.value["status"], fen)


def record_invoice(desk: Desk, file: Path) -> None:
    for row in desk.record("invoice", file.read_bytes()):
        if row.record:
            Path("proof.bundle").write_bytes(row.record.proof)
            print("proven", row.key, row.record.value["facts"]["amountFen"])


is_claim = sys.argv[4:5] == ["--claim"]
if len(sys.argv) != (6 if is_claim else 5):
    sys.exit(__doc__)
url, (token, genesis) = sys.argv[1], map(Path, sys.argv[2:4])
desk = Desk(url, token.read_text().strip(), Verifier(genesis.read_bytes()), region="460000")
if is_claim:
    make_claim(desk, sys.argv[5])
else:
    record_invoice(desk, Path(sys.argv[4]))
