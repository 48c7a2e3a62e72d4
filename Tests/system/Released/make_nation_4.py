"""Makes nation.tar.xz of 4491669e, by the steps of `make_nation_3.py` and some further ones.

`nation_4_steps.py` lists the work.

usage: isolated python3 make_nation_4.py FOLDER-WITH-THE-PROGRAMS NEW-ARCHIVE
"""

import json
from pathlib import Path

import make_nation_3 as earlier
from harness import NATION_4_RELEASE, read_json
from nation import HAINAN, desk_command, done, on, until
from nation_3_inputs import write
from nation_4_steps import (
    HOSPITAL,
    HOSPITAL_ACCOUNT,
    MOVING,
    PLAN,
    SEPTEMBER,
    SEPTEMBER_BATCH,
    STATIONS,
    STAYING,
    YEAR,
)
from nation_steps import ACCOUNT, review_batch

TABLES = {
    "terms": [
        "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位,预算,结余留用,超支分担",
        "310,100,95%,0.5,2,100%,是,4,30000,85%,15%",
    ],
    "hospitals": ["医疗机构,等级,系数", f"{HOSPITAL},三级,1.1"],
    "groups": ["病组编码,基准点数,次均费用,按床日", "FM19,100,10000,", "KF01,5,,是"],
    "grouped": ["结算ID,病组编码", "S1,FM19", "S2,FM19", "S3,FM19"],
    "findings": ["结算ID,规则,基金,扣款金额", "S1,R7,统筹,500"],
    "year-payees": ["医疗机构,收款人,收款账号", f"{HOSPITAL},示例医院,{HOSPITAL_ACCOUNT}"],
    "rights": ["角色,渠道,事项,范围", "社区经办,社区端,findPerson accountShow,本单位"],
    "units": [
        "身份证号,证件类型,统筹区,登记类别,登记编号,范围,开始日期",
        *(f"{unit},统一社会信用代码,460105,基层站点,S1,社区端,2025-01-01" for unit in STATIONS),
        *(f"{unit},统一社会信用代码,460105,事项权限,R1,社区经办,2025-01-01" for unit in STATIONS),
    ],
    "residents": [
        "身份证号,统筹区,险种,开始日期,社区编码",
        *(f"{person},460105,390,2025-01-01,{STATIONS[0]}" for person in (MOVING, STAYING)),
    ],
    "moves": ["身份证号,转出单位,转入单位", ",".join([MOVING, *STATIONS])],
}
# The total and the pooled share, in yuan.
STAYS = {"S1": (9000, 6300), "S2": (26000, 18200), "S3": (4000, 2800)}
BY_CLERK = "--as insurance --operator staff:H1"
BY_REVIEWER = "--as review-1 --operator staff:R1"


def further_inputs():
    for name, rows in TABLES.items():
        write(f"in/{name}.csv", "".join(f"{row}\n" for row in rows))
    write("in/stays.jsonl", "".join(f"{json.dumps(stay(name))}\n" for name in STAYS))
    manifest = read_json("in/nation.json")
    [hainan] = [chain["participants"] for chain in manifest["chains"] if chain["name"] == "hainan"]
    hainan["organisations"].append({"id": "hospital", "name": "示例医院", "region": "460000"})
    member = {"id": "hospital", "organisation": "hospital", "roles": ["governor"]}
    hainan["members"].append(member | {"region": "460000", "indexKey": False})
    register = {"kind": "institution", "prefix": HOSPITAL, "organisation": "hospital"}
    hainan["registers"].append(register)
    write("in/nation.json", manifest)


def stay(name):
    total, pooled = STAYS[name]
    facts = {
        "carePlace": "460100",
        "enrolmentPlace": "460100",
        "date": 20250910,
        "institution": HOSPITAL,
        "institutionName": "示例医院",
        "insurance": "310",
        "totalFen": 100 * total,
        "pooledFen": 100 * pooled,
        "cashFen": 100 * (total - pooled),
    }
    return {"name": f"460100:{name}", "facts": facts}


