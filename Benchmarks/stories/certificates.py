"""Verifies a folder of invoices' certificates, and one of ten times as many.

usage: Benchmarks/story BUILD certificates [CERTIFICATES]      default: 100
"""

from arguments import counts
from cases import measured
from world import FIXTURES, World

NUMBER = b"7766385917"


def main(count: int = 100) -> None:
    invoice = (FIXTURES / "invoices/0011-blue-46060225-7766385917.xml").read_bytes()
    world = World("--desks", "finance")
    few = world.folder.parent / "few"
    many = world.folder.parent / "many"
    try:
        world.start()
        desk = world.desk("finance")
        few.mkdir()
        many.mkdir()
        for place in range(10 * count):
            number = str(3_000_000_000 + place)
            desk.done("/v1/invoice", invoice.replace(NUMBER, number.encode()))
            certificate = desk.done(f"/v1/invoice/46060225:{number}/certificate")
            for folder in [few, many] if place < count else [many]:
                (folder / f"{number}.pdf").write_bytes(certificate)
        world.yilian("network", "stop")
        genesis = ("--genesis", world.folder / "genesis.json")
        few_seconds, few_peak = measured("verify", few, *genesis)
        many_seconds, many_peak = measured("verify", many, *genesis)
    finally:
        world.end()
    print(f"{count} certificates: {few_seconds:.1f} s, {few_peak} MiB")
    print(f"{10 * count} certificates: {many_seconds:.1f} s, {many_peak} MiB")
    print(f"{many_seconds / few_seconds:.1f} times as long")


if __name__ == "__main__":
    main(*counts(1))
