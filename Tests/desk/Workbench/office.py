"""One bureau with the positions of network/nation.json, and invented patients.

Its outside world is played here: finance records invoices, and hospitals report settlements.
"""

import base64
import functools
import json
import tempfile
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

import network
from network import FIXTURES
from waiting import eventually

NETWORK = network.FOLDER / "office"
HOME = NETWORK / "hainan"
PAYING, ITEM, HOSPITAL = "9900000000000009", "002501010150000-250101015", "H46010090001"
POLICY = "460000:MZ"
LOGINS = ("admin", "review-1", "review-2", "review-3", "treasurer", "treasurer-2", "bank")


class Patient:
    """The county code 99 is nobody's."""

    def __init__(self, name, born):
        digits = f"460199{born}101"
        weighted = sum(int(one) * 2 ** (17 - at) for at, one in enumerate(digits))
        self.name, self.number = name, digits + "10X98765432"[weighted % 11]
        self.account, self.phone = f"99000000{born}", f"199{born}"


def yilian(line, *files, by=None):
    signer = network.by(by) if by else ()
    return network.yilian(*line.split(), *files, *signer, home=HOME)


def written(name, text):
    (network.FOLDER / name).write_text(text, "utf-8")
    return network.FOLDER / name


def policy(percent):
    head = "基金,险种,累计方式,起付线,支付比例,开始日期"
    return written("门诊政策.csv", f"{head}\n统筹,310,每次,50,{percent}%,2025-01-01\n")


def start():
    chain = json.loads((FIXTURES / "../../network/nation.json").read_text())["chains"][0]
    chain["nodes"] = 1
    members = chain["participants"]["members"]
    for member in members:
        member.pop("partners", None)
        if "flows" in member:
            kept = ("attribute", "postings", "batches")
            member["flows"] = [one for one in member["flows"] if one in kept]
    members.append(members[-1] | {"id": "finance", "roles": ["issuer"], "indexKey": True})
    chain["participants"]["registers"].append({"prefix": "46", "organisation": "bureau"})
    manifest = {"standInProvider": "stand-in", "chains": [chain], "routers": [], "channels": []}
    base = network.ports.draw((0, 500, 750, 1000), 8)
    network.yilian(
        *f"network create --base-port {base}".split(),
        *("--manifest", written("office.json", json.dumps(manifest))),
        home=NETWORK,
    )
    network.yilian("network", "start", home=NETWORK)
    head = "医保目录编码,医保目录名称,收费项目等级,开始日期"
    catalogue = written("catalogue.csv", f"{head}\n{ITEM},示例诊疗项目,甲类,2025-01-01\n")
    facts = "--sort catalogue --title 医保目录 --from 20250101"
    yilian(f"publication publish 460000:ML {facts}", by="insurance")
    yilian("publication items 460000:ML", catalogue, by="insurance")
    network.vouch("publication", "approve", "460000:ML", "review-1", HOME)


def stop():
    """Keeps the logs under another name, so that the next story can start an office of its own."""
    network.yilian("network", "stop", home=NETWORK)
    NETWORK.rename(tempfile.mkdtemp(prefix="office-", dir=network.FOLDER))
    token.cache_clear()


def settings(login="admin"):
    desk = "bank" if login == "bank" else "insurance"
    return json.loads((HOME / f"desk-{desk}/desk.json").read_text())


def address(login="admin"):
    return f"http://127.0.0.1:{settings(login)['port']}"


def credentials(login):
    file = {"admin": "insurance/first", "manager": "insurance/second"}.get(login, f"{login}/first")
    password = (HOME / f"desk-{file}-password").read_text().strip()
    return "admin" if login == "bank" else login, password


def answer(login, path, body=None, token=None):
    """The status and the JSON of a request."""
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    data = None if body is None else json.dumps(body).encode()
    try:
        response = build_opener(ProxyHandler({})).open(
            Request(f"{address(login)}/v1{path}", data, headers), timeout=600
        )
    except HTTPError as refusal:
        response = refusal
    with response:
        return response.status, json.load(response)


@functools.cache
def token(login):
    operator, password = credentials(login)
    return answer(login, "/sessions", {"operator": operator, "password": password})[1]["token"]


def call(login, path, body=None):
    status, found = answer(login, path, body, token(login))
    assert status == 200, (path, found)
    return found


def value(record):
    return call("admin", f"/{record}")["value"]


def step(login, record, name, **body):
    return call(login, f"/{record}/{name}", body | {"version": value(record)["head"]["version"]})


def reaches(record, status):
    eventually(lambda: value(record)["status"] == status)


def enrol(patient):
    owner = f"--person {patient.number}"
    yilian(f"account open {owner} --place 460100 --insurance 310 --name {patient.name}")
    entry = f"enrolment CB-1 {owner}"
    yilian(f"account set {entry} --place 460100 --scope 310 --from 20250101", by="insurance")
    yilian(f"account confirm {entry}", by="review-1")


