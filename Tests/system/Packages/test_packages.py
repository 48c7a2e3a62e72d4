"""Each way to install works from an empty folder, with the files of the packages alone."""

import json
import os
import re
import shutil
import socket
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path
from urllib.request import ProxyHandler, build_opener
from xml.etree import ElementTree

import references

ROOT = Path(__file__).resolve().parents[3]
PACKAGES = Path(os.environ["YILIAN_PACKAGES"])
FOLDER = Path(tempfile.mkdtemp(prefix="yilian-packages."))
USR, NET, CITY = FOLDER / "usr", FOLDER / "net", FOLDER / "city"
SHARE = USR / "share/yilian"
# Without Swift, and without the caller's settings.
BARE = {"PATH": f"{USR}/bin:/usr/bin:/bin", "YILIAN_LANG": "en"}
slow = unittest.skipUnless(os.environ.get("YILIAN_SLOW"), "set YILIAN_SLOW=1")
invoices = []


def run(*words, cwd=FOLDER, env=BARE):
    done = subprocess.run(
        list(map(str, words)), cwd=cwd, env=env, capture_output=True, text=True, timeout=1800
    )
    assert done.returncode == 0, f"{words}: {done.stdout[-2000:]}{done.stderr[-2000:]}"
    return done.stdout


def is_free(port):
    with socket.socket() as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


PORTS = (p for p in range(8300, 8400) if all(map(is_free, (p, p + 500, p + 750, p + 1000))))
PORT = next(PORTS)


def setUpModule():
    unittest.addModuleCleanup(shutil.rmtree, FOLDER)
    run("sha256sum", "--check", "--quiet", "SHA256SUMS", cwd=PACKAGES)
    for package in PACKAGES.glob("*.deb"):
        run("dpkg-deb", "--extract", package, FOLDER)
    invoices.extend(sorted(SHARE.glob("Tests/Fixtures/invoices/*-blue-*")))
    run(*"yilian network create --dir net --nodes 1 --desks finance --base-port".split(), PORT)
    unittest.addModuleCleanup(run, "yilian", "network", "stop", "--dir", NET)
    run("yilian", "network", "start", "--dir", NET)


def package(ending):
    return PACKAGES / f"yilian-{run('yilian', '--version').split()[0]}{ending}"


def reaching(desk):
    url = f"http://127.0.0.1:{json.loads((desk / 'desk.json').read_text())['port']}"
    return url, desk / "first-token", desk.parent / "genesis.json"


