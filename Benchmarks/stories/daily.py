"""A bureau's day at Hainan: its commands in their order, and then its pages."""

import functools
import json
import pathlib
from collections.abc import Callable, Iterable, Iterator

import applicants
import deciding
from ageing import CODE, FILLER, Chain
from month import settlement

Command = tuple[str, list[str]]

PATIENT = applicants.person(9_000)
NUMBER = 7_900_000_000
INVOICE = f"{CODE}:{NUMBER}"
PAYER = f"--bank bank --account {deciding.ACCOUNT}"
HANDLER = "--operator staff:H1"
FIRST = "--as review-1 --operator staff:R1"
SECOND = "--as review-2 --operator staff:R2"
FACTS = {"agency": "bureau", "insurance": "310", "date": 20251009}
PAGES = {
    "a claim": "/claim/460000:L/trail",
    "its calculation": "/claim/460000:L/calculation",
    "an invoice": f"/invoice/{INVOICE}/trail",
    "claims": "/claim?limit=50",
    "settlements": "/settlement?limit=50",
    "a batch": "/lists/payment.batch/bank:460000:B",
    "a month": "/months/202501",
    "waiting steps": "/waiting",
    "debts": "/debts",
    "to-dos": "/todos",
    "reports": "/reports",
    "changes": "/changes?kind=claim&limit=20",
    "votes": "/votes",
    "the network": "/network",
    "the login": "/desk",
}


def command(line: str, remark: str = "") -> Command:
    words = line.split()
    return " ".join(words[: 3 if words[1] == "each" else 2]) + remark, words


