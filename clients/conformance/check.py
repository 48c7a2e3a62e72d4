"""Compares the verdicts of four verifiers with the vectors. scripts/test-clients runs it."""

import argparse
import functools
import hashlib
import itertools
import json
import random
import subprocess
import sys
import tempfile
from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import legacy
import mutants
import oracle
import records
import vectors

JUDGES = {
    "Python": [sys.executable, "-B", "conformance/judge.py"],
    "JavaScript": ["node", "conformance/judge.mjs"],
    "Java": ["java", "-XX:TieredStopAtLevel=1", "Judge"],
}
EXAMPLES = [
    [sys.executable, "-B", "python/example.py"], ["node", "javascript/example.js"],
    ["java", "Example"],
]


def ask(command, cases):
    questions = [{key: case[key] for key in case if key != "verdict"} for case in cases]
    lines = [json.dumps(each, default=lambda data: b64encode(data).decode()) for each in questions]
    output = subprocess.check_output(command, input="\n".join(lines).encode())
    return [json.loads(line) for line in output.splitlines()]


def report(title, results):
    """Prints how triples of name, found and expected compare; returns whether all are equal."""
    wrong = [result for result in results if result[1] != result[2]]
    for name, found, expected in wrong:
        print(f"✘ {title}: {name}\n  found    {found}\n  expected {expected}")
    print(f"{title}: {len(results) - len(wrong)} of {len(results)} as expected", flush=True)
    return bool(results) and not wrong


def client_cases(named):
    """Yields cases for the parts that `yilian verify` lacks: limits, and asking about an asset."""
    case = named["sm/two-epochs-later"]
    exact = {"bytes": len(case["bundle"]), "items": 1, "signatures": 3 + 3 + 2}
    yield case | {"name": "at all limits", "limits": exact}
    too_large = {"verdict": {"refused": "tooLarge"}}
    for limit, most in exact.items():
        yield case | too_large | {"name": f"too many {limit}", "limits": exact | {limit: most - 1}}
    flood = case | too_large | {"name": "a flood of items", "bundle": b"\x08\1" + b"\x1a\0" * 65_537}
    yield flood
    yield flood | {"limits": exact | {"bytes": 1 << 20, "items": 65_537}}
    case = named["sm/many-items"]
    for fact in case["verdict"]["proven"]["facts"][-3:]:
        namespace, key = (fact.get("current", fact)[part] for part in ("namespace", "key"))
        yield case | {"about": [namespace, key], "verdict": {"proven": fact}}
        for other in [namespace + "s", key], [namespace, key + "s"]:
            yield case | {"about": other, "verdict": {"refused": "otherAnswer"}}


def repeated_cases(named):
    """Yields cases for a verifier that has seen the true links, and then the case itself."""
    for case in [*named.values(), *client_cases(named)]:
        if "link" in case["name"] or "epoch" in case["name"] or "limits" in case:
            true = named.get(f"{case['name'].split('/')[0]}/two-epochs-later", case)
            earlier = [true["bundle"], case["bundle"]]
            yield case | {"name": f"{case['name']}, again", "earlier": earlier}


def other_chain_cases(named):
    """Yields true proofs with the genesis file of another chain. The refusal names their own."""
    for own, other in itertools.product(vectors.SUITES, repeat=2):
        genesis = named[f"{other}/trail"]["genesis"] + (b" " if own == other else b"")
        for name in "trail", "two-epochs-later":
            case = named[f"{own}/{name}"]
            chain = case["verdict"]["proven"]["header"]["chain_id"]
            yield case | {
                "name": f"{case['name']} at a chain of {other}", "genesis": genesis,
                "names": True, "verdict": {"refused": "otherChain", "chain": chain}}


def step_results(named):
    for suite, steps in json.loads((vectors.FOLDER / "steps.json").read_bytes()).items():
        for step in steps:
            name, message = f"{suite}/{step['name']}", bytes.fromhex("".join(step["message"]))
            if "digest" in step:
                digest = hashlib.new("sm3" if suite == "sm" else "sha256", message).hexdigest()
                yield name, digest, step["digest"]
            if "found_in" in step:
                result = bytes.fromhex(step.get("signature") or step["digest"])
                yield name, result in named[f"{suite}/{step['found_in']}"]["bundle"], True


def example_results(case):
    trail = case["verdict"]["proven"]["facts"][0]
    expected = "".join("{sequence} {operation} {actor}\n".format(**e) for e in trail["events"])
    with tempfile.TemporaryDirectory() as folder:
        arguments = [*vectors.unpack(case, Path(folder)), trail["current"]["key"]]
        for command in EXAMPLES:
            yield command[-1], subprocess.check_output(command + arguments, text=True), expected


def check_vectors(yilian, cases):
    named = {case["name"]: case for case in cases}
    yield report("steps", list(step_results(named)))
    with ThreadPoolExecutor(2) as pool:
        answers = zip(cases, pool.map(lambda case: oracle.judge(yilian, case), cases))
    yield report("yilian verify", [
        (case["name"], found, oracle.as_shown(case["verdict"])) for case, found in answers])
    foreign = list(other_chain_cases(named))
    yield report("yilian verify, other chains", [
        (case["name"], oracle.judge(yilian, case), {"refused": "otherChain"}) for case in foreign])
    cases = cases + list(client_cases(named)) + list(repeated_cases(named)) + foreign
    for title, command in JUDGES.items():
        answers = zip(cases, ask(command, cases), strict=True)
        yield report(title, [(case["name"], found, case["verdict"]) for case, found in answers])
    yield from check_legacy(yilian, list(legacy.cases()))
    judges = {title: functools.partial(ask, command) for title, command in JUDGES.items()}
    ask_acts = functools.partial(ask, ["node", "conformance/acts.mjs"])
    yield from itertools.starmap(report, records.results(yilian, judges, ask_acts))
    yield report("examples", list(example_results(named["sm/trail"])))


def check_legacy(yilian, cases):
    shown = [oracle.judge(yilian, case) for case in cases]
    for title, command in JUDGES.items():
        answers = zip(cases, ask(command, cases), shown, strict=True)
        yield report(f"{title} and yilian verify, legacy proofs", [
            (case["name"], (legacy.kinds(found), oracle.as_shown(found)), (case["verdict"], swift))
            for case, found, swift in answers])


def check_mutants(yilian, cases, count, seed):
    def outcome(shown):
        # A mutant may have several faults, and a verifier may name any of them.
        return "refused" if "refused" in shown else shown

    chance = random.Random(seed)
    cases = chance.choices([case for case in cases if "proven" in case["verdict"]], k=count)
    cases = [case | {"bundle": mutants.mutate(case["bundle"], chance)} for case in cases]
    expected = [outcome(oracle.judge(yilian, case)) for case in cases]
    print(f"seed {seed}: yilian verify refuses {expected.count('refused')} of {count} mutants")
    names = [f"{case['name']} as {b64encode(case['bundle']).decode()}" for case in cases]
    for title, command in JUDGES.items():
        found = [outcome(oracle.as_shown(verdict)) for verdict in ask(command, cases)]
        yield report(title, list(zip(names, found, expected, strict=True)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("yilian")
    parser.add_argument("--mutants", type=int, help="compare on so many changed bundles instead")
    parser.add_argument("--seed", type=int, default=1)
    given, cases = parser.parse_args(), list(vectors.cases())
    if given.mutants:
        results = list(check_mutants(given.yilian, cases, given.mutants, given.seed))
    else:
        results = list(check_vectors(given.yilian, cases))
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main()
