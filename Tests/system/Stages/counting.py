"""Counts the tests in the output of Swift Testing, of unittest and of the project's own runners."""

import re
from collections import Counter

TOTALS = r"^(?:. Test run with|Ran) (\d+) tests? "
OWN_TOTALS = r"^(\d+) passed, (\d+) failed$"
FAILED = r"^✘ Test (?!run with ).* failed after|^(?:FAIL|ERROR): \w+ \("
SKIPPED_BY_SWIFT = r"^. Test .* skipped(?:\.$|: )"
SKIPPED_BY_UNITTEST = r"^(?:OK|FAILED) \(.*skipped=(\d+)"


def tests(output, ended_well):
    """A command that counts nothing itself is one test. A runner that passed none has failed."""

    def find(pattern):
        return re.findall(pattern, output, re.MULTILINE)

    if not find(TOTALS) and not find(OWN_TOTALS):
        return Counter(["passed" if ended_well else "failed"])
    skipped = len(find(SKIPPED_BY_SWIFT)) + sum(map(int, find(SKIPPED_BY_UNITTEST)))
    failed = len(find(FAILED))
    passed = max(0, sum(map(int, find(TOTALS))) - failed - skipped)
    for good, bad in find(OWN_TOTALS):
        passed, failed = passed + int(good), failed + int(bad)
    if not ended_well or not passed:
        failed = max(failed, 1)
    return Counter(passed=passed, failed=failed, skipped=skipped)


def text(counts):
    skipped = f", {counts['skipped']} skipped" if counts["skipped"] else ""
    return f"{counts['passed']} passed, {counts['failed']} failed{skipped}"