def publish(name, sort, *tables):
    files = " ".join(f"--file in/{table}.csv" for table in tables)
    terms = f"--sort {sort} --title 示例 --from 20250101 {files}"
    on("hainan", f"publication publish {name} {terms} {BY_CLERK}")
    on("hainan", f"publication approve {name} {BY_REVIEWER}")


def plan_and_cases():
    publish(PLAN, "plan", "terms", "hospitals", "groups")
    publish("460100:R7", "rule")
    on("hainan", "settlement import in/stays.jsonl")
    for table, sort in ("grouped", "BZ"), ("findings", "JH"):
        on("hainan", f"statement import in/{table}.csv --place 460100")
        on("hainan", f"statement confirm 460100:{sort}-202509-310-{HOSPITAL}-1 --as hospital")


def claim_and_review(period):
    done(HAINAN, f"{period}/claim", {"place": "460100"})
    for who in HAINAN, "hainan/review-1":
        done(who, f"{period}/payees", Path("in/year-payees.csv").read_bytes())
    done("hainan/review-1", f"{period}/review", {})


def september():
    claim_and_review(SEPTEMBER)
    done("hainan/review-2", f"{SEPTEMBER}/approve", {})
    on("hainan", f"month pay 202509 {SEPTEMBER_BATCH} --bank bank --account {ACCOUNT}")
    review_batch(SEPTEMBER_BATCH)


def year():
    on("hainan", f"publication value {PLAN} --through 202512 {BY_CLERK}")
    on("hainan", f"publication approve {PLAN}-DZ1 {BY_REVIEWER}")
    done(HAINAN, f"{YEAR}/claim", {"place": "460100"})
    on("hainan", f"statement confirm 460100:NQ-2025-310-{HOSPITAL}-1 --as hospital")
    claim_and_review(YEAR)


def stations():
    publish("460100:RIGHTS-1", "rule", "rights")
    for table in "units", "residents":
        on("hainan", f"account import in/{table}.csv {BY_CLERK}")
    on("hainan", f"account confirm in/residents.csv {BY_REVIEWER}")
    on("hainan", f"account move in/moves.csv {BY_CLERK}")
    for unit in STATIONS:
        user = f"{unit} --roles keeper,handler --staff {unit} --unit {unit} --program"
        token = desk_command(f"operator add {user} --home nation/hainan/desk-insurance")
        write(f"logins/hainan/{unit}.token", token)


def beijing_turns_all_on():
    """As a bureau does that wants no pause in its payments when it installs the next release."""
    changes = " ".join(f"--set {name}=on" for name in "patients enrolments staff authors".split())
    on("beijing", f"governance propose safeguards {changes} --as governor")
    for governor in "governor", "bank-governor":
        on("beijing", f"governance vote safeguards yes --as {governor}")
    until(
        "Beijing has all safeguards",
        lambda: on("beijing", "governance settings --json")["safeguards"].values(),
        all,
    )


def record_points():
    lines = [
        f"month show 2025 --stays --institution {HOSPITAL} --as hospital",
        f"statement show 460100:JH-202509-310-{HOSPITAL}-1 --as hospital",
        f"publication show {PLAN}-DZ1",
    ]
    earlier.record(
        "points",
        [
            *(f"{line} --json --dir nation/hainan" for line in lines),
            *(f"desk {HAINAN} {path}" for path in (SEPTEMBER, YEAR, "/v1/statement?limit=1000")),
        ],
    )


STEPS = [
    further_inputs,
    *earlier.WITH_ROUTERS,
    plan_and_cases,
    september,
    year,
    stations,
    earlier.papers_without_routers,
    beijing_turns_all_on,
    record_points,
    *earlier.RECORDING,
]

if __name__ == "__main__":
    earlier.make(NATION_4_RELEASE.name, STEPS)
