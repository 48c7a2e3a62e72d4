"""An operator keeps a node's archive and its backups in an object store that has bad days."""

import json
import pathlib
import re
import shutil
import signal
import tempfile
import threading
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

from rig import INVOICE, INVOICE_NAME, PROGRAMS, Case, attempt, get, yilian
from store import Store
from waiting import eventually


def away(request, forward):
    return None


def forgetting(request, forward):
    return (200, b"") if request.command == "PUT" and "lease" not in request.path else forward()


def altering(request, forward):
    status, body = forward()
    is_object = request.command == "GET" and "?" not in request.path and "json" not in request.path
    return status, body[:-1] + bytes([body[-1] ^ 1]) if is_object else body


class Buckets(Case):
    @classmethod
    def setUpClass(cls):
        folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.store = Store(folder, cls.addClassCleanup)

    def setUp(self):
        super().setUp()
        [self.node] = self.nodes(1)
        self.bucket = self.store.bucket_file(self.folder / "bucket.json")
        self.key = ["--key", self.folder / "backup.key"]
        self.passphrase = ["--passphrase-file", self.folder / "backup.passphrase"]
        yilian("key", "create", "backup", "--suite", "intl", "--out", self.key[1], *self.passphrase)
        self.archive = ["node", "archive", "--home", self.node.home, "--to", self.folder / "old"]
        self.start()
        yilian("invoice", "import", INVOICE, "--dir", self.net)

    def start(self):
        if self.node.process and self.node.process.poll() is None:
            self.node.kill()
        self.node.start()
        eventually(lambda: get(self.node.port, "/healthz")[0] == 200, self.node.log.read_text)

    def refused(self, words, *arguments):
        done = attempt(PROGRAMS / "yilian", *arguments)
        self.assertIn(done.returncode, (1, 2, 3), done)
        self.assertIn(words, done.stderr)

    def record(self, singles, payload=1024):
        load = f"--clients 1 --singles {singles} --batched 0 --payload {payload}"
        yilian("bench", *load.split(), "--dir", self.net)

    def opening(self, name="opened.xml"):
        member = ["--dir", self.net, "--as", "finance"]
        return ["invoice", "show", *INVOICE_NAME, *member, "--original", self.folder / name]

    def assert_opens(self):
        yilian(*self.opening())
        self.assertEqual((self.folder / "opened.xml").read_bytes(), INVOICE.read_bytes())
        (self.folder / "opened.xml").unlink()

    def backup(self, name):
        place = ["--to", name, "--bucket", self.bucket]
        return ["node", "backup", "--home", self.node.home, *place, *self.key, "--json"]

    def check(self, *source):
        genesis = ["--genesis", self.net / "genesis.json"]
        return ["node", "check", "--from", *source, *genesis, *self.key, *self.passphrase, "--json"]

    def logged(self, words):
        eventually(lambda: words in self.node.log.read_text(), self.node.log.read_text)

    def test_a_wrong_bucket_file_is_named_and_changes_nothing(self):
        for words, fields in {
            "403 SignatureDoesNotMatch": {"secretKey": "wrong"},
            "404 NoSuchBucket": {"bucket": "misspelt"},
            "url is 's3://ledger'": {"url": "s3://ledger"},
            "secretKey is empty, or has a blank": {"secretKey": "pasted "},
            "timeoutSeconds is 0": {"timeoutSeconds": 0},
        }.items():
            self.store.bucket_file(self.bucket, **fields)
            self.refused(words, *self.archive, "--bucket", self.bucket)
            self.refused(words, *self.backup("never"), "--new")
        self.store.bucket_file(self.bucket, timeoutSeconds=1)
        with self.store.misbehaving(lambda *_: threading.Event().wait(60)):
            self.refused("too slow", *self.archive, "--bucket", self.bucket)
        self.assertNotIn("archive", self.node.settings)
        self.assertEqual(self.store.names("never"), [])

    def test_an_archive_is_served_and_its_store_holds_up_nothing_else(self):
        self.record(120)
        yilian(*self.archive, "--bucket", self.bucket, "--keep-blocks", 100)
        with self.store.misbehaving(forgetting):
            self.start()
            self.logged("did not keep what was written")
            self.assertEqual(self.node.metric("yilian_archived_height"), 0)
        self.start()
        eventually(lambda: self.node.metric("yilian_archived_height") > 0)
        self.assert_opens()
        written = yilian(*self.backup("with-archive"), "--new")
        self.assertEqual(yilian(*self.check("with-archive", "--bucket", self.bucket)), written)

        with self.store.misbehaving(away):
            self.start()
            self.refused("node.archive_away", *self.opening())
            self.logged("the object store gave no answer")
            self.assertEqual(self.node.metric("yilian_damaged_blocks_total"), 0)
            self.node.wait_until_ready()
        self.assert_opens()

        self.stay_silent_for_more_readers_than_cores()

        with self.store.misbehaving(altering):
            self.start()
            self.refused("node.storage", *self.opening())
            self.logged("the bucket gave other bytes")
        self.assert_opens()

        other = self.store.bucket_file(self.folder / "other.json", "other")
        self.refused("stop it first", *self.archive, "--bucket", other)
        self.node.kill()
        self.refused("copy its objects there first", *self.archive, "--bucket", other)
        for name in self.store.names("archive/"):
            self.store.curl("PUT", f"other/{name}", self.store.curl("GET", f"ledger/{name}"))
        yilian(*self.archive, "--bucket", other)
        self.start()
        self.assert_opens()
        self.node.kill()
        self.node.configure(archive={"folder": str(self.folder / "old"), "keepBlocks": 100})
        done = attempt(PROGRAMS / "yilian-node", "run", "--home", self.node.home)
        self.assertIn("its contents are in a bucket", done.stderr)

    def stay_silent_for_more_readers_than_cores(self):
        waiting, over = [], threading.Event()

        def silent(request, forward):
            waiting.append(request)
            over.wait(180)
            return forward()

        with ThreadPoolExecutor() as readers, self.store.misbehaving(silent):
            self.start()
            reads = [readers.submit(yilian, *self.opening(f"{n}.xml")) for n in range(3)]
            eventually(lambda: len(waiting) >= 3)
            yilian("invoice", "print", *INVOICE_NAME, "--dir", self.net, "--as", "finance")
            yilian("invoice", "trail", *INVOICE_NAME, "--dir", self.net)
            self.assertEqual(self.node.metric("yilian_bucket_failures_total"), 0)
            over.set()
            for number, read in enumerate(reads):
                read.result()
                self.assertEqual((self.folder / f"{number}.xml").read_bytes(), INVOICE.read_bytes())

    def test_a_backup_survives_failed_runs_and_restores_the_node(self):
        backup = self.backup("backups/node-0")
        source = ["backups/node-0", "--bucket", self.bucket]
        self.refused("--new", *backup)
        first = yilian(*backup, "--new")
        self.refused("is not empty", *backup, "--new")
        self.record(1)
        with self.store.misbehaving(forgetting):
            self.refused("did not keep what was written", *backup)
        # More than one part of an upload.
        self.record(100, payload=100_000)

        def failing_late(request, forward):
            is_end = request.command == "POST" and "uploadId" in request.path
            return (200, b"<Error><Code>InternalError</Code></Error>") if is_end else forward()

        with self.store.misbehaving(failing_late):
            self.refused("200 InternalError", *backup)
        self.assertNotIn(b"<UploadId>", self.store.curl("GET", "ledger?uploads="))
        self.kill_before_the_index(backup)
        self.assertEqual(yilian(*self.check(*source)), first)

        second = yilian(*backup)
        self.assertGreater(json.loads(second)["bytes"], 10_000_000)
        with self.store.misbehaving(altering):
            self.refused("damaged in http://127.0.0.1", *self.check(*source))
        copy = self.folder / "copy"
        copy.mkdir()
        for name in self.store.names("backups/node-0/"):
            (copy / name.split("/")[-1]).write_bytes(self.store.curl("GET", f"ledger/{name}"))
        self.assertEqual(yilian(*self.check(copy)), second)

        self.node.kill()
        shutil.rmtree(self.node.home / "data")
        home, outages = ["--home", self.node.home], [(503, b"")]

        def stumbling(request, forward):
            return outages.pop() if outages and "Range" in request.headers else forward()

        with self.store.misbehaving(stumbling):
            yilian("node", "restore", *home, "--from", *source, *self.key, *self.passphrase)
        self.assertEqual(outages, [])
        yilian("node", "resume", *home, "--block", json.loads(second)["block"])
        self.start()
        self.assert_opens()

    def test_a_desks_backup_keeps_its_first_file_and_drops_later_ones(self):
        def desk(*arguments):
            done = attempt(PROGRAMS / "yilian-desk", *arguments)
            self.assertEqual(done.returncode, 0, done.stderr)
            return done.stdout

        yilian("network", "create", "--dir", self.folder / "other", "--desks", "finance")
        home = ["--home", self.folder / "other/desk-finance"]
        place = ["desks/one", "--bucket", self.bucket, *self.key]
        for options in [["--new"]] + [[]] * 8:
            desk("backup", *home, "--to", *place, *options)
        said = desk("check", "--from", *place, *self.passphrase, "--files", "1", "--json")
        kept = [f"desks/one/{one['file']:08}.desk" for one in json.loads(said)["kept"]]
        self.assertEqual(self.store.names("desks/one/"), [*kept, "desks/one/backup.json"])
        self.assertLess(len(kept), 9)

    def test_every_way_of_paging_is_followed_and_none_is_refused_at_once(self):
        for way in ("token", "marker", "last-key", "strict"):
            backup = self.backup(f"paged/{way}")
            with self.store.misbehaving(self.paging(way)):
                first = yilian(*backup, "--new")
                self.assertEqual(
                    yilian(*self.check(f"paged/{way}", "--bucket", self.bucket)), first
                )
        with self.store.misbehaving(self.paging("none")):
            self.refused("next page", *self.backup("paged/none"), "--new")
            self.refused("next page", *self.archive, "--bucket", self.bucket)
        self.assertEqual([name for name in self.store.names("") if name.endswith("-1")], [])

    def paging(self, way):
        """A store with pages of one key. `strict` refuses version 2, and `none` stays on page 1."""

        def answer(request, forward):
            query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(request.path).query))
            if "prefix" not in query:
                return forward()
            if way == "strict" and "list-type" in query:
                return 501, b""
            after = query.get("continuation-token" if way == "token" else "marker", "")
            whole = self.store.curl("GET", "ledger").decode()
            rest = [
                (key, size)
                for key, size in re.findall(r"<Key>(.*?)</Key>.*?<Size>(\d+)<", whole)
                if key.startswith(query["prefix"]) and (way == "none" or key > after)
            ]
            page = f"<IsTruncated>{str(len(rest) > 1).lower()}</IsTruncated>"
            tag = {"token": "NextContinuationToken", "last-key": "Other"}.get(way, "NextMarker")
            for key, size in sorted(rest)[:1]:
                page += (
                    f"<{tag}>{key}</{tag}><Contents><Key>{key}</Key><Size>{size}</Size></Contents>"
                )
            return 200, f"<ListBucketResult>{page}</ListBucketResult>".encode()

        return answer

    def kill_before_the_index(self, backup):
        """The killed run's lease keeps the next one out until its time is over."""

        def killing(request, forward):
            is_index = request.command == "PUT" and request.path.endswith("backup.json")
            return process.kill() if is_index else forward()

        with self.store.misbehaving(killing):
            process = self.spawn(PROGRAMS / "yilian", *backup, log=self.folder / "killed.log")
            self.assertEqual(process.wait(180), -signal.SIGKILL)
        self.refused("another backup holds", *backup)
        lease = json.loads(self.store.curl("GET", "ledger/backups/node-0.lease"))
        lease["untilMs"] -= 300_000
        self.store.curl("PUT", "ledger/backups/node-0.lease", json.dumps(lease).encode())
