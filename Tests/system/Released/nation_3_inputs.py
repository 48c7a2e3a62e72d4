"""Writes the invented papers from which `make_nation_3.py` makes its nation."""

import json
from pathlib import Path

from nation_3_steps import ACCOUNTS, HOSPITALS

CODE = "46060126"
CHARGE = "003101000010001-31010001"
HAIKOU, BEIJING = "460100", "110100"
# The region of each person's insurance, and the invoice's total in yuan.
PAPERS = {"typed": (BEIJING, 10000), "reserving": (BEIJING, 8000), "corrected": (BEIJING, 50000)}
REVERSED = {"written-off": (BEIJING, 2000), "recovered": (HAIKOU, 2200), "set-off": (HAIKOU, 2400)}
SETTLED = {"first": (HAIKOU, 1000), "second": (HAIKOU, 700), "visitor": (BEIJING, 500)}
CASES = PAPERS | REVERSED | SETTLED
# The hospital, and the yuan that the pooled fund and the personal account paid there.
SHARES = {
    "first": (HOSPITALS[0], 600, 150),
    "second": (HOSPITALS[1], 410, 0),
    "visitor": (HOSPITALS[0], 330, 0),
}
POLICY = """基金,险种,医疗类别,累计方式,起付线,年度限额,支付比例
统筹,310,门诊,年度,1800,20000,70%
统筹,310,住院,每次,1500,100000,70%
大病,310,住院,年度,5000,,50%
"""
PAPER = """票据代码,票据号码,开票日期,就诊日期,医疗类别,医疗机构,医疗机构名称,身份证号,姓名,金额,基金支付
{code},{number},2026-12-10,2026-12-10,住院,{hospital},示例医院,{person},{name},{yuan},0
"""
INVOICE = """<?xml version="1.0" encoding="UTF-8"?>
<EInvoice><Header><EInvoiceTag>CZ-EI-46</EInvoiceTag><Version>1.0</Version></Header>
<EInvoiceData><Main><EInvoiceName>医疗门诊收费票据(电子)</EInvoiceName>
<EInvoiceCode>{code}</EInvoiceCode><EInvoiceNumber>{number}</EInvoiceNumber>
<RandomNumber>210011</RandomNumber><SupervisorAreaCode>460000</SupervisorAreaCode>
<TotalAmount>{yuan}.00</TotalAmount><IssueDate>20261210</IssueDate><IssueTime>10:30:00</IssueTime>
<InvoicingParty><InvoicingPartyCode>{hospital}</InvoicingPartyCode>
<InvoicingPartyName>示例医院</InvoicingPartyName></InvoicingParty>
<PayerParty><PayerPartyType>1</PayerPartyType><PayerPartyCode>{person}</PayerPartyCode>
<PayerPartyName>{name}</PayerPartyName></PayerParty>
<MainExt><MedicalType>门诊</MedicalType><PhoneNumber>{phone}</PhoneNumber>
<MedicalInsuranceType>职工基本医疗保险</MedicalInsuranceType>{more}
<FundPayAmount>{pooled}.00</FundPayAmount><AccountPayAmount>{account}.00</AccountPayAmount>
<OwnPayAmount>{cash}.00</OwnPayAmount><SelfpaymentAmount>{own}.00</SelfpaymentAmount>
</MainExt></Main>
<Details><Item><ItemName>诊疗费</ItemName><ItemAmount>{yuan}.00</ItemAmount></Item></Details>
<AuxDetails><AuxItem><AuxItemRelatedName>诊疗费</AuxItemRelatedName>
<AuxItemCode>{charge}</AuxItemCode><AuxItemName>普通心电图检查</AuxItemName>
<AuxItemQuantity>{count}</AuxItemQuantity><AuxItemStd>100.00</AuxItemStd>
<AuxItemAmount>{yuan}.00</AuxItemAmount></AuxItem></AuxDetails></EInvoiceData></EInvoice>
"""


def write(file, content):
    text = (
        content if isinstance(content, str) else json.dumps(content, ensure_ascii=False, indent=1)
    )
    Path(file).write_text(text)


