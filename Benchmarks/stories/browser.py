"""Logs in to a workbench, and loads the page that each line of the input names.

Arguments: the desk's address, and the file with the password of `admin`.
"""

import json
import pathlib
import shutil
import sys

from playwright.sync_api import Page, sync_playwright

PATIENCE_MS = 300_000


def wait_until_shown(page: Page) -> None:
    page.locator("main:not(.login) h1").wait_for()
    page.wait_for_function("() => !document.querySelector('[aria-busy]')")


def main(address: str, password_file: str) -> None:
    with sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path=shutil.which("chromium-headless-shell"))
        page = browser.new_page(base_url=address, bypass_csp=True)
        page.set_default_timeout(PATIENCE_MS)
        page.goto("/")
        page.locator("[name=operator]").fill("admin")
        page.locator("[name=password]").fill(pathlib.Path(password_file).read_text().strip())
        page.keyboard.press("Enter")
        wait_until_shown(page)
        for line in sys.stdin:
            (path,) = json.loads(line)
            page.goto(path)
            wait_until_shown(page)
            print(json.dumps({"title": page.locator("main h1").inner_text()}), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