class Installed(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(dir=FOLDER))

    def tool(self, *words, **variables):
        """Installers need the caller's settings to reach their registries."""
        env = {
            k: v
            for k, v in os.environ.items()
            if k not in ("PYTHONPATH", "NODE_PATH", "SWIFT_EXEC")
        }
        return run(*words, cwd=self.folder, env=env | variables)

    def records(self, *command):
        invoice = invoices.pop()
        name = ":".join(invoice.stem.split("-")[2:])
        fen = re.search(r"<TotalAmount>([\d.]+)", invoice.read_text())[1].replace(".", "")
        self.assertEqual(self.tool(*command, invoice), f"proven {name} {int(fen)}\n")
        proven = run(
            "yilian", "verify", self.folder / "proof.bundle", "--genesis", NET / "genesis.json"
        )
        self.assertRegex(proven, f"PROVEN +'invoice/{name}'")
        return name

    def claims(self, *command):
        number = f"LX-{self.folder.name}"
        key = f"460000:{number}"
        self.assertEqual(self.tool(*command, "--claim", number), f"proven {key} ASSESSED 4631\n")
        proven = run(
            "yilian", "verify", self.folder / "proof.bundle", "--genesis", CITY / "genesis.json"
        )
        self.assertRegex(proven, f"PROVEN +'claim/{key}'")
        # That frees the invoice for the next test.
        reviewer = "--as", "review-1", "--operator", "staff:R1"
        run("yilian", "claim", "refuse", key, "--reason", "again", *reviewer, "--dir", CITY)

    def quick_start(self, file, *command):
        copy = shutil.copy(SHARE / "clients" / file, self.folder)
        self.records(*command, copy, *reaching(NET / "desk-finance"))
        self.claims(*command, copy, *reaching(CITY / "desk-insurance"))

    def python(self, source):
        self.tool("/usr/bin/python3", "-m", "venv", "venv")
        self.tool("venv/bin/pip", "install", "--quiet", source)
        self.quick_start("python/quickstart.py", "venv/bin/python")
        [metadata] = self.folder.glob("venv/lib/*/site-packages/yilian-*.dist-info/METADATA")
        self.follow_readme(metadata.read_text(), ["first.py", "audit.py"], "venv/bin/python")

    def follow_readme(self, readme, names, *command):
        """Runs the first two programs of an installed package's README."""
        first, printed, audit = re.findall(r"```\w+\n(.*?)```", readme, re.DOTALL)[:3]
        self.assertLessEqual(len(first.splitlines()), 10)
        for name, program in zip(names, [first, audit]):
            (self.folder / name).write_text(program)
        self.assertEqual(self.tool(*command, names[0]), printed)
        examples = SHARE / "clients/examples"
        lines = self.tool(*command, names[1], examples / "genesis.json", examples).splitlines()
        verdicts = [" ".join(line.removeprefix(f"{examples}/").split()[:3]) for line in lines]
        self.assertEqual(
            verdicts,
            [
                "0002.png is not",
                "archive.pdf proves archive",
                "genesis.json is not",
                "invoice.bundle proves invoice",
            ],
        )

    def swift(self, programs):
        key = NET / "keys/finance.key", NET / "passphrase"
        name = self.records(
            programs / "QuickStart", f"http://127.0.0.1:{PORT}", NET / "genesis.json", *key
        )
        said = self.tool(programs / "VerifyOnly", NET / "genesis.json", "proof.bundle")
        self.assertEqual(said, f"proven invoice/{name}\n")


class Clients(Installed):
    @classmethod
    def setUpClass(cls):
        """Starts the network that the guide prepares for its claim."""
        guide = (SHARE / "docs/guides/desk.md").read_text()
        lines = guide.split("```console\n")[1].split("```")[0].splitlines()
        block = "\n".join(line[2:] for line in lines if line.startswith("$ "))
        block = block.replace("network create", f"network create --base-port {next(PORTS)}")
        for name in "Tests", "genesis":
            (FOLDER / name).symlink_to(SHARE / name)
        cls.addClassCleanup(run, "yilian", "network", "stop", "--dir", CITY)
        run("bash", "-ec", block)

    def test_the_wheel(self):
        self.python(package("-py3-none-any.whl"))
        # Without it, mypy ignores the types of an installed package.
        self.assertTrue(any(self.folder.glob("venv/lib/*/site-packages/yilian/py.typed")))

    def test_python_from_a_git_url(self):
        self.python(f"git+{ROOT.as_uri()}#subdirectory=clients/python")

    def test_the_npm_archive_needs_no_registry(self):
        self.tool("npm", "install", "--offline", "--no-audit", "--prefix", ".", package(".tgz"))
        self.assertTrue((self.folder / "node_modules/yilian/node_modules/elliptic").is_dir())
        self.quick_start("javascript/quickstart.mjs", "node", "--no-global-search-paths")
        readme = (self.folder / "node_modules/yilian/README.md").read_text()
        self.follow_readme(readme, ["first.mjs", "audit.mjs"], "node", "--no-global-search-paths")
        shutil.copy(SHARE / "clients/javascript/example.js", self.folder / "example.mjs")
        files = [SHARE / "clients/examples" / name for name in ("genesis.json", "invoice.bundle")]
        said = self.tool("node", "example.mjs", *files, "46060225:7766385917")
        self.assertEqual(said.splitlines()[0], "0 putBlue insurance")

    def test_the_jar_with_the_versions_of_its_pom(self):
        jars = [package(".jar")]
        for needed in ElementTree.parse(package(".pom")).iterfind(".//{*}dependency"):
            group, name, version = (part.text for part in needed)
            # Debian leaves the target's version of Java out of Bouncy Castle's name.
            folder = Path("/usr/share/maven-repo", *group.split("."), name.split("-")[0], version)
            jars += folder.glob("*.jar")
        java = ["java", "-cp", ":".join(map(str, jars))]
        self.quick_start("java/QuickStart.java", *java)
        readme = zipfile.Path(package(".jar"), "META-INF/README.md").read_text()
        self.follow_readme(readme, ["First.java", "Audit.java"], *java)

    def test_the_swift_examples_as_this_package_builds_them(self):
        self.swift(Path(os.environ["YILIAN_PROGRAMS"]))

    @slow
    def test_swift_from_a_git_url(self):
        shutil.copytree(SHARE / "clients/swift", self.folder, dirs_exist_ok=True)
        commit = self.tool("git", "-C", ROOT, "rev-parse", "HEAD").strip()
        source = {"YILIAN_GIT": ROOT.as_uri(), "YILIAN_REVISION": commit}
        programs = self.folder / ".build/debug"
        self.tool("swift", "build", "--product", "VerifyOnly", **source)
        built = {module.stem for module in programs.glob("Modules/*.swiftmodule")}
        needed = "SwiftProtobuf Wire SM2Curve Waiting Cryptography Merkle LedgerModel LightVerifier"
        self.assertEqual(built, {*needed.split(), "VerifyOnly"})
        self.tool("swift", "build", "--product", "QuickStart", **source)
        self.swift(programs)


