"""scripts/lint refuses JavaScript modules that import each other."""

import io
import runpy
import tempfile
import unittest
from contextlib import chdir, redirect_stdout
from pathlib import Path

LINT = runpy.run_path(str(Path(__file__).resolve().parents[3] / "scripts/lint"))


class ImportCycles(unittest.TestCase):
    def findings(self, last_module):
        files = {
            "a.js": "import { b } from './Pages/b.js';",
            "Pages/b.js": "import { d } from '../d.js';\nimport { c } from '../c.js';",
            "c.js": last_module,
        }
        with tempfile.TemporaryDirectory() as folder, chdir(folder):
            Path("Pages").mkdir()
            for name, text in files.items():
                Path(name).write_text(text)
            with redirect_stdout(io.StringIO()) as printed:
                passed = LINT["has_no_import_cycle"](list(files))
        self.assertEqual(passed, not printed.getvalue())
        return printed.getvalue()

    def test_each_form_of_import_closes_a_cycle(self):
        for line in (
            "import {\n  a, z,\n} from './a.js';",
            'import * as a from "./a.js";',
            "import './a.js';",
            "export { a } from './a.js';",
        ):
            self.assertIn("a.js -> Pages/b.js -> c.js -> a.js", self.findings(line), line)

    def test_shared_modules_types_and_texts_close_none(self):
        for line in (
            "import { d } from './d.js';",
            "/** @typedef {import('./a.js').A} A */",
            "// import './a.js';",
            "export const name = './a.js';",
        ):
            self.assertEqual(self.findings(line), "", line)
