"""Synthetic invoices, publications and applications for the chains of network/nation.json."""

import hashlib
import itertools
import json
import re

from deciding import done
from waiting import eventually
from world import FIXTURES, by

CODE = "46060125"
PROVINCES = {"beijing": "110000", "hainan": "460000"}
# The grant for each invoice, by the catalogue and the policy that `publish` makes.
GRANTED_FEN = 28_320
CATALOGUE = (FIXTURES / "applications/catalogue.csv").read_text("utf-8")
BENEFIT = {"deductibleFen": 5_000, "tiers": [{"ratioBp": 8_000}]}
_numbers = itertools.count(7_000_000_001)


def person(index):
    """An identity number with its check digit."""
    digits = f"11010119{70 + index // 1000:02}0307{index % 1000:03}"
    rest = sum(int(digit) * 2 ** (17 - place) for place, digit in enumerate(digits)) % 11
    return digits + "10X98765432"[rest]


def invoice_file(payer, number, settlement=None):
    """The patient paid all of it, unless it states a settlement."""
    (sample,) = (FIXTURES / "invoices").glob("0005-*")
    text = sample.read_text("utf-8").replace("3361672518", str(number))
    text = text.replace("460106201101199865", payer)
    text = re.sub("<PhoneNumber>.*</PhoneNumber>", "", text)
    if settlement:
        return text.replace("4600202502543829035649", settlement).encode()
    return re.sub("<SettlementID>.*</OtherPayAmount>", "", text).encode()


def invoice_name():
    """One that nobody has recorded yet."""
    return f"{CODE}:{next(_numbers)}"


def record_invoice(nation, payer, name=None, settlement=None):
    """Records an invoice on the finance chain, and gives its name."""
    name = name or invoice_name()
    file = invoice_file(payer, name.split(":")[1], settlement)
    nation.desk("finance", "finance").done("/v1/invoice", file)
    return name


def publish_one(nation, chain, number, sort, content):
    name = f"{PROVINCES[chain]}:{number}"
    file = nation.files / ("items.csv" if sort == "catalogue" else "items.jsonl")
    file.write_text(content, "utf-8")
    options = ["--sort", sort, "--title", number, "--from", 20250101]
    nation.yilian(chain, "publication", "publish", name, *options)
    nation.yilian(chain, "publication", "items", name, file)
    nation.approve(chain, name)
    return name


def policy(insurance="310"):
    return json.dumps({"code": insurance, "term": {"fromDate": 20250101, "benefit": BENEFIT}})


def publish(nation, chain, policy_number="DY"):
    """A province's catalogue, and its policy for the insurance 310. Gives their names."""
    return [
        publish_one(nation, chain, "YP", "catalogue", CATALOGUE),
        publish_one(nation, chain, policy_number, "policy", policy()),
    ]


def enrol(nation, chain, *persons, insurance="310"):
    """A registrar enters the enrolments in the province's first city, and a reviewer confirms them."""
    city = f"{PROVINCES[chain][:2]}0100"
    rows = [f"{person},{city},{insurance},2024-01-01" for person in persons]
    file = nation.files / "enrolments.csv"
    file.write_text("\n".join(["身份证号,统筹区,险种,开始日期", *rows]), "utf-8")
    nation.yilian(chain, "account", "import", file, *by("insurance"))
    nation.yilian(chain, "account", "confirm", file, *by("review-1"))


def application(number, applicant, invoices, region="110100", **fields):
    """It has no check yet."""
    return {
        "number": number,
        "applicant": {"name": "周伟", "identityNumber": applicant},
        "region": region,
        "insurance": "310",
        "invoices": invoices,
        "payee": {"name": "周伟", "account": "6217000010012345678"},
    } | fields


def digest(body):
    """As docs/guides/formats.md defines it."""

    def lines(*texts):
        return hashlib.new("sm3", "".join(f"{text}\n" for text in texts).encode()).hexdigest()

    applicant, payee = body["applicant"], body["payee"]
    return lines(
        "yilian application 1",
        body["number"],
        applicant["identityNumber"],
        body["region"],
        body["insurance"],
        ",".join(body["invoices"]),
        ",".join(body.get("settlements", [])),
        lines(applicant["name"], payee["name"], payee["account"]),
    )


def code_by_sms(nation, body):
    """The evidence of an applicant who got an SMS from the national desk's provider."""
    applicant = body["applicant"]
    phone = {"phone": "13800000000"}
    asked = phone | {"person": applicant["identityNumber"], "name": applicant["name"]}
    sent = done(nation.desk("national", "insurance"), "/v1/identity/codes", asked)
    return phone | {"means": "sms", "challenge": sent["challenge"], "code": "123456"}


def verifying(nation, body):
    """The national desk has its provider check the applicant."""
    return body | {"verify": code_by_sms(nation, body)}


def apply(nation, body):
    """Sends an application, and gives the name of its claim."""
    desk = nation.desk("national", "insurance")
    return done(desk, "/v1/applications", verifying(nation, body))["claim"]


def progress(nation, number, *statuses):
    """The national desk's answer, once it has one of the statuses."""
    desk = nation.desk("national", "insurance")

    def reached():
        body = desk.ask(f"/v1/applications/{number}").body
        return body.get("status") in statuses and body

    return eventually(reached)
