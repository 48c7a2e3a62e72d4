"""Finds the pages that have commands."""

import references

# scripts/test-operations runs these on several machines.
OF_MACHINES = [
    f"docs/operating/{name}.md" for name in ("install", "founding", "incidents", "upgrading")
]
# Workbench/first_day.py runs this page's commands.
OF_FIRST_DAY = "README.md"
# scripts/test-container runs this page's commands.
OF_CONTAINER = "docs/operating/container.md"


def with_commands(root):
    """The English ones. translations.py holds the Chinese pages' commands to theirs."""
    for page in references.pages(root):
        name = str(page.relative_to(root))
        is_chinese = name.startswith("docs/zh/") or name == "README.zh.md"
        if not is_chinese and "```console" in page.read_text("utf-8").splitlines():
            yield name


def for_one_shell(root):
    others = [OF_FIRST_DAY, OF_CONTAINER, *OF_MACHINES]
    return [page for page in with_commands(root) if page not in others]
