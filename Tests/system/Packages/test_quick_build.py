"""scripts/build-quick with the real SwiftPM, on a package of two empty modules."""

import os
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from waiting import eventually

ROOT = Path(__file__).resolve().parents[3]
MANIFEST = """// swift-tools-version: 6.3
import PackageDescription
let package = Package(
  name: "p", targets: [.target(name: "Low"), .target(name: "Programs", dependencies: ["Low"])])
"""
# It notes each compilation of the first module, and hangs once in the second.
COMPILER = """#!/bin/sh
case $* in
  *"-module-name Low "*) echo Low >>compiled ;;
  *"-module-name Programs "*) [ -e hangs ] || { echo $$ >hangs; exec sleep 600; } ;;
esac
exec swiftc "$@"
"""


class QuickBuild(unittest.TestCase):
    def test_an_interrupted_build_ends_its_compilers_and_keeps_the_finished_modules(self):
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in "scripts", ".ci":
            shutil.copytree(ROOT / folder, root / folder)
        (root / "Package.swift").write_text(MANIFEST)
        (root / ".ci/swiftc").write_text(COMPILER)
        for module in "Low", "Programs":
            (root / "Sources" / module).mkdir(parents=True)
            (root / "Sources" / module / "A.swift").touch()
        command, hangs = ["env", "--default-signal", root / "scripts/build-quick"], root / "hangs"

        with subprocess.Popen(command, start_new_session=True) as build:
            try:
                compiler = eventually(lambda: hangs.exists() and hangs.read_text().strip())
            finally:
                os.killpg(build.pid, signal.SIGINT)
        self.assertNotEqual(build.returncode, 0)
        eventually(lambda: not Path("/proc", compiler, "exe").exists())

        subprocess.run(command, check=True, timeout=600)
        self.assertEqual((root / "compiled").read_text(), "Low\n")
