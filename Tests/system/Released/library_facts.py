"""Facts of the interface in the libraries: their public names and arguments."""

import ast
import json
import re

from schema_facts import REQUIRES
from source_text import bracketed, scoped, split, without_comments


def python(source):
    def function(path, node):
        yield path
        arguments = node.args
        names = [
            a.arg for a in arguments.posonlyargs + arguments.args if a.arg not in ("self", "cls")
        ]
        yield from (f"{path} argument {position} {name}" for position, name in enumerate(names, 1))
        yield from (f"{path} keyword {argument.arg}" for argument in arguments.kwonlyargs)
        needed = names[: len(names) - len(arguments.defaults)]
        needed += [
            a.arg for a, given in zip(arguments.kwonlyargs, arguments.kw_defaults) if not given
        ]
        yield from (f"{path}{REQUIRES}{name}" for name in needed)

    def names(path, body):
        for node in body:
            if isinstance(node, ast.ClassDef) and node.name[0] != "_":
                yield f"{path}.{node.name}"
                yield from names(f"{path}.{node.name}", node.body)
            elif isinstance(node, ast.FunctionDef) and (
                node.name[0] != "_" or node.name == "__init__"
            ):
                yield from function(f"{path}.{node.name}", node)
                for inner in ast.walk(node) if node.name == "__init__" else []:
                    if isinstance(inner, ast.Attribute) and isinstance(inner.ctx, ast.Store):
                        yield from [f"{path}.{inner.attr}"] if inner.attr[0] != "_" else []
            elif isinstance(node, (ast.Assign, ast.AnnAssign)) and path != "python yilian":
                target = node.targets[0] if isinstance(node, ast.Assign) else node.target
                if isinstance(target, ast.Name) and target.id[0] != "_":
                    yield f"{path}.{target.id}"

    folder = source / "clients/python/yilian"
    modules = {file.stem: ast.parse(file.read_text()).body for file in folder.glob("*.py")}
    modules |= {str(file): ast.parse(file.read_text()).body for file in folder.glob("*/*.py")}
    imported = [
        alias.asname or alias.name
        for node in modules["__init__"]
        if isinstance(node, ast.ImportFrom)
        for alias in node.names
    ]
    yield from (f"python from yilian import {name}" for name in imported)
    # What is exported, and the classes of which its methods return objects.
    offered = set(imported) | {
        "Record",
        "Page",
        "Row",
        "Step",
        "File",
        "Leaf",
        "Executed",
        "Origin",
        "Success",
        "Refusal",
        "Routes",
    }
    for body in modules.values():
        yield from names("python yilian", [n for n in body if getattr(n, "name", "") in offered])


def javascript(source):
    folder = source / "clients/javascript"
    for entry, file in json.loads((folder / "package.json").read_text())["exports"].items():
        file = folder / (file if isinstance(file, str) else file.get("import", file.get("default")))
        path, code = f"javascript yilian{entry[1:]}", without_comments(file.read_text())
        yield path
        exports = r"export (?:(?:class|const|function) (\w+)|\{([^}]*)\})"
        for name, listed in re.findall(exports, code):
            yield from (f"{path} exports {part.split()[-1]}" for part in split(name or listed))
        declared = re.sub(r"/\*[\s\S]*?\*/|//[^\n]*", "", file.with_suffix(".d.ts").read_text())
        for part in declared.split("export ")[1:]:
            name = re.match(r"\w+ (\w+)", part)[1]
            yield f"{path} {name}"
            yield from (f"{path} {name} takes {value}" for value in re.findall(r"'(\w+)'", part))
            for found in re.finditer(r"(\w+)\(", part):
                member = f"{path} {name}.{found[1]}()"
                yield member
                for position, argument in enumerate(split(bracketed(part, found.end() - 1)), 1):
                    yield f"{member} argument {position}"
                    if "?" not in argument.split(":")[0]:
                        yield f"{member}{REQUIRES}argument {position}"
            for field in re.findall(r"(\w+)\??:", re.sub(r"\([^()]*\)", "", part)):
                yield f"{path} {name}.{field}"


