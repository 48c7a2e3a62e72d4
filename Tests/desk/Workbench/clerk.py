"""An operator at a browser."""

import os
import re
import shutil
import time
import unittest
from importlib.resources import files
from pathlib import Path

from playwright.sync_api import expect, sync_playwright

import network

AXE = (files("axe_playwright_python") / "axe.min.js").read_text()
FINDINGS = """async () => {
  const options = {
    preload: false, resultTypes: ['violations'], rules: { 'target-size': { enabled: true } },
  };
  // A hidden page does not refresh itself, so it holds still while it is checked.
  Object.defineProperty(document, 'hidden', { value: true, configurable: true });
  while (document.querySelector('[aria-busy]')) await new Promise((go) => setTimeout(go, 50));
  const { violations } = await axe.run(options);
  delete document.hidden;
  const found = violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
  const tooWide = [...document.querySelectorAll('html, dialog')]
    .filter((box) => box.scrollWidth > box.clientWidth);
  return [...found, ...tooWide.map((box) => `${box.tagName} scrolls sideways`)];
}"""
# Recorded facts stand in `bdi`. A list's choice cannot hold one, and says `translate="no"`.
OWN_TEXTS = """() => {
  if (!document.documentElement.lang.startsWith('zh')) return [];
  const foreign = 'bdi, code, kbd, noscript, script, style, option[translate=no]';
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts = [...document.querySelectorAll('[placeholder]')].map((one) => one.placeholder);
  while (walker.nextNode()) {
    if (!walker.currentNode.parentElement.closest(foreign)) texts.push(walker.currentNode.data);
  }
  return texts;
}"""
# Formats, algorithms and units that Chinese writes in Latin letters, and the switch to English.
NAMES = {"PDF", "OFD", "XML", "CSV", "ZIP", "Excel", "SM2", "SM3", "SM4", "HTTPS", "GB", "MB", "KB",
         "ID", "EN"}
# Only a failing test waits so long.
PATIENCE_MS = int(os.environ.get("WORKBENCH_PATIENCE_MS", 60_000))
expect.set_options(timeout=PATIENCE_MS)
WIDE, PHONE = 1440, 390
# A desk takes 500 requests of one person in ten seconds. This leaves room for the next pages.
PACE_REQUESTS, PACE_SECONDS = 300, 10
SOURCES = network.FIXTURES.parents[1] / "Sources/desk/CWorkbench/files"
HANDBOOK = network.FIXTURES.parents[1] / "docs/zh/handbook"
PICTURE_WIDTH = 1100


def latin_words(text):
    """Numbers such as `YD-1` or `X097-2026-D30` are no words, and nor is a digest."""
    def is_number(part):
        return re.search(r"\d", part) and (part.isupper() or re.fullmatch(r"[\da-f]+", part))

    parts = re.findall(r"[A-Za-z\d]+(?:[-_.:@][A-Za-z\d]+)*", text)
    return [part for part in parts
            if re.search("[A-Za-z]{2}", part) and part not in NAMES and not is_number(part)]


def from_sources(route):
    """Serves a script or style as it is on the disk, so that trying a change needs no build."""
    file = SOURCES / re.sub("^[0-9a-f]{16}/", "", route.request.url.split("/static/", 1)[1])
    return route.fulfill(path=file) if file.exists() else route.fallback()


