"""Facts of the interface that only Swift's text states: keys of files, and the patients' routes."""

import re

from source_text import scoped, without_comments

# Files that people write, each with some keys by which the Swift type that reads it is found.
CONFIGURATIONS = {
    "node.json": "apiPort linkPort networkDelayMs",
    "desk.json": "governorKey webhooks",
    "router.json": "memberKey mechanism",
    "connector.json": "chain systemPort",
    "manifest": "chains routers channels",
    "participants": "organisations members safeguards",
    "bucket": "accessKey secretKey",
    "trust-root": "fabric fisco",
}


def configurations(source):
    """Keys by their path in the file. The types that read them may be renamed or moved."""
    types = r"\b(?:struct|class|enum|extension) (?P<type>[A-Z][\w.]*)"
    members = r"(?<!static )\b(?:var|let) `?(?P<name>\w+)`?(?P<rest>(?::| =)[^\n{]*)\n"
    stored = {}
    for file in sorted(source.glob("Sources/**/*.swift")):
        text = "" if "Generated" in file.parts else file.read_text()
        if re.search("Codable|Decodable", text):
            for scope, found in scoped(without_comments(text), types, members):
                if scope and not found["type"]:
                    name = ".".join(one["type"] for one in scope)
                    stored.setdefault(name, {})[found["name"]] = re.findall(
                        r"[A-Z][\w.]*", found["rest"]
                    )

    def keys(path, name, above):
        parts = name.split(".")
        for key, words in stored[name].items():
            yield f"{path}{key}"
            meant = [
                ".".join([*parts[:n], word]) for word in words for n in range(len(parts), -1, -1)
            ]
            for inner in [one for one in meant if one in stored and one not in above][:1]:
                yield from keys(f"{path}{key}.", inner, above | {inner})

    for file, marks in CONFIGURATIONS.items():
        for name in stored:
            if set(marks.split()) <= set(stored[name]):
                yield from keys(f"configuration {file} ", name, {name})


def patients(source):
    """Their page has no OpenAPI document."""
    for file in source.glob("Sources/**/*.swift"):
        if "Patient" in str(file.relative_to(source)):
            routes = re.findall(r'"((?:GET|POST|DELETE) /v1/[\w/]+)"', file.read_text())
            yield from (f"patients {route}" for route in routes)