class Day:
    def __init__(self, chain: Chain, persons: int = 100) -> None:
        self.chain = chain
        self.persons = persons
        self.institutions = max(1, persons // 4)
        self.files: pathlib.Path = chain.nation.files

    def write(self, name: str, lines: Iterable[object]) -> pathlib.Path:
        texts = (line if isinstance(line, str) else json.dumps(line) for line in lines)
        (self.files / name).write_text("\n".join(texts), "utf-8")
        return self.files / name

    def vouch(self, kind: str, step: str, name: str, reviewer: int) -> Command:
        """A reviewer's step with the version that the record has now."""
        version = json.loads(self.chain.yilian(kind, "show", name, "--facts", "--json"))["version"]
        person = f"--as review-{reviewer} --operator staff:R{reviewer}"
        return command(f"{kind} {step} {name} --based-on {version} {person}")

    def commands(self) -> Iterator[Command]:
        """The caller runs each command before it takes the next."""
        yield from self.one_patient()
        yield from self.many_claims()
        yield from self.batch()
        yield self.settlements()

    def one_patient(self) -> Iterator[Command]:
        _, policy = applicants.publish(self.chain.nation, "hainan")
        text = applicants.invoice_file(PATIENT, NUMBER).decode().replace(applicants.CODE, CODE)
        file = self.write("invoice.xml", [text])
        facts = FACTS | {"business": "SCATTERED", "totalFen": 57780, "askedFen": 57780}
        claim = {"name": "460000:L", "person": PATIENT, "facts": facts | {"invoices": [INVOICE]}}
        entry = f"enrolment CB-1 --person {PATIENT}"
        for line in (
            f"account open --person {PATIENT} --place 460100",
            f"account set {entry} --place 460100 --scope 310 --from 20230101 {HANDLER}",
            f"account confirm {entry} {FIRST}",
            f"account show --person {PATIENT}",
            f"invoice import {file} --owner insurance --as {FILLER}",
            f"invoice show {INVOICE} --as insurance",
            f"invoice list --person {PATIENT} --year 2025 --as insurance",
            f"claim import {self.write('claim.jsonl', [claim])} {HANDLER}",
            f"claim accept 460000:L {HANDLER}",
            f"claim assess 460000:L --policy {policy}/310 {HANDLER}",
            f"claim payee 460000:L --name 周伟 --account 6217000010012345678 {HANDLER}",
        ):
            yield command(line)
        yield self.vouch("claim", "review", "460000:L", 1)
        yield self.vouch("claim", "decide", "460000:L", 2)
        for line in (
            "claim show 460000:L",
            "claim trail 460000:L",
            f"account year --person {PATIENT} --year 2025",
        ):
            yield command(line)

    def many_claims(self) -> Iterator[Command]:
        persons = {n: applicants.person(9_000 + n) for n in range(1, self.persons + 1)}
        rows = [f"{person},460100,310,2025-01-01" for person in persons.values()]
        accounts = self.write("accounts.csv", ["身份证号,统筹区,险种,开始日期", *rows])
        facts = FACTS | {"business": "ALLOWANCE", "askedFen": 10_000}
        claims = [
            {
                "name": f"460000:C{n}",
                "person": one,
                "facts": facts | {"basis": f"filing/460000:F{n}"},
            }
            for n, one in persons.items()
        ]
        names = self.write("claims", (claim["name"] for claim in claims))
        rows = [f"P{n},C{n},示例人,99{n:014},100.00" for n in persons]
        payees = self.write("payees.csv", ["进账单号,受理单号,收款人,收款账号,金额", *rows])
        yield command(f"account import {accounts} {HANDLER}")
        yield command(f"claim import {self.write('claims.jsonl', claims)} {HANDLER}", " (many)")
        yield command(f"claim each accept {names} {HANDLER}")
        yield command(f"claim each assess {names} {HANDLER}")
        yield command(f"claim payees {payees} --place 460000 {HANDLER}")
        # No table confirms a person's account, so a reviewer types each.
        for n in persons:
            typed = f"claim payee 460000:C{n} --name 示例人 --account 99{n:014} {FIRST}"
            self.chain.yilian(*typed.split())
        total = f"--total {self.persons * 100}"
        yield command(f"claim confirm-basis --file {names} {total} {FIRST}")
        yield command(f"claim each review {names} {total} {FIRST}")
        yield command(f"claim each approve {names} {total} {SECOND}")

    def batch(self) -> Iterator[Command]:
        order, answer = self.files / "order", self.files / "answer"
        yield command(f"fund generate 460000:B {self.files}/payees.csv {PAYER} --date 20251010")
        yield command("fund accept 460000:B --operator staff:T1")
        for number, step in enumerate(("review", "recheck", "approve"), 1):
            yield self.vouch("fund", step, "460000:B", number)
        yield command(f"fund order 460000:B --account {deciding.ACCOUNT} --out {order}")
        yield command(f"fund receive 460000:B {order}")
        answer.write_bytes(deciding.bank_answer(order.read_bytes()))
        yield command(f"fund report 460000:B {answer}")
        yield command("statement check --bank bank --insurance 310 --period 202510 --records")

    def settlements(self) -> Command:
        (self.files / "month").mkdir()
        for index in range(self.institutions * 10):
            # Three visits of a person, each on another day.
            person = applicants.person(9_001 + index // 3 % self.persons)
            self.write(f"month/{index}.json", [settlement(202501, *divmod(index, 10), person)])
        return command(f"settlement import {self.files}/month")

    def month(self) -> Iterator[Command]:
        """These need the flows to have told finance of the settlements."""
        rows = [f"H46{number:09},示例医院,99{number:014}" for number in range(self.institutions)]
        payees = self.write("institutions.csv", ["医疗机构,收款人,收款账号", *rows])
        total = f"--total {self.institutions * 10 * 90}"
        yield command(f"month claim 202501 --place 460000 {HANDLER}")
        yield command(f"month payees 202501 {payees} {HANDLER}")
        yield command(f"month payees 202501 {payees} {FIRST}", " (second)")
        yield command(f"month review 202501 {total} {FIRST}")
        yield command(f"month approve 202501 {total} {SECOND}")
        yield command(f"month pay 202501 460000:M --fund pooled {PAYER}")

    def pages(self) -> Iterator[tuple[str, Callable[[], bytes]]]:
        """The main request of each page, as a browser sends it that has shown a page before."""
        desk = self.chain.nation.desk("hainan", "insurance")
        headers = self.chain.known_epoch()

        def load(path: str) -> bytes:
            with desk.open(f"/v1{path}", **headers) as response:
                body = response.read()
            assert response.status == 200, f"{path}: {body.decode()}"
            return body

        for name, path in PAGES.items():
            yield name, functools.partial(load, path)
