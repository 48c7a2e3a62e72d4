"""The C compiler of scripts/build, on a small tree that is laid out like BoringSSL."""

import subprocess
import tempfile
import unittest
from pathlib import Path

CLANG = Path(__file__).resolve().parents[3] / "scripts/compilers/clang"


class PrecompiledHeader(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="a b")))
        for name in "include", "ssl", "CNIOBoringSSL.build":
            (self.folder / name).mkdir()
        self.header = self.folder / "ssl/internal.h"
        self.header.write_text(
            "#pragma once\n#pragma redefine_extname HMAC own_HMAC\nconstexpr int answer = 1;\n"
        )

    def errors(self, source):
        (self.folder / "a.cc").write_text(source)
        output = self.folder / "CNIOBoringSSL.build/a.cc.o"
        options = "-std=c++17 -I include -MD -MT dependencies -MF a.d -c a.cc -o".split()
        done = subprocess.run(
            [CLANG, *options, output], cwd=self.folder, capture_output=True, text=True
        )
        self.assertEqual(done.returncode == 0, done.stderr == "")
        return done.stderr

    def test_it_is_used_until_its_source_changes(self):
        self.assertEqual(self.errors("static_assert(answer == 1);"), "")
        self.assertIn("internal.h", (self.folder / "a.d").read_text())
        self.header.write_text("#pragma once\nconstexpr int answer = 22;\n")
        source = '#include "ssl/internal.h"\nstatic_assert(answer == %d);'
        self.assertEqual(self.errors(source % 22), "")
        self.assertIn("static assertion failed", self.errors(source % 1))

    def test_symbols_keep_their_prefix(self):
        self.assertEqual(self.errors('extern "C" int HMAC(); int HMAC() { return answer; }'), "")
        self.assertIn(b"own_HMAC", (self.folder / "CNIOBoringSSL.build/a.cc.o").read_bytes())

    def test_files_compile_without_it(self):
        self.header.unlink()
        self.assertEqual(self.errors("int answer;"), "")