class Story(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        driver = cls.enterClassContext(sync_playwright())
        # The whole browser draws its own toolbar for each page, which costs more than the page.
        shell = shutil.which("chromium-headless-shell")
        cls.browser = driver.chromium.launch(executable_path=shell)

    def clerk(self, member, language="en", width=WIDE, stays=True):
        """A clerk who `stays` moves the mouse, or a long wait for others would cover the screen."""
        clerk = Clerk(self.browser, member, language, width)
        if stays:
            clerk.page.add_init_script(
                "setInterval(() => dispatchEvent(new Event('pointermove')), 10_000)")
        self.addCleanup(clerk.page.close)
        self.addCleanup(lambda: self.assertFalse(clerk.errors))
        return clerk

    def shows(self, clerk, name, part=None):
        """Inspects the screen, which the handbook has under the same name.

        With WORKBENCH_README=1 it replaces the handbook's picture, which needs pngquant.
        """
        clerk.inspect(f"office-{name}")
        if not os.environ.get("WORKBENCH_README") or clerk.language != "zh":
            return
        file, page = HANDBOOK / f"pictures/{name}.png", clerk.page
        page.evaluate("document.querySelector('#news')?.replaceChildren(); scrollTo(0, 0)")
        page.set_viewport_size({"width": min(clerk.width, PICTURE_WIDTH), "height": 900})
        box = (page.locator(part).first if part else clerk.front).bounding_box()
        page.screenshot(path=file, clip=box | {"height": min(box["height"], 560)}, full_page=True)
        page.set_viewport_size({"width": clerk.width, "height": 900})
        network.run("pngquant", "--force", "--strip", "--nofs", "32", "--output", file, file)


class Clerk:
    def __init__(self, browser, member, language, width):
        """`member` has a desk in network.py, or is the address of any other page."""
        self.member, self.language, self.width = member, language, width
        self.page = browser.new_page(
            base_url=member if "/" in member else network.address(member), locale=language,
            viewport={"width": width, "height": 900},
            color_scheme="dark" if language == "en" else "light")
        self.page.set_default_timeout(PATIENCE_MS)
        # A story gets the page's own instance of a module only from the folder of its build.
        self.page.add_init_script("""window.loadModule = (file) => import(
          document.querySelector('script[type=module]').src.match(/.*[0-9a-f]{16}./)[0] + file);""")
        self.page.add_init_script("addEventListener('tasks', () => { window.isCounted = true; });")
        if os.environ.get("WORKBENCH_SOURCES"):
            self.page.route("**/static/**", from_sources)
        self.errors = []
        self.page.on("pageerror", lambda error: self.errors.append(str(error)))
        self.page.on("console", lambda line: line.type == "error" and self.errors.append(line.text))
        self.asked = []
        self.page.on("request", lambda one: "/v1/" in one.url and self.asked.append(time.monotonic()))

    def keeps_pace(self):
        """On a fast machine, a story would ask more than a desk allows a person."""
        if len(self.asked) >= PACE_REQUESTS:
            rest = self.asked[-PACE_REQUESTS] + PACE_SECONDS - time.monotonic()
            self.page.wait_for_timeout(max(0, rest) * 1000)

    def words(self, text):
        """Chooses from 'Chinese|English'."""
        return text.split("|")[0 if self.language == "zh" else -1]

    @property
    def front(self):
        return self.page.locator("main, dialog[open]").last

    def logs_in(self, address="/", operator="admin", password=None):
        self.page.goto(address)
        self.fills(operator=operator, password=password or network.password(self.member))
        self.presses("登录|Log in")
        self.page.locator("main:not(.login) h1").wait_for()
        # The count of to-dos follows the page, and its requests must not fall into the next step.
        self.page.wait_for_function("""() => window.isCounted
          || (document.querySelector('.count')?.textContent ?? '?') === '?'""")
        return self

    def fills(self, **fields):
        for name, value in fields.items():
            self.front.locator(f'[name="{name}"]').fill(value)

    def presses(self, name):
        self.keeps_pace()
        self.front.get_by_role("button", name=self.words(name), exact=True).first.click()

    def goes_to(self, name, tab=None):
        self.keeps_pace()
        self.page.locator("nav.side").wait_for(state="attached")
        if self.page.locator("#more").is_visible():
            self.page.locator("#more").click()
        self.page.locator("nav.side").get_by_text(self.words(name), exact=True).click()
        if tab:
            self.page.locator("nav.pages").get_by_text(self.words(tab), exact=True).click()

    def finds(self, text):
        self.page.locator("#search").fill(text)
        self.page.keyboard.press("Enter")

    def asks_for_a_code(self, person):
        """At the counter, the person agrees to a request and gets an SMS."""
        self.presses("同意，去核验身份|Agree, and show who I am")
        self.fills(person=person, name="周伟", phone="138 0000 0000")
        self.inspect("consent-sms")
        self.presses("发送验证码|Send a code")

    def registers_consent(self, password, code=network.SMS_CODE):
        self.fills(code=code, password=password)
        self.presses("登记同意|Register consent")

    def closes(self):
        self.page.keyboard.press("Escape")
        expect(self.page.locator("dialog")).to_have_count(0)

    def drops(self, content, onto="main"):
        transfer = self.page.evaluate_handle("""(bytes) => {
          const transfer = new DataTransfer();
          transfer.items.add(new File([new Uint8Array(bytes)], 'dropped'));
          return transfer;
        }""", list(content))
        self.page.dispatch_event(onto, "drop", {"dataTransfer": transfer})

    def saves(self, name):
        with self.page.expect_download() as download:
            self.presses(name)
        return Path(download.value.path())

    def sees(self, *texts):
        for text in texts:
            expect(self.front).to_contain_text(self.words(text))

    def does_not_see(self, text):
        expect(self.front).not_to_contain_text(self.words(text))

    def was_answered(self, status):
        """Chromium logs each refusal as an error. A story names those that it brings about."""
        expected = [line for line in self.errors if f"status of {status}" in line]
        assert expected, f"no answer had status {status}: {self.errors}"
        self.errors[:] = [line for line in self.errors if line not in expected]

    def shows_code(self):
        """What a scanner reads from the pixels of the screen."""
        picture = network.FOLDER / "code.png"
        self.page.locator(".qr").screenshot(path=picture)
        return network.run("zbarimg", "--quiet", "--raw", "-Sdisable", "-Sqrcode.enable", picture)

    def inspect(self, name):
        """What is on the screen is accessible, fits its width, and has no slips.

        A Chinese page has no Latin words outside recorded facts, codes and keys.
        """
        self.page.locator("main:not([aria-busy]) h1").wait_for()
        if folder := os.environ.get("WORKBENCH_PICTURES"):
            self.page.screenshot(path=f"{folder}/{name}-{self.language}-{self.width}.png")
        if not self.page.evaluate("'axe' in window"):
            self.page.evaluate(AXE)
        slips = re.findall(r"undefined|NaN|\bnull\b|\[object", self.front.inner_text())
        slips += [f"Latin word {word!r} in {text.strip()[:60]!r}"
                  for text in self.page.evaluate(OWN_TEXTS) for word in latin_words(text)]
        self.errors += [f"{name}: {finding}" for finding in self.page.evaluate(FINDINGS) + slips]
