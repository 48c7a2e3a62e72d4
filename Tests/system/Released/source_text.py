"""Finds declarations in languages with braces, without a compiler."""

import re


def without_comments(text):
    """Removes comments, and empties string literals."""
    literals = [r'"""[\s\S]*?"""', r"#/.*?/#", r'"(?:\\.|[^"\\\n])*"', r"'(?:\\.|[^'\\\n])'"]
    pattern = "|".join([*literals, r"//[^\n]*", r"/\*[\s\S]*?\*/"])
    return re.sub(pattern, lambda found: "" if found[0][0] == "/" else '""', text)


def scoped(text, types, members):
    """Yields each type and each direct member of a type, with the types around it."""
    scope, named = [], None
    for found in re.finditer(rf"(?P<brace>[{{}}])|(?={types})|(?={members})", text):
        if found["brace"] == "{":
            scope.append(named)
            named = None
        elif found["brace"] == "}":
            scope = scope[:-1]
        elif all(scope) and not (named and found.start() < named.end("type")):
            named = found if found["type"] else named
            yield scope[:], found
