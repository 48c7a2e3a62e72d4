"""Writes a container image of the packages. It has no base image, and needs no root.

usage: image.py [--fast] VERSION FILE PACKAGE.deb…
"""

import argparse
import gzip
import hashlib
import io
import json
import os
import shutil
import tarfile
import tempfile
from datetime import UTC, datetime
from pathlib import Path, PurePosixPath

import system

HERE = Path(__file__).parent
TIME = int(os.environ["SOURCE_DATE_EPOCH"])
USER = 1000
STATE = "var/lib/yilian"
NAME = "org.opencontainers.image.ref.name"
SECOND = 1_000_000_000
RUN = {
    "User": f"{USER}:{USER}",
    "Env": ["PATH=/usr/bin", "LANG=C.UTF-8", "LIBDISPATCH_LOG=NO"],
    "Entrypoint": ["/usr/bin/tini", "--"],
    "Cmd": ["/usr/libexec/yilian/trial"],
    "WorkingDir": f"/{STATE}",
    "Volumes": {f"/{STATE}": {}},
    "StopSignal": "SIGTERM",
    "Healthcheck": {
        "Test": ["CMD", "/usr/libexec/yilian/health"],
        "Interval": 30 * SECOND,
        "Timeout": 20 * SECOND,
        "StartPeriod": 300 * SECOND,
        "Retries": 3,
    },
}

Descriptor = dict[str, object]


class Tar:
    """An archive whose bytes do not depend on who writes it, or when."""

    def __init__(self, archive: tarfile.TarFile) -> None:
        self.archive = archive
        self.names = {"."}

    def folder(self, name: str, mode: int = 0o755, owner: int = 0) -> None:
        if name not in self.names:
            entry = self._entry(name, tarfile.DIRTYPE, mode)
            entry.uid = owner
            entry.gid = owner
            self.archive.addfile(entry)

    def link(self, name: str, target: str) -> None:
        entry = self._entry(name, tarfile.SYMTYPE, 0o777)
        entry.linkname = target
        self.archive.addfile(entry)

    def write(self, name: str, content: bytes, mode: int = 0o644) -> None:
        entry = self._entry(name, tarfile.REGTYPE, mode)
        entry.size = len(content)
        self.archive.addfile(entry, io.BytesIO(content))

    def copy(self, name: str, source: Path) -> None:
        """No program keeps its right to run as root."""
        if source.is_symlink():
            self.link(name, str(source.readlink()))
        else:
            is_program = source.stat().st_mode & 0o100
            self.write(name, source.read_bytes(), 0o755 if is_program else 0o644)

    def _entry(self, name: str, kind: bytes, mode: int) -> tarfile.TarInfo:
        self.folder(str(PurePosixPath(name).parent))
        self.names.add(name)
        entry = tarfile.TarInfo(name)
        entry.type = kind
        entry.mode = mode
        entry.mtime = TIME
        return entry


def add_system(layer: Tar, debs: list[Path], work: Path) -> None:
    packages = system.download(debs, work / "apt")
    files = system.files(packages, work / "system")
    for name, source in files.items():
        if not system.UNREAD.match(name):
            layer.copy(name, source)
    # No package's script runs, so their few effects that matter follow here.
    for name in system.MERGED:
        layer.link(name, f"usr/{name}")
    layer.folder("tmp", 0o1777)
    layer.write("var/lib/dpkg/status", system.status(packages))
    authorities = sorted(work.glob("system/usr/share/ca-certificates/mozilla/*.crt"))
    layer.write("etc/ssl/certs/ca-certificates.crt", b"".join(map(Path.read_bytes, authorities)))
    account = f"yilian:x:{USER}:{USER}::/{STATE}:/bin/bash"
    layer.write("etc/passwd", f"root:x:0:0::/:/bin/bash\n{account}\n".encode())
    layer.write("etc/group", f"root:x:0:\nyilian:x:{USER}:\n".encode())


