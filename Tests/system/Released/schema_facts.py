"""Facts of the interface in OpenAPI documents, protobuf schemas and the names of metrics."""

import json
import re

import yaml
from source_text import without_comments

# Marks a fact that may go, but may not be added to something that a release had.
REQUIRES = " REQUIRES "


def documents(source):
    for title, file in [
        ("node", "openapi.yaml"),
        ("contracts", "contracts-openapi.json"),
        ("gateway", "gateway-openapi.yaml"),
        ("provider", "provider-openapi.yaml"),
    ]:
        read = json.loads if file.endswith(".json") else yaml.safe_load
        yield from openapi(title, read((source / "docs" / file).read_text()))


def openapi(title, document):
    def resolved(node):
        while "$ref" in node:
            target = document
            for part in node["$ref"].split("/")[1:]:
                target = target[part]
            node = target
        return node

    def fields(path, schema, is_sent, seen):
        """What a schema has; one with a name is listed once, under that name."""
        if not isinstance(schema, dict):
            return
        if "$ref" in schema:
            name = schema["$ref"].split("/")[-1]
            yield f"{path} is {name}"
            if (name, is_sent) not in seen:
                seen.add((name, is_sent))
                yield from fields(f"{title} schema {name}", resolved(schema), is_sent, seen)
            return
        yield path
        types = schema.get("type", [])
        yield from (f"{path} is {name}" for name in ([types] if isinstance(types, str) else types))
        yield from (f"{path} takes {value}" for value in schema.get("enum", []))
        if is_sent:
            yield from (f"{path}{REQUIRES}{name}" for name in schema.get("required", []))
        for name, inner in schema.get("properties", {}).items():
            yield from fields(f"{path}.{name}", inner, is_sent, seen)
        yield from fields(f"{path}[]", schema.get("items"), is_sent, seen)
        yield from fields(f"{path}.*", schema.get("additionalProperties"), is_sent, seen)
        for inner in schema.get("oneOf", []) + schema.get("anyOf", []) + schema.get("allOf", []):
            yield from fields(path, inner, is_sent, seen)

    seen = set()
    for route, item in document["paths"].items():
        for method, operation in item.items():
            if method not in ("get", "post", "put", "patch", "delete", "head"):
                continue
            path = f"{title} {method.upper()} {route}"
            yield path
            if "operationId" in operation:
                yield f"{path} is called {operation['operationId']}"
            for parameter in map(
                resolved, item.get("parameters", []) + operation.get("parameters", [])
            ):
                name = f"{parameter['in']} {parameter['name']}"
                yield from fields(f"{path} {name}", parameter.get("schema", {}), True, seen)
                if parameter.get("required"):
                    yield f"{path}{REQUIRES}{name}"
            bodies = {"body": operation.get("requestBody", {})} | operation.get("responses", {})
            for status, body in bodies.items():
                body = resolved(body)
                yield from (f"{path} {status} header {name}" for name in body.get("headers", {}))
                for media, content in body.get("content", {}).items():
                    yield from fields(
                        f"{path} {status} {media}",
                        content.get("schema", {}),
                        status == "body",
                        seen,
                    )
    for name in document.get("components", {}).get("schemas", {}):
        yield from fields(f"{title} schemas", {"$ref": f"#/components/schemas/{name}"}, False, seen)


def protobuf(source):
    for file in [*source.glob("Sources/**/*.proto"), *source.glob("contracts/**/*.proto")]:
        text = without_comments(file.read_text())
        scope = [re.search(r"package ([\w.]+);", text)[1]]
        for words, end in re.findall(r"([^{};]*)([{};])", text):
            words = words.split()
            if end == "{":
                scope.append("" if words[0] == "oneof" else words[1])
            elif end == "}":
                scope.pop()
            if (
                end == "{"
                or end == ";"
                and len(scope) > 1
                and words[0] not in ("reserved", "option")
            ):
                name = ".".join(filter(None, scope))
                yield f"protobuf {name}" + (f": {' '.join(words)}" if end == ";" else "")


def metrics(source):
    """Some are only exported once something has happened."""
    for file in source.glob("Sources/**/*.swift"):
        yield from (f"metric {name}" for name in re.findall(r'"(yilian_\w+)"', file.read_text()))
