"""Checks that no fixture of a release is changed or removed.

Each release lists the fixtures that it added in Tests/Fixtures/releases/COMMIT/SHA256SUMS.
"""

from harness import RELEASES, ROOT, digest, expect

# The SHA-256 of each list, so that a fixture cannot be rewritten together with its checksum.
# A new release adds a line. A list loses only files that are not stored data.
LISTS = {
    "4ac7929": "aacbf53e942b1b21ff68903a2b602699fc18b898341d3b50d2a8afeffa056f77",
    "c3bef3d": "54f7f4f4c3270ba30ee01f64d70fd70c3dae05033947c865b854769d2404ad84",
    "36038563": "e3a22a6f7317d0cc5a74967babe6a0fc81e9b02316eb3c9b97472e309dd74ba1",
    "7b7eea7b": "c036fefa56391b3bf82258f44719646d338f88d10ab7684f4ad3883d6fdbb78a",
    "4491669e": "59e74fa7fd9a61c3d5cada85ae04692e0bec645d515460daaa78687badb95269",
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
