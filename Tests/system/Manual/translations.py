"""Holds the commands of the Chinese pages to the English ones, so that no test runs twice."""

import re

# Workbench/first_day.py runs the README's commands, and scripts/test-operations the others.
TESTED = [
    "README.md",
    "docs/operating/install.md",
    "docs/operating/founding.md",
    "docs/operating/incidents.md",
    "docs/operating/upgrading.md",
]
CONSOLE = re.compile(r"^ *```console$.*?(?:^ *```$|\Z)", re.MULTILINE | re.DOTALL)


def blocks(page):
    """Yields each block of kind `console`, with the number of its first line."""
    text = page.read_text("utf-8")
    for block in CONSOLE.finditer(text):
        yield text.count("\n", 0, block.start()) + 1, block[0]


def untested_commands(root):
    tested = {block for name in TESTED for _, block in blocks(root / name)}
    for page in [root / "README.zh.md", *sorted((root / "docs/zh").rglob("*.md"))]:
        for line, block in blocks(page):
            if block not in tested:
                yield (
                    f"{page.relative_to(root)}:{line}: no test runs this block: "
                    f"copy it unchanged from one of {', '.join(TESTED)}"
                )
