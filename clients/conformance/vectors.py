"""Reads docs/vectors. As a program, it unpacks all cases into the folder that it is given."""

import json
import sys
from base64 import b64decode
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[2] / "docs/vectors"
SUITES = ["sm", "intl", "nist"]


def assemble(pieces, source):
    def expand(piece):
        if isinstance(piece, str):
            return b64decode(piece)
        if isinstance(piece, list):
            return source[piece[0]:piece[1]]
        return assemble(piece["repeat"], source) * piece["times"]

    return b"".join(map(expand, pieces))


def cases():
    """Yields each case with its name, the bytes of genesis and bundle, and the verdict."""
    for suite in SUITES:
        file = json.loads((FOLDER / f"{suite}.json").read_bytes())
        genesis, bundles = file["genesis"].encode(), {}
        for case in file["cases"]:
            bundles[case["name"]] = assemble(case["bundle"], bundles.get(case.get("from")))
            yield {
                "name": f"{suite}/{case['name']}",
                "genesis": assemble(case["genesis"], genesis) if "genesis" in case else genesis,
                "bundle": bundles[case["name"]],
                "verdict": {key: case[key] for key in ("proven", "refused") if key in case},
            }


def unpack(case, folder):
    """Writes a case's files; returns the paths of genesis and bundle."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "genesis.json").write_bytes(case["genesis"])
    (folder / "proof.bundle").write_bytes(case["bundle"])
    (folder / "verdict.json").write_text(json.dumps(case.get("verdict"), indent=2) + "\n")
    return folder / "genesis.json", folder / "proof.bundle"


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("usage: vectors.py FOLDER")
    for each in cases():
        unpack(each, Path(sys.argv[1], each["name"]))
