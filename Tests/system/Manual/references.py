"""Finds references in Markdown files that a reader cannot follow."""

import os
import re
import subprocess
from pathlib import Path

FENCED = re.compile(r"^ *```.*?^ *```", re.MULTILINE | re.DOTALL)
CODE = re.compile(r"`[^`\n]*`")
LINK = re.compile(r"\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)")
# Any name of a Markdown file, and any path in docs.
NAMED = re.compile(r"(?<![\w./*-])(?:[\w./*-]*[\w*]\.md\b|docs/[\w./*-]*[\w/*])", re.ASCII)


def pages(folder):
    for parent, folders, files in os.walk(folder):
        folders[:] = sorted(name for name in folders if not name.startswith("."))
        yield from (Path(parent, name) for name in sorted(files) if name.endswith(".md"))


def prose(page):
    return FENCED.sub("", page.read_text("utf-8"))


def links(page):
    """Yields each relative link as it is written, with its file and its anchor."""
    for link in LINK.finditer(CODE.sub("", prose(page))):
        target = (page.parent / link[1]).resolve() if link[1] else page
        yield link[0][2:-1], target, link[2]


def anchors(page):
    titles = re.findall(r"^#+ (.*)", prose(page), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles}


def broken(root):
    for page in pages(root):
        name = page.relative_to(root)
        for link, target, anchor in links(page):
            if not target.exists():
                yield f"{name}: the link {link} leads to no file"
            elif anchor and target.suffix == ".md" and anchor not in anchors(target):
                yield f"{name}: the link {link} leads to no heading"
        text = re.sub(r"\[[^\]]*\]\([^)\s]*\)|\w+://\S+", "", page.read_text("utf-8"))
        for path in sorted(set(NAMED.findall(text))):
            bases = (page.parent, root, root / "docs")
            if not any(any(base.glob(path.lstrip("/"))) for base in bases):
                yield f"{name}: {path} does not exist"


def outdated(root, programs):
    command = [root / "scripts/generate-reference", programs, "--check"]
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        yield done.stdout + done.stderr


def unlisted(root):
    """The index links every page, except those of earlier releases, which upgrading.md links."""
    docs = root / "docs"
    index, upgrading = docs / "README.md", docs / "operating/upgrading.md"
    listed = {home: {target for _, target, _ in links(home)} for home in (index, upgrading)}
    for page in pages(docs):
        home = upgrading if docs / "earlier" in page.parents else index
        if page != index and page not in listed[home]:
            yield f"{home.relative_to(root)} has no link to {page.relative_to(root)}"
