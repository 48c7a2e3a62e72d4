"""Cases for the proofs of commit 4ac7929, and for forgeries that pose as such (P11)."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

Case = dict[str, Any]
FIXTURES = Path(__file__).resolve().parents[2] / "Tests/Fixtures"
RELEASE = FIXTURES / "releases/4ac7929"
GOLDEN = {
    "value": ["value"],
    "absence": ["absence"],
    "trail": ["trail"],
    "record": ["event"],
    "consistency": ["consistency"],
    "all": ["value", "absence", "trail", "event", "consistency"],
}


def case(name: str, file: Path, kinds: list[str] | None, legacy: bool = False) -> Case:
    """`kinds` are those of the proven facts; `None` if the bundle must be refused."""
    genesis, bundle = file.with_name("genesis.json").read_bytes(), file.read_bytes()
    return {"name": name, "genesis": genesis, "bundle": bundle, "legacy": legacy, "verdict": kinds}


def cases() -> Iterator[Case]:
    for name, kinds in GOLDEN.items():
        yield case(name, RELEASE / f"golden/golden-{name}", kinds)
    trail = case("a real trail", RELEASE / "proofs/trail.bundle", ["trail"])
    yield trail
    altered = trail["bundle"].replace(b"V-1", b"V-2", 1)
    yield trail | {"name": "an altered posting", "bundle": altered, "verdict": None}
    for file in sorted(RELEASE.glob("proofs/absence-*")):
        yield case(file.name, file, ["absence"], legacy=True)
    # LegacyProofTests makes these, each about an asset that today's chain has.
    forged = sorted(FIXTURES.glob("forged/*.bundle"))
    assert forged
    for file in forged:
        yield case(f"forged {file.name}", file, None)
        yield case(f"forged {file.name}, called legacy", file, None, legacy=True)


def kinds(verdict: Case) -> list[str] | None:
    return None if "refused" in verdict else [fact["kind"] for fact in verdict["proven"]["facts"]]
