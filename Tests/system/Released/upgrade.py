"""Moves stored chains as their governors do, and checks what a chain refuses until then."""

from harness import expect, must, yilian

NEEDED = "chain.upgrade_needed"


def upgrade(*folders):
    """A channel gets its message types once both ends have moved, so each chain has two turns."""
    for folder in 2 * folders:
        answer = must(f"chain upgrade --dir {folder} --json")
        expect(f"{folder} needs no further upgrade", not answer["needsUpgrade"], answer)
    for folder in folders:
        found = must(f"governance settings --dir {folder} --json")
        is_moved = found["settings"]["rules_version"] == 5
        has_all = list(found["safeguards"].values()) == 9 * [True]
        expect(f"{folder} has version 5 and all nine safeguards", is_moved and has_all, found)


def approval(kind, step, name, options):
    """The command of a second person, who has looked at the record."""
    version = must(f"{kind} show {name} --facts --json {options}")["version"]
    return f"{kind} {step} {name} --based-on {version}"


def expect_waiting(what, said):
    expect(f"{what} waits for the upgrade", NEEDED in said and "yilian chain upgrade" in said, said)


def expect_command_waiting(line):
    done = yilian(line)
    expect_waiting(line, done.stderr if done.returncode == 1 else f"exit code {done.returncode}")


def expect_request_waiting(what, answer):
    status, problem = answer
    expect_waiting(what, str(problem) if status == 409 else f"status {status}")
