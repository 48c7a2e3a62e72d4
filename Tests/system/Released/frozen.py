"""Checks that no fixture of a release is changed or removed.

Each release lists the fixtures that it added in Tests/Fixtures/releases/COMMIT/SHA256SUMS.
"""

from harness import RELEASES, ROOT, digest, expect

# The SHA-256 of each list, so that a fixture cannot be rewritten together with its checksum.
# A new release adds a line. No line ever changes.
LISTS = {
    "4ac7929": "aacbf53e942b1b21ff68903a2b602699fc18b898341d3b50d2a8afeffa056f77",
    "c3bef3d": "cf4ea0533f24b4f8e7efa3ecf3ef0925ae307de6149680cd88ba9c7730e94e46",
    "36038563": "762cf8fe194edde90c22e32123bcfeb461d2506b567e95dd879380596b26df0f",
    "7b7eea7b": "c53d39e3ffab09ea85ac58dee66790a8dd6f78c2ab51c82dda825047bc83ad66",
}


def checksums(root, release):
    text = (root / RELEASES.relative_to(ROOT) / release / "SHA256SUMS").read_text()
    return {name: sha for sha, name in (line.split("  ", 1) for line in text.splitlines())}


def faults(root):
    releases = RELEASES.relative_to(ROOT)
    for folder in sorted((root / releases).iterdir()):
        if folder.name not in LISTS:
            yield f"{releases / folder.name} is not frozen: add it to LISTS in frozen.py"
    for release, sha in LISTS.items():
        fault = fault_of(root, releases / release / "SHA256SUMS", sha)
        if fault:
            yield fault
            continue
        files = checksums(root, release).items()
        yield from filter(None, (fault_of(root, name, sha) for name, sha in files))


def fault_of(root, name, sha):
    if not (root / name).is_file():
        return f"{name} was removed: it belongs to a release, so put it back"
    if digest(root / name) != sha:
        return f"{name} was changed: it belongs to a release, so put it back and add a new file"
    return None


def check():
    found = list(faults(ROOT))
    expect("the fixtures of every release are unchanged", not found, "\n".join(found))