def javascript_routes(source):
    for file in (source / "clients/javascript/desk").rglob("routes.js"):
        for name, arguments in re.findall(
            r"^  (?:async )?(\w+)\(([^)]*)\) \{", file.read_text(), re.M
        ):
            if name != "constructor":
                path = f"javascript Routes.{name}()"
                yield path
                yield from (
                    f"{path} argument {n} {a.split()[0]}" for n, a in enumerate(split(arguments), 1)
                )


def java(source):
    types = (
        r"\b(?P<public>public )?(?:(?:static|final|sealed|abstract) )*"
        r"(?P<sort>class|interface|enum|record) (?P<type>\w+)"
    )
    members = r"\bpublic (?P<result>[^=;(){}]*?)(?P<name>\w+)\s*(?P<end>[(=;])"
    for file in (source / "clients/java").glob("**/yilian/*.java"):
        text = without_comments(file.read_text())
        for scope, found in scoped(text, types, members):
            outer = scope or [found]
            if not outer[0]["public"]:
                continue
            path = "java " + ".".join(["yilian"] + [one["type"] for one in scope])
            if not found["type"]:
                listed = ""
                if found["end"] == "(":
                    arguments = split(bracketed(text, found.end("end") - 1))
                    listed = f"({', '.join(a.rsplit(' ', 1)[0] for a in arguments)})"
                yield f"{path}.{found['name']}{listed} {' '.join(found['result'].split())}".strip()
            elif found["public"] or scope and scope[-1]["sort"] == "interface":
                path, rest = f"{path}.{found['type']}", text[found.end("type") :]
                yield path
                if found["sort"] == "record":
                    yield from (
                        f"{path} has {part}" for part in split(bracketed(rest, rest.index("(")))
                    )
                if found["sort"] == "enum":
                    constants = re.match(r"[^{]*\{([^;}]*)", rest)[1]
                    yield from (
                        f"{path}.{name}" for name in re.findall(r"\b[A-Z][A-Z_]+\b", constants)
                    )


def swift(source):
    types = (
        r"\b(?P<public>public )?(?:(?:final|indirect) )*"
        r"(?P<sort>struct|class|enum|actor|protocol|extension) (?P<type>[A-Z][\w.]*)"
    )
    members = (
        r"(?<![\w.])(?P<open>public )?"
        r"(?:(?:static|mutating|nonisolated|convenience|private\(set\)|internal\(set\)) )*"
        r"(?:(?P<call>func [^\s(<]+|init|subscript)\??\s*(?:<[^>]*>)?(?P<bracket>\()"
        r"|(?:var|let|typealias) (?P<name>`?\w+`?)|case (?P<cases>[^\n]*))"
    )
    manifest = (source / "Package.swift").read_text()
    libraries = set(re.findall(r'\.library\(\s*name: "(\w+)"', manifest))
    for library in sorted(libraries - {"FuzzEntries"}):
        yield f"swift {library}"
        for file in source.glob(f"Sources/**/{library}/**/*.swift"):
            text = "" if "Generated" in file.parts else without_comments(file.read_text())
            for scope, found in scoped(text, types, members):
                path = f"swift {library}" + "".join(f".{one['type']}" for one in scope)
                outer = scope[-1] if scope else {"public": None, "sort": None}
                is_public = (
                    found["open"]
                    or outer["public"]
                    and (outer["sort"] in ("protocol", "extension") or found["cases"])
                )
                if found["type"]:
                    if found["public"] and found["sort"] != "extension":
                        yield f"{path}.{found['type']}"
                elif is_public and found["call"]:
                    path += "." + found["call"].split()[-1]
                    arguments = split(bracketed(text, found.start("bracket")))
                    labels = [(a.split(":")[0].split()[0], "=" in a) for a in arguments]
                    # A further argument with a default changes no fact.
                    needed = "".join(
                        f"{label}:" for label, has_default in labels if not has_default
                    )
                    path += f"({needed})"
                    yield path
                    yield from (
                        f"{path} takes {label}:" for label, has_default in labels if has_default
                    )
                elif is_public:
                    for name in split(found["name"] or found["cases"]):
                        yield f"{path}.{re.match(r'[`]?([A-Za-z0-9_]*)', name)[1]}"