class Debian(Installed):
    def test_the_demo_ends_with_a_running_workbench(self):
        self.addCleanup(run, "yilian", "network", "stop", "--dir", self.folder / "yilian-demo")
        said = run("yilian-demo", "--workbench", "--verbose", cwd=self.folder)
        for words in ("for this visit", "stopped: invoice", "reimbursed since", "proved: 44"):
            self.assertIn(words, said)
        for words in ("node-3  down", "re-encrypted", "PROVEN    'archive/", "NOT PROVEN"):
            self.assertIn(words, said)
        self.assertIn("proved: three of four validators", said)
        with build_opener(ProxyHandler({})).open(said.split()[-1], timeout=60) as page:
            self.assertIn(b"<html", page.read())

    def test_no_file_names_the_builders_folder(self):
        for file in filter(Path.is_file, USR.rglob("*")):
            self.assertFalse(f"{ROOT}/".encode() in file.read_bytes(), file)
        for program in USR.glob("bin/yilian*"):
            dynamic = subprocess.run(["objdump", "-p", program], capture_output=True, text=True)
            self.assertNotRegex(dynamic.stdout, "libswift|RUNPATH")

    def test_the_manual_has_the_files_that_it_names(self):
        named = re.compile(
            r"(?<![\w/.])(?:Tests/Fixtures|genesis|network|contracts|clients)/[\w./*-]*[\w*]"
        )
        # Only developers use these.
        left = re.compile(
            r"Tests/(?!Fixtures)|Tests/Fixtures/(fuzz|ledgers|releases|forged)|\.swift$|conformance"
            r"|^contracts/[\w/]+$"
        )
        pages = [p for p in references.pages(USR / "share") if "internals" not in p.parts]
        self.assertGreater(len(pages), 50)
        for page in pages:
            for link, target, _ in references.links(page):
                self.assertTrue(target.exists() or left.search(link), f"{page}: {link}")
            for path in named.findall(page.read_text()):
                if any(ROOT.glob(path)) and not left.search(path):
                    self.assertTrue(any(SHARE.glob(path)), f"{page}: {path}")
        for schema in [*ROOT.glob("contracts/**/*.proto"), *ROOT.glob("Sources/**/*.proto")]:
            self.assertTrue((SHARE / schema.relative_to(ROOT)).exists(), schema)

    @slow
    def test_lintian_finds_nothing(self):
        self.assertEqual(run("lintian", "--fail-on", "error,warning", *PACKAGES.glob("*.deb")), "")
