"""Gets the packages of Debian that the programs need, from the sources that apt has here."""

import re
import subprocess
from pathlib import Path

# Debian's packages need not name these. The programs and the demo call their tools.
ESSENTIAL = "base-files bash coreutils dash findutils grep libc-bin sed util-linux".split()
# The first process, which passes signals on and reaps orphans; and what reads PDF and QR codes.
FURTHER = "tini poppler-utils poppler-data zbar-tools".split()
# Others depend on these only to be installed or to boot, so apt is told that they are there.
INSTALLERS = "debconf dpkg init-system-helpers systemd".split()
UNREAD = re.compile(r"usr/share/(man|info|locale|lintian|doc/[^/]+)/(?!copyright$)")
# Debian 12 keeps these in /usr, although its packages name them without it.
MERGED = ("bin", "lib", "lib64", "sbin")
INSTALLED = "Status: install ok installed\n"


def output(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def download(debs: list[Path], folder: Path) -> list[Path]:
    """All that `debs` need on an empty system. This machine's own state of apt stays untouched."""
    for name in "lists", "archives":
        (folder / name / "partial").mkdir(parents=True)
    stub = INSTALLED + "Architecture: all\nVersion: 99:0\n"
    (folder / "status").write_text("".join(f"Package: {name}\n{stub}\n" for name in INSTALLERS))
    settings = {
        "Dir::State": folder,
        "Dir::State::status": folder / "status",
        "Dir::Cache": folder,
        "APT::Sandbox::User": output("id", "--user", "--name").strip(),
        "APT::Install-Recommends": "false",
        "Debug::NoLocking": "true",
    }
    apt = ["apt-get", "-qq", *(f"-o{name}={value}" for name, value in settings.items())]
    output(*apt, "update", "--error-on=any")
    output(*apt, "install", "--download-only", *ESSENTIAL, *FURTHER, *map(Path.absolute, debs))
    return sorted(folder.glob("archives/*.deb"))


def files(debs: list[Path], folder: Path) -> dict[str, Path]:
    """Unpacks the packages into a folder, and gives their files by their names in the image."""
    for deb in debs:
        output("dpkg-deb", "--extract", deb, folder)
    found = {}
    for path in sorted(folder.rglob("*")):
        name = path.relative_to(folder)
        if path.is_symlink() or path.is_file():
            found[f"usr/{name}" if name.parts[0] in MERGED else str(name)] = path
    return found


def status(debs: list[Path]) -> bytes:
    """What scanners read for the packages' versions."""
    return "".join(output("dpkg-deb", "--field", deb) + INSTALLED + "\n" for deb in debs).encode()
