"""Compares the answers of a stored nation with those that its release gave."""

import base64
import hashlib
import json

import answers
from answers import ANCHORS, differences, recorded, without_proofs
from harness import failed
from nation import HAINAN, age_in_days, application, call, each, page, patient, story

# These may differ too: a desk's position in the log, the last login, how often a flow has opened a
# record, and advice for people.
LOOSE = ANCHORS | {"projection", "cursor", "loginMs", "openings", "remedy"}


def stored(who, kind):
    return {
        hit["key"]: hit["value"]
        for hit in recorded("desks")[f"desk {who} /v1/{kind}?limit=1000"]["answer"]["records"]
    }


def ask(query):
    """`desk WHO PATH`, `open WHO KIND KEY`, `patient PATH`, or arguments of yilian."""
    sort, *words = query.split()
    if sort == "desk":
        status, answer = call(*words)
        return {
            "status": status,
            "answer": without_proofs(answer) if status == 200 else {"code": answer.get("code")},
        }
    if sort == "open":
        status, answer = call(words[0], f"/v1/{words[1]}/{words[2]}/open", {"purpose": "核对"})
        files = [
            hashlib.sha256(base64.b64decode(file["content"])).hexdigest()
            for file in answer.get("files", [])
        ]
        return {"status": status, "files": files, "said": answer.get("code", "")}
    if sort == "patient":
        return {
            "status": 200,
            "answer": page(words[0], patient()["token"], {} if "requests" in words[0] else None),
        }
    return without_proofs(answers.ask(query))


def correct(query, old):
    """7b7eea7b explains a paid claim by the raised policy. The bank paid 39,475 yuan, at 50%."""
    if query.endswith("/110000:LX-corrected/calculation"):
        (visit,) = old["answer"]["visits"]
        visit["grantedFen"] = 3_947_500
        visit["steps"][1].update(bands="50%", bandedFen=552_500, dueFen=552_500)


def comparable(query, old, new):
    """A running desk may add events and to-dos, and reorder a search. Old entries must stay."""
    old, new = (json.loads(json.dumps(one)) for one in (old, new))
    correct(query, old)
    for answer in old.get("answer"), new.get("answer"):
        if isinstance(answer, dict):
            answer.pop("caveats", None)
        if isinstance(answer, dict) and query.startswith("desk"):
            for hit in answer.get("records", []) if "/v1/account" in query else []:
                # Each login of the patient replaces them. The nodes were asked before.
                hit["value"].update(check=None, signed=None)
            # Hainan's desk tries to post `double` again, and has no to-do for it meanwhile.
            if HAINAN in query and "double" in story["claims"]:
                answer["todos"] = [
                    todo for todo in answer.get("todos", []) if todo["rule"] != "postings"
                ]
                for hit in answer.get("records", []):
                    if hit["key"] in application("double")["invoices"]:
                        hit["value"] = hit["value"]["facts"]
            for name, key in ("records", "key"), ("todos", "id"), ("events", "sequence"):
                if name in answer:
                    answer[name] = {str(entry.get(key)): entry for entry in answer[name]}
        # The page may leave out the programs' own steps.
        if isinstance(answer, dict) and query.startswith("patient"):
            answer["readings"] = [
                reading for reading in answer.get("readings", []) if "consent" in reading
            ]
            for claim in answer.get("claims", []):
                claim["steps"] = [
                    step
                    for step in claim["steps"]
                    if step["operation"] in ("submit", "assess", "review", "paid")
                ]
    return old, new


def compare(group):
    anchors = () if group == "files" else LOOSE
    kept = recorded(group)
    # The consents last a year.
    if age_in_days() > 364:
        for lapsed in "patient /v1/requests", "patient /v1/readings":
            kept.pop(lapsed, None)

    def compare_one(query):
        answers.expect_same(
            f"{group}: {query}",
            lambda: ask(query),
            lambda new: differences(*comparable(query, kept[query], new), anchors=anchors),
            # A desk may rebuild its projection first.
            seconds=60 if group == "desks" and not failed else 0,
        )

    each(compare_one, kept)