def invoice(number, patient, yuan, day=20250910, reverses=None):
    """Finance records an outpatient's invoice, or with `reverses` a red one."""
    related = reverses and (
        "<RelatedInvoiceCode>46060125</RelatedInvoiceCode>"
        f"<RelatedInvoiceNumber>{reverses}</RelatedInvoiceNumber>"
    )
    text = f"""<?xml version="1.0" encoding="UTF-8"?>
<EInvoice><Header><EInvoiceTag>CZ-EI-46</EInvoiceTag><Version>1.0</Version></Header>
<EInvoiceData><Main><EInvoiceName>医疗门诊收费票据(电子)</EInvoiceName>
<EInvoiceCode>46060125</EInvoiceCode><EInvoiceNumber>{number}</EInvoiceNumber>
<RandomNumber>a1b2c3</RandomNumber><SupervisorAreaCode>460000</SupervisorAreaCode>
<TotalAmount>{yuan:.2f}</TotalAmount><IssueDate>{day}</IssueDate><IssueTime>10:30:00</IssueTime>
<InvoicingParty><InvoicingPartyCode>{HOSPITAL}</InvoicingPartyCode>
<InvoicingPartyName>海口示例第一医院</InvoicingPartyName></InvoicingParty>
<PayerParty><PayerPartyType>1</PayerPartyType><PayerPartyCode>{patient.number}</PayerPartyCode>
<PayerPartyName>{patient.name}</PayerPartyName></PayerParty>
<MainExt><MedicalType>门诊</MedicalType>
<MedicalInsuranceType>职工基本医疗保险</MedicalInsuranceType>{related or ""}</MainExt></Main>
<Details><Item><ItemName>诊疗费</ItemName><ItemAmount>{yuan:.2f}</ItemAmount></Item></Details>
<AuxDetails><AuxItem><AuxItemRelatedName>诊疗费</AuxItemRelatedName>
<AuxItemCode>{ITEM}</AuxItemCode><AuxItemName>示例诊疗项目</AuxItemName>
<AuxItemQuantity>{-1 if reverses else 1}</AuxItemQuantity><AuxItemStd>{abs(yuan):.2f}</AuxItemStd>
<AuxItemAmount>{yuan:.2f}</AuxItemAmount></AuxItem></AuxDetails></EInvoiceData></EInvoice>
"""
    yilian("invoice import --as finance --owner insurance", written("invoice.xml", text))
    return f"46060125:{number}"


def record_month(patient):
    """September 2025 of two hospitals. One settlement differs from its invoice."""
    first = {"institution": HOSPITAL, "institutionName": "海口示例第一医院", "insurance": "310"}
    second = {"institution": "H46020090002", "institutionName": "三亚示例第二医院"}
    differing = {"invoice": invoice(7000000010, patient, 500, 20250920)}
    lines = []
    for number, (facts, pooled) in enumerate(
        [
            (first | differing, 17_952),
            (first, 95_962),
            (second | {"insurance": "310"}, 41_000),
            (second | {"insurance": "390"}, 23_000),
        ]
    ):
        facts = facts | {"carePlace": "460100", "enrolmentPlace": "460100", "date": 20250920}
        facts |= {"totalFen": pooled + 10_000, "pooledFen": pooled, "cashFen": 10_000}
        lines.append(json.dumps({"name": f"460100:S{number}", "facts": facts}))
    yilian("settlement import", written("month.jsonl", "\n".join(lines)), by="insurance")


def claim(number, patient, key):
    record = f"claim/460000:{number}"
    body = {
        "applicant": {"name": patient.name, "identityNumber": patient.number},
        "payee": {"name": patient.name, "account": patient.account},
        "region": "460100",
        "insurance": "310",
        "invoices": [key],
    }
    granted = call("admin", f"/{record}/calculate", body)["calculation"]["grantedFen"]
    call("admin", f"/{record}/make", body | {"grantedFen": granted})
    return record


def approve(record, patient=None):
    payee = {"holder": patient.name, "account": patient.account} if patient else {}
    step("review-1", record, "pass", **payee)
    step("review-2", record, "decide")
    reaches(record, "APPROVED")
    return record


def pick(number, *claims):
    record, names = f"fund/460000:{number}", [one.split("/")[1] for one in claims]
    call("treasurer", f"/{record}/pick", {"bank": "bank", "account": PAYING, "claims": names})
    reaches(record, "ACCEPTED")
    return record


def review(batch):
    for number, name in enumerate(("review", "recheck", "approve"), 1):
        step(f"review-{number}", batch, name)


def order(batch):
    return base64.b64decode(step("treasurer", batch, "orderFile", account=PAYING)["file"])


def all_paid(file):
    """The bank's answer to an order."""
    head, *lines = file.decode("gb18030").splitlines()
    return "\r\n".join([head, *(f"{line}|0000|" for line in lines), ""]).encode("gb18030")


def pay(number, *claims):
    batch = pick(number, *claims)
    review(batch)
    (network.FOLDER / "answer.txt").write_bytes(all_paid(order(batch)))
    yilian(f"fund report 460000:{number}", network.FOLDER / "answer.txt")
    return batch
