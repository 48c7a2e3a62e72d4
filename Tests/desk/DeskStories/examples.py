"""Holds each answer's type to the OpenAPI document. With YILIAN_WRITE_FIXTURES=1, keeps one real exchange of each operation for it."""
import atexit
import json
import os
import pathlib
import re
import subprocess
import urllib.parse

FILE = pathlib.Path(__file__).resolve().parents[3] / "Sources/desk/CWorkbench/files/examples.json"
IS_WRITING = bool(os.environ.get("YILIAN_WRITE_FIXTURES"))
kept, routes = {}, []


def shortened(value, name=""):
    if isinstance(value, dict):
        fields = list(value.items())[:2 if name in ("schemas", "members") else None]
        return {key: shortened(inner, key) for key, inner in fields}
    if isinstance(value, list):
        return [shortened(item) for item in value[:1 if value and isinstance(value[0], dict) else 3]]
    is_bytes = isinstance(value, str) and re.fullmatch(r"[\w+/=]{65,}", value, re.ASCII)
    return value[:64] if is_bytes else value


def fullness(answer):
    return sum(bool(value) for value in answer.values() if value is not True)


def note(method, path, body, answer):
    is_json = answer.headers["content-type"].startswith("application/json")
    is_kept = IS_WRITING and "rehearse" not in path
    if not is_kept and (is_json or answer.status != 200):
        return
    if not routes:
        program = pathlib.Path(os.environ["YILIAN_PROGRAMS"], "yilian-desk")
        routes.extend((verb.upper(), pattern.replace("{key}", "([^/]+)"), operation)
                      for pattern, verbs in json.loads(subprocess.check_output([program, "openapi"]))["paths"].items()
                      for verb, operation in verbs.items())
    matches = [(operation, found) for verb, pattern, operation in routes
               if verb == method and (found := re.fullmatch(pattern, path.split("?")[0]))]
    stated = [kind for operation, _ in matches for kind in operation["responses"]["200"]["content"]]
    if matches and answer.status == 200 and not is_json:
        assert answer.headers["content-type"] in stated, f"{path}: {answer.headers['content-type']} is not in {stated}"
    for operation, found in matches if is_kept else []:
        name = operation["operationId"]
        example = kept.setdefault(name, {})
        if answer.status in (404, 409, 422):
            example.setdefault("refusal", shortened(answer.body))
        if answer.status != 200:
            continue
        # The last story reads plain records, so of equally full answers to a GET the last one stays.
        shown = shortened(answer.body) if isinstance(answer.body, dict) else {}
        if "answer" not in example or fullness(shown) + (method == "GET") > fullness(example["answer"]):
            example.update(answer=shown, **{"key": urllib.parse.unquote(key) for key in found.groups()})
            if isinstance(body, dict):
                example["request"] = body


@atexit.register
def write():
    if kept:
        # The stories of desks and of flows run apart, and each leaves the other's examples.
        whole = json.loads(FILE.read_text("utf-8"))
        for name, example in kept.items():
            whole[name] = whole.get(name, {}) | example
        lines = (f"{json.dumps(name)}: {json.dumps(whole[name], ensure_ascii=False, sort_keys=True)}"
                 for name in sorted(whole) if whole[name])
        FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")
