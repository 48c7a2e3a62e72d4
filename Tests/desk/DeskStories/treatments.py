"""Synthetic invoices and settlements of one hospital, for the chains of network/nation.json."""

import json

CODE = "46060126"
HOSPITAL = "H46010600077"
HOSPITAL_NAME = "海口市示例医院"
DIALECT = {
    "name": "coastal",
    "identifyingPlaces": ["Haian"],
    "fields": {"number": ["PiaoHao"], "payer.identifier": ["ShenFen"], "totalAmount": ["HeJi"]},
}


def invoice(number, payer="", name="林海", settlement="", phone="", region="460000", blue=None):
    """Of 600.00 yuan, of which the fund paid 400.00; with `blue`, the red invoice of that one."""
    sign = "-" if blue else ""
    fields = {
        "EInvoiceName": "医疗门诊收费票据(电子)",
        "EInvoiceCode": CODE,
        "EInvoiceNumber": f"{number:010}",
        "RandomNumber": "a1b2c3",
        "SupervisorAreaCode": region,
        "TotalAmount": f"{sign}600.00",
        "IssueDate": "20250915",
        "InvoicingPartyCode": HOSPITAL,
        "InvoicingPartyName": HOSPITAL_NAME,
        "PayerPartyType": "1",
        "PayerPartyCode": payer,
        "PayerPartyName": name,
        "RelatedInvoiceCode": CODE if blue else "",
        "RelatedInvoiceNumber": f"{blue:010}" if blue else "",
        "PhoneNumber": phone,
        "SettlementID": settlement,
        "FundPayAmount": f"{sign}400.00",
        "OwnPayAmount": f"{sign}200.00",
        "Item": f"<ItemName>治疗费</ItemName><ItemAmount>{sign}600.00</ItemAmount>",
    }
    body = "".join(f"<{tag}>{text}</{tag}>" for tag, text in fields.items() if text)
    return f'<?xml version="1.0" encoding="UTF-8"?><EInvoice>{body}</EInvoice>'.encode()


def in_dialect(file):
    """The same invoice, which only a reader with DIALECT understands."""
    for national, own in (
        (b"EInvoiceNumber", b"PiaoHao"),
        (b"PayerPartyCode", b"ShenFen"),
        (b"TotalAmount", b"HeJi"),
    ):
        file = file.replace(national, own)
    return file.replace(b"<EInvoice>", b"<EInvoice><Haian>1</Haian>")


def settlement(number, person="", name="林海", code="", fund=400, care="460100", enrolment=""):
    """A reply 2207, which names no invoice."""
    info = {
        "setl_id": number,
        "psn_no": code,
        "psn_name": name,
        "certno": person,
        "insutype": "310",
        "setl_time": "2025-09-15 10:00:00",
        "medfee_sumamt": "600.00",
        "hifp_pay": f"{fund}.00",
        "fund_pay_sumamt": f"{fund}.00",
        "acct_pay": "0.00",
        "psn_cash_pay": f"{600 - fund}.00",
    }
    message = {
        "infno": "2207",
        "infcode": "0",
        "mdtrtarea_admvs": care,
        "insuplc_admdvs": enrolment or care,
        "fixmedins_code": HOSPITAL,
        "fixmedins_name": HOSPITAL_NAME,
        "output": {"setlinfo": {key: value for key, value in info.items() if value}},
    }
    return json.dumps(message, ensure_ascii=False).encode()


def key(number):
    return f"{CODE}:{number:010}"
