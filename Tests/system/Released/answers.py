"""Records the answers of a release, and compares the answers of later programs with them.

Answers must be equal, except for added fields, the newest header, and the wording of sentences.
As a program, it records the answers to the queries on standard input.

usage: answers.py FOLDER-WITH-THE-PROGRAMS GROUP
"""

import json
import re
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path
from urllib.parse import quote

from harness import digest, eventually, expect, failed, read_json, use_programs, web, yilian

# Fields that say under which header an answer was proven, which is the newest.
ANCHORS = frozenset({"proven", "provenHeight", "headerHash", ".answer.height"})
# Sentences for people may be reworded; their numbers stay.
PROSE = r"\.(caveats|changes|claim|detail|facts|obstacle|outcome|words)(\[\d+\])?$"


def secret(name):
    return Path("province", name).read_text().strip()


def ask(query, network=""):
    """A query is `desk PORT TOKEN-FILE PATH [HEADER:VALUE]`, or arguments of `yilian`.

    Among the arguments, @ stands for where files are saved.
    """
    words = query.split()
    if words[0] == "desk":
        headers = {name: quote(value) for name, value in (word.split(":") for word in words[4:])}
        status, answer = web(words[1], words[3], secret(words[2]), None, headers)
        if status != 200:
            answer = {"code": answer.get("code")}
        return {"status": status, "answer": answer}
    with tempfile.TemporaryDirectory(dir=".") as folder:
        line = " ".join(f"{folder}/out" if word == "@" else word for word in words)
        if network and "--dir" not in words:
            line += f" --dir {network}"
        done = yilian(line)
        found = {"exit": done.returncode}
        if "@" in words:
            found["files"] = sorted(digest(f) for f in Path(folder).rglob("*") if f.is_file())
        if "--json" in words and done.stdout:
            found["answer"] = json.loads(done.stdout)
        return found | {"said": done.stderr.strip()}


def network_of(group):
    return "" if group in ("files", "observer") else group.split("-")[0]


def recorded(group):
    return read_json(f"answers/{group}.json")


def record(group, queries):
    kept = {query: ask(query, network_of(group)) for query in queries}
    for query, found in kept.items():
        print(f"? {query} -> {found.get('exit', found.get('status'))} {found.pop('said', '')}")
        found["answer"] = without_proofs(found.get("answer"))
    Path(f"answers/{group}.json").write_text(json.dumps(kept, ensure_ascii=False, indent=1))


def without_proofs(answer):
    if isinstance(answer, dict):
        names = [name for name in answer if name not in ("proof", "proofs")]
        return {name: without_proofs(answer[name]) for name in names}
    return [without_proofs(value) for value in answer] if isinstance(answer, list) else answer


def is_past(text):
    return datetime.fromisoformat(text).timestamp() < time.time()


def has_lapsed(name, old, new):
    """Whether a field differs only because time has passed since it was recorded."""
    if name.startswith("lock"):  # A lock is shown while it holds.
        return "lockExpires" in old and is_past(old["lockExpires"])
    if name in ("status", "state"):  # An open proposal, or a recognised identity, after its year.
        end = old.get("deadline") or old.get("statement", {}).get("validUntil")
        return end and is_past(end) and new.get(name) == "expired"
    return False


def repeated_fields(answer):
    """The fields that stored answers have beside a proven state, with that state's values."""
    for name, height in ("proven", "provenHeight"), ("state", "height"):
        state = answer.get(name)
        if isinstance(state, dict) and "headerHash" in state:
            return {height: state["height"], "headerHash": state["headerHash"]}
    return {}


def differences(old, new, path="", anchors=ANCHORS):
    if isinstance(old, dict) and isinstance(new, dict):
        new = repeated_fields(new) | new
        for name, value in old.items():
            is_anchor = name in anchors or f"{path}.{name}" in anchors
            if (name in new and is_anchor) or has_lapsed(name, old, new):
                continue
            if name in new:
                yield from differences(value, new[name], f"{path}.{name}", anchors)
            elif value is not None:
                yield f"{path}.{name} is gone"
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, pair in enumerate(zip(old, new)):
            yield from differences(*pair, f"{path}[{index}]", anchors)
    elif isinstance(old, list) and isinstance(new, list):
        yield f"{path} had {len(old)} entries, and has {len(new)}"
    elif isinstance(old, str) and isinstance(new, str) and " " in old and re.search(PROSE, path):
        if sorted(re.findall(r"\d+", old)) != sorted(re.findall(r"\d+", new)):
            yield f"{path} said {old!r}, and says {new!r}"
    elif old != new or type(old) is not type(new):
        before, after = (json.dumps(value, ensure_ascii=False)[:120] for value in (old, new))
        yield f"{path} was {before}, and is {after}"


def expect_same(what, answer, differences_of, seconds):
    """Asks again for so many seconds while the answer differs."""
    found = []

    def is_same():
        new = answer()
        found[:] = differences_of(new)
        if found and new.get("said"):
            found.insert(0, new["said"])
        return not found

    expect(what, eventually(is_same, seconds), "; ".join(found[:4]))


def compare(group, anchors=ANCHORS):
    # A saved proof names the header that it was saved with.
    anchors = () if group == "files" else anchors

    def compare_one(query, old):
        expect_same(
            f"{group}: {query}",
            lambda: ask(query, network_of(group)),
            lambda new: differences(old, new, anchors=anchors),
            # A desk may rebuild its projection first.
            seconds=10 if query.startswith("desk") and not failed else 0,
        )

    kept = recorded(group)
    # Opening a record adds to its trail, so those queries keep their order.
    with ThreadPoolExecutor(1 if group.endswith("opened") else 2) as pool:
        list(pool.map(compare_one, kept.keys(), kept.values()))


if __name__ == "__main__":
    use_programs(sys.argv[1])
    record(sys.argv[2], sys.stdin.read().splitlines())