def add_yilian(layer: Tar, debs: list[Path], work: Path) -> None:
    for name, source in system.files(debs, work / "yilian").items():
        if not name.startswith(("etc/logrotate.d/", "usr/lib/systemd/", "usr/lib/sysusers.d/")):
            layer.copy(name, source)
    for name in "trial", "health":
        layer.copy(f"usr/libexec/yilian/{name}", HERE / name)
    layer.folder(STATE, 0o700, USER)


class Image:
    """The folder of an OCI image layout."""

    def __init__(self, folder: Path, level: int) -> None:
        self.folder = folder
        self.level = level
        self.layers: list[Descriptor] = []
        self.layer_ids: list[str] = []
        (folder / "blobs/sha256").mkdir(parents=True)

    def add_layer(self, plain: Path) -> None:
        self.layer_ids.append(digest(plain))
        packed = self.folder / "new"
        with (
            plain.open("rb") as source,
            packed.open("wb") as file,
            gzip.GzipFile("", "wb", self.level, file, mtime=0) as packer,
        ):
            shutil.copyfileobj(source, packer)
        self.layers.append(self._keep(packed, "layer.v1.tar+gzip"))

    def finish(self, version: str) -> None:
        # A tag has no plus sign.
        tags = [f"localhost/yilian:{tag}" for tag in (version.replace("+", "-"), "latest")]
        config = self._keep_json(self._config(version), "config.v1+json")
        manifest = self._keep_json(
            {
                "schemaVersion": 2,
                "mediaType": media_type("manifest.v1+json"),
                "config": config,
                "layers": self.layers,
            },
            "manifest.v1+json",
        )
        named = [manifest | {"annotations": {NAME: tag}} for tag in tags]
        self._write("index.json", {"schemaVersion": 2, "manifests": named})
        self._write("oci-layout", {"imageLayoutVersion": "1.0.0"})
        # Docker's list of the same blobs. Podman takes a health check only from this list, and
        # `podman load` turns to it when the index has several names.
        layers = [place(layer) for layer in self.layers]
        self._write(
            "manifest.json", [{"Config": place(config), "RepoTags": tags, "Layers": layers}]
        )

    def _config(self, version: str) -> object:
        created = datetime.fromtimestamp(TIME, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        labels = {"org.opencontainers.image.version": version}
        return {
            "created": created,
            "architecture": system.output("dpkg", "--print-architecture").strip(),
            "os": "linux",
            "config": RUN | {"Labels": labels},
            "rootfs": {"type": "layers", "diff_ids": self.layer_ids},
            "history": [{"created": created} for _ in self.layers],
        }

    def _write(self, name: str, document: object) -> Path:
        file = self.folder / name
        file.write_text(json.dumps(document))
        return file

    def _keep_json(self, document: object, kind: str) -> Descriptor:
        return self._keep(self._write("new", document), kind)

    def _keep(self, file: Path, kind: str) -> Descriptor:
        blob = {"mediaType": media_type(kind), "digest": digest(file), "size": file.stat().st_size}
        file.rename(self.folder / place(blob))
        return blob


def media_type(kind: str) -> str:
    return f"application/vnd.oci.image.{kind}"


def digest(file: Path) -> str:
    with file.open("rb") as content:
        return f"sha256:{hashlib.file_digest(content, 'sha256').hexdigest()}"


def place(blob: Descriptor) -> str:
    return "blobs/" + str(blob["digest"]).replace(":", "/")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--fast", action="store_true", help="compress little")
    parser.add_argument("version")
    parser.add_argument("file", type=Path)
    parser.add_argument("debs", type=Path, nargs="+")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        image = Image(Path(work, "image"), level=1 if options.fast else 6)
        plain = Path(work, "layer.tar")
        # Two layers, so that a scanner tells Debian's files from ours.
        for fill in add_system, add_yilian:
            with tarfile.open(plain, "w") as archive:
                fill(Tar(archive), options.debs, Path(work))
            image.add_layer(plain)
        image.finish(options.version)
        with tarfile.open(options.file, "w") as archive:
            whole = Tar(archive)
            for file in sorted(filter(Path.is_file, image.folder.rglob("*"))):
                whole.copy(str(file.relative_to(image.folder)), file)


if __name__ == "__main__":
    main()