def visit_of(case):
    index, (region, yuan) = list(CASES).index(case), CASES[case]
    hospital, pooled, account = SHARES.get(case, (HOSPITALS[0], 0, 0))
    # The county code 99 is given to nobody.
    digits = f"{region[:4]}99198003{index + 1:02}500"
    weighted = sum(int(digit) * 2 ** (17 - place) for place, digit in enumerate(digits))
    return {
        "person": digits + "10X98765432"[weighted % 11],
        "name": "示例" + "甲乙丙丁戊己庚辛壬"[index],
        "phone": f"1990000100{index}",
        "region": region,
        "code": CODE,
        "number": 7000000000 + index,
        "hospital": hospital,
        "yuan": yuan,
        "pooled": pooled,
        "account": account,
    }


def cash(visit):
    return visit["yuan"] - visit["pooled"] - visit["account"]


def invoice(visit, **elements):
    more = "".join(f"<{tag}>{text}</{tag}>" for tag, text in elements.items())
    count, own = visit["yuan"] // 100, visit["yuan"] - visit["pooled"]
    return INVOICE.format(**visit, more=more, cash=cash(visit), charge=CHARGE, count=count, own=own)


def application(visit):
    return {
        "region": visit["region"],
        "insurance": "310",
        "applicant": {"name": visit["name"], "identityNumber": visit["person"]},
        "invoices": [f"{CODE}:{visit['number']}"],
        "payee": {"name": visit["name"], "account": f"99000{visit['phone']}"},
    }


def settlement(visit):
    """Message 4101 of the national interface."""
    return {
        "infno": "4101",
        "mdtrtarea_admvs": "460000",
        "insuplc_admdvs": visit["region"],
        "fixmedins_code": visit["hospital"],
        "fixmedins_name": "示例医院",
        "input": {
            "setlinfo": {
                "setl_id": f"4600{visit['number']}",
                "mdtrt_id": str(visit["number"]),
                "med_type": "11",
                "psn_name": visit["name"],
                "patn_cert_type": "01",
                "certno": visit["person"],
                "hi_type": "310",
                "insuplc": visit["region"],
                "bill_code": CODE,
                "bill_no": str(visit["number"]),
                "setl_begn_date": "2026-12-10",
                "setl_end_date": "2026-12-10",
                "psn_selfpay": f"{visit['yuan'] - visit['pooled']}.00",
                "psn_ownpay": "0.00",
                "acct_pay": f"{visit['account']}.00",
                "psn_cashpay": f"{cash(visit)}.00",
            },
            "payinfo": [{"fund_pay_type": "310100", "fund_payamt": f"{visit['pooled']}.00"}],
            "iteminfo": [{"med_chrgitm": "14", "amt": f"{visit['yuan']}.00"}],
        },
    }


def write_all():
    write("in/policy.csv", POLICY)
    write("in/higher-policy.csv", POLICY.replace("50%", "60%"))
    write("in/catalogue.csv", f"目录编码,甲乙类\n{CHARGE},甲\n")
    rows = "".join(f"{code},示例机构,{account}\n" for code, account in ACCOUNTS.items())
    write("in/payees.csv", f"医疗机构,收款人,收款账号\n{rows}")
    for case in CASES:
        visit = visit_of(case)
        number = visit["number"]
        if case in PAPERS:
            # A paper has no fee lines, so the handler states its deductions.
            write(f"in/{case}.json", application(visit) | {"uncoveredFen": 0})
            write(f"in/{case}.csv", PAPER.format(**visit))
        elif case in SETTLED:
            write(f"in/{case}.json", settlement(visit))
            text = invoice(visit, SettlementID=f"4600{number}", SettlementDate=20261210)
            write(f"in/{case}.xml", text)
        else:
            write(f"in/{case}.json", application(visit))
            write(f"in/{case}.xml", invoice(visit))
            red = visit | {"number": number + 100, "yuan": -visit["yuan"]}
            text = invoice(red, RelatedInvoiceCode=CODE, RelatedInvoiceNumber=number)
            write(f"in/{case}.red.xml", text)
    reissued = visit_of("set-off") | {"number": 7000000200, "yuan": 2700}
    write("in/reissued.xml", invoice(reissued))
    write("in/reissued.json", application(reissued))
