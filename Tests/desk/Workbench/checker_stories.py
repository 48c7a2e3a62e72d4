"""Proofs that leave the desk: certificates, the checker without a login, and the layout."""

import base64
import json
import re
import unittest
from urllib.request import ProxyHandler, Request, build_opener

from playwright.sync_api import expect

import network
from clerk import PHONE, WIDE, Story
from waiting import eventually

HOME = network.FOLDER / "checker"
INVOICE = "46060225:7766385917"
INVOICE_FILE = next(network.FIXTURES.glob("invoices/0011-*"))
OTHER_FILE = next(network.FIXTURES.glob("invoices/0001-*"))
OFFLINE_BYTES_MAX = 300_000
GENUINE = "记录确在账本中|The record is on the ledger"
REFUSED = "没有通过核验|It does not verify"
SHORT_PROOF = """async (path) => {
  const { call, fromBase64 } = await loadModule('api.js');
  const { prove } = await loadModule('Proofs/ledger.js');
  const { proof } = await call('GET', path);
  return { short: [...fromBase64(proof)], whole: [...(await prove(proof))[0].proof.bytes] };
}"""


def setUpModule():
    """A network of its own, because these stories open and print records."""
    options = "--nodes", "1", "--suite", "sm", "--base-port", str(network.free_base())
    members = "--participants", network.FIXTURES / "../../genesis/province.json"
    network.yilian("network", "create", *options, *members, "--desks", "finance", home=HOME)
    network.yilian("network", "start", home=HOME)
    unittest.addModuleCleanup(network.yilian, "network", "stop", home=HOME)
    for file in (INVOICE_FILE, OTHER_FILE):
        network.yilian("invoice", "import", file, home=HOME)


def secret(name):
    return (HOME / "desk-finance" / name).read_text().strip()


def address():
    return f"http://127.0.0.1:{json.loads(secret('desk.json'))['port']}"


def fetch(path, body=None, token=None):
    headers = {"Authorization": f"Bearer {token or secret('first-token')}"}
    request = Request(address() + path, body and json.dumps(body).encode(), headers)
    with build_opener(ProxyHandler({})).open(request, timeout=60) as answer:
        return answer.read()


def operations(key):
    return [event["operation"] for event in json.loads(fetch(f"/v1/invoice/{key}/trail"))["events"]]


def kept(name, content):
    file = network.FOLDER / name
    file.write_bytes(content)
    return file


def code_on(pdf):
    """What a scanner reads from the first page."""
    page = network.FOLDER / "page"
    network.run("pdftoppm", "-r", "150", "-gray", "-png", "-singlefile", pdf, page)
    return network.run("zbarimg", "--quiet", "--raw", "-Sdisable", "-Sqrcode.enable", f"{page}.png")


def chooses(visitor, *files):
    with visitor.page.expect_file_chooser() as chooser:
        visitor.presses("选择文件|Choose a file")
    chooser.value.set_files(files)


def scans(visitor, text):
    visitor.fills(sheet=text)
    visitor.page.keyboard.press("Enter")


class Checker(Story):
    def saved(self, visitor, control, name):
        with visitor.page.expect_download() as download:
            visitor.front.get_by_text(visitor.words(control), exact=True).click()
        self.assertEqual(download.value.suggested_filename, name)
        download.value.save_as(network.FOLDER / name)
        return network.FOLDER / name

    def test_a_page_gets_each_link_once_and_saves_whole_proofs(self):
        def decide(name, *change):
            governors = [f"{one}-governor" for one in ("finance", "insurance", "insurer")]
            network.yilian("governance", "propose", name, *change, "--as", governors[0], home=HOME)
            for governor in governors:
                network.yilian("governance", "vote", name, "yes", "--as", governor, home=HOME)
            show = "governance", "show", name, "--as", "finance"
            eventually(lambda: "applied" in network.yilian(*show, home=HOME))

        decide("pause", "--suspend-member", "auditor")
        clerk = self.clerk(address(), "zh")
        clerk.logs_in(f"/invoice/{INVOICE}", password=secret("first-password"))
        clerk.sees("海南省人民医院")
        decide("resume", "--reinstate-member", "auditor")
        # The first answer has only the new link, and the second has none.
        for _ in range(2):
            proofs = clerk.page.evaluate(SHORT_PROOF, f"/invoice/{INVOICE}")
            short, whole = (bytes(proofs[name]) for name in ("short", "whole"))
            self.assertLess(len(short), len(whole))
            files = kept("whole.bundle", whole), "--genesis", HOME / "genesis.json"
            self.assertIn("PROVEN", network.run(network.PROGRAMS / "yilian", "verify", *files))
        clerk.drops(short)
        clerk.sees(REFUSED)

    def test_an_outsider_checks_a_proof_offline_and_an_altered_one_fails(self):
        clerk = self.clerk(address(), "zh")
        clerk.logs_in(f"/invoice/{INVOICE}", password=secret("first-password"))
        name = "invoice-46060225-7766385917"
        bundle = self.saved(clerk, "证明文件D", f"{name}.bundle")
        certificate = self.saved(clerk, "出具存证证明", f"{name}-存证证明.pdf")
        words = network.run("pdftotext", certificate, "-")
        for part in (
            "票据 46060225:7766385917",
            "海南省人民医院",
            "292.90",
            "开具并上链",
            "财政厅",
        ):
            self.assertIn(part, words)
        clerk.page.locator(".sheet-code").wait_for(state="attached")
        printed = code_on(kept("printed.pdf", clerk.page.pdf(format="A4")))

        # One opening is one reading, however many files it gives. Its print is recorded.
        clerk.presses("打开原件")
        clerk.fills(purpose="核对")
        clerk.presses("打开")
        layout = clerk.front.locator(".layout")
        xml = INVOICE_FILE.read_text()
        for element in (
            "BizCode",
            "PatientNumber",
            "OrgType",
            "MedicalInsuranceType",
            "Checker",
        ):
            expect(layout).to_contain_text(re.search(f"<{element}>([^<]+)", xml)[1])
        expect(layout).to_contain_text(re.compile("数量/单位.*医保编号.*收款人：收费员"))
        expect(layout).not_to_contain_text(network.PERSON)
        expect(clerk.front.locator("tr", has_text="中成药费").first).to_contain_text("44.40")
        clerk.inspect("layout")
        for form in ("PDF", "OFD"):
            self.saved(clerk, f"版式 {form}", f"{name}.{form.lower()}")
        comparing = kept("comparing.pdf", clerk.saves("可比对原件的存证证明").read_bytes())
        clerk.page.evaluate("() => { window.print = () => {}; }")
        clerk.presses("打印票据")
        clerk.page.locator(".paper").wait_for(state="attached")
        paper = network.run("pdftotext", kept("paper.pdf", clerk.page.pdf(format="A4")), "-")
        self.assertTrue("292.90" in paper and "轨迹" not in paper, paper)
        self.assertEqual([operations(INVOICE).count(one) for one in ("use", "print")], [1, 1])
        clerk.closes()
        clerk.drops(bundle.read_bytes())
        clerk.sees(GENUINE, "海南省人民医院")
        clerk.inspect("dropped-proof")

        visitor = self.clerk(address(), "en", PHONE)
        visitor.page.goto("/verify")
        visitor.inspect("checker-empty")
        chooses(visitor, certificate)
        visitor.sees(GENUINE, "is complete", "1 of 1 signed")
        visitor.inspect("checker-proof")
        genesis = self.saved(visitor, "Save the genesis file", "genesis.json")
        self.assertEqual(genesis.read_bytes(), (HOME / "genesis.json").read_bytes())
        page = self.saved(visitor, "Save the offline checker", "yilian-verify.html")
        self.assertLess(page.stat().st_size, OFFLINE_BYTES_MAX)

        outsider = self.clerk(page.as_uri(), "zh", WIDE)
        outsider.page.context.set_offline(True)
        requests = []
        outsider.page.on("request", lambda request: requests.append(request.url))
        outsider.page.goto(page.as_uri())
        outsider.inspect("checker-empty")
        scans(outsider, printed)
        outsider.sees("只凭二维码，什么也不能证明", INVOICE)
        outsider.does_not_see("海南省人民医院")
        chooses(outsider, bundle)
        outsider.sees("纸件的二维码与这份证明相符")
        outsider.drops(certificate.read_bytes())
        chain = json.loads(fetch("/v1/desk"))["chain"]
        outsider.sees(GENUINE, "条轨迹完整", "1 家中 1 家签名", "292.90", "开具并上链", chain[-4:])
        outsider.inspect("checker-proof")
        scans(outsider, code_on(certificate))
        outsider.sees("纸件的二维码与这份证明相符")
        scans(outsider, printed.replace("7766385917", "7766385918"))
        outsider.sees("纸件与这份证明不符")
        chooses(outsider, INVOICE_FILE)
        outsider.sees("这个文件没有比对")
        chooses(outsider, INVOICE_FILE, comparing)
        outsider.sees("文件与登记时的原件逐字节相同")
        chooses(outsider, OTHER_FILE)
        outsider.sees("文件不是这条记录的原件")

        true, forged = "海南省人民医院".encode(), "海南省第一医院".encode()
        for file in (bundle, certificate):
            markup = f"<img src=x>{file.suffix}"
            chooses(outsider, kept(markup, file.read_bytes().replace(true, forged)))
            outsider.sees(markup, REFUSED, "wrongValue")
            outsider.does_not_see("医院")
        outsider.inspect("checker-altered")
        chooses(outsider, kept("cut.pdf", certificate.read_bytes()[:2000]))
        outsider.sees("什么也没有核验")
        chooses(outsider, kept("empty.json", b'{"validators": []}'))
        outsider.sees("这份创世文件不能用", chain[-4:])
        chooses(outsider, bundle, kept("other.json", genesis.read_bytes() + b"\n"))
        outsider.sees("另一条链", "不要采信", chain[:4])
        outsider.does_not_see("医院")
        chooses(outsider, bundle, genesis)
        outsider.sees(GENUINE)
        self.assertEqual(requests, [page.as_uri()])

    def test_a_true_page_of_any_version_passes_and_a_failed_check_comes_first(self):
        case = network.FOLDER / "case"
        (case / "A").mkdir(parents=True)
        (case / "目录.csv").write_text("档号,题名,日期,页数\nA,零星报销,20260305,4\n")
        pages = [kept(f"case/A/{number}.txt", b"page %d" % number) for number in range(1, 5)]
        filing = "archive", "import", case, "--place", "460100", "--checked"
        network.yilian(*filing, home=HOME)
        earlier = kept("earlier.txt", pages[1].read_bytes())
        pages[1].write_bytes(b"corrected")
        network.yilian(*filing, "--update", home=HOME)
        reader = "archive", "add-reader", "460100:A", "--reader", "finance"
        network.yilian(*reader, home=HOME)
        path, reason = "/v1/archive/460100:A/certificate", {"purpose": "审计"}
        visitor = self.clerk(address(), "en")
        visitor.page.goto(address() + "/verify")
        verdict = visitor.page.locator(".verdict")

        def judges(tone, words, *files):
            chooses(visitor, *files)
            expect(verdict).to_contain_text(re.compile(words))
            expect(verdict).to_have_class(re.compile(tone))

        # The desk's member has no key of version 1, so its certificate does not cover that.
        judges("ok", GENUINE, kept("newest.pdf", fetch(path, reason)))
        judges("ok", "3.txt, an original of version 2", pages[2])
        judges("wait", "cannot be compared", earlier)
        judges("ok", "4 of the 4 files", *pages)
        judges("wait", "4.txt: It is not among", *pages[:3])

        pages[1].write_bytes(b"corrected again")
        network.yilian(*filing, "--update", home=HOME)
        network.yilian(*reader, home=HOME)
        judges("ok", GENUINE, kept("both.pdf", fetch(path, reason)))
        judges("ok", "version 2.*replaced", kept("second.txt", b"corrected"))
        expect(visitor.page.locator("table").first).to_contain_text(
            "its sealed contents are replaced"
        )

        failing = "archive", "check", "460100:A", "--not", "secure"
        self.assertRaises(Exception, network.yilian, *failing, home=HOME)
        judges(
            "wait",
            "^Its newest check failed: not secure",
            kept("failed.pdf", fetch(path)),
        )

        (case / "目录.csv").write_text("档号,题名,日期\nA/A,零星报销,20260305\n")
        (case / "A").rename(case / "A-A")
        network.yilian(*filing, home=HOME)
        network.yilian("archive", "add-reader", "460100:A/A", "--reader", "finance", home=HOME)
        judges(
            "ok",
            GENUINE,
            kept("only.pdf", fetch("/v1/archive/460100:A%2FA/certificate", reason)),
        )
        judges("bad", "forged.txt", kept("forged.txt", b"forged"))

    def test_proofs_of_a_legacy_chain_verify_and_forged_ones_do_not(self):
        release = network.FIXTURES / "releases/4ac7929"
        visitor = self.clerk(address(), "en")
        visitor.page.goto("/verify")

        def checks(file, *words):
            chooses(visitor, file.with_name("genesis.json"))
            visitor.sees("Your genesis file counts now")
            chooses(visitor, file)
            visitor.sees(*words)

        for name in "value", "absence", "trail", "record", "consistency", "all":
            checks(release / f"golden/golden-{name}", "The proof is valid")
        checks(
            release / "proofs/trail.bundle",
            GENUINE,
            "is complete",
            "292.90",
            "H46010000012",
        )
        for file in release.glob("proofs/absence-*"):
            checks(file)
            expect(visitor.front).to_contain_text(re.compile("no such record|only if the chain"))
        checks(network.FIXTURES / "forged/absence-0.bundle", REFUSED)

    def test_a_certificate_and_a_reading_give_an_operator_nothing_of_another(self):
        key = "46060225:4666342777"
        path = f"/v1/invoice/{key}"
        add = "operator", "add", "other", "--program", "--roles", "opener"
        other = network.run(network.PROGRAMS / "yilian-desk", *add, "--home", HOME / "desk-finance")

        def is_admitted():
            try:
                return fetch(path, token=other)
            except OSError:
                return False

        eventually(is_admitted)
        reading = {"purpose": "private purpose"}
        reading["use"] = json.loads(fetch(f"{path}/open", reading))["use"]
        self.assertTrue(json.loads(fetch(f"{path}/preview", reading))["pages"])
        self.assertEqual(operations(key).count("use"), 1)
        fetch(f"{path}/preview", reading | {"purpose": "own"}, other)
        self.assertEqual(operations(key).count("use"), 2)

        for token, is_shown in ((None, True), (other, False)):
            proof = base64.b64decode(json.loads(fetch(f"{path}/trail", token=token))["proof"])
            certificate = fetch(f"{path}/certificate", token=token)
            shown = [b"private purpose" in file for file in (proof, certificate)]
            self.assertEqual(shown, [is_shown] * 2)
