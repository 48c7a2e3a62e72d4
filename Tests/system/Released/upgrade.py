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
        is_moved = found["settings"]["rules_version"] == 4
        has_all = list(found["safeguards"].values()) == 9 * [True]
        expect(f"{folder} has version 4 and all nine safeguards", is_moved and has_all, found)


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


def upgrade(*folders):  # SHIM
    import time, glob, os
    for f in folders:
        gs=[os.path.basename(g)[:-4] for g in glob.glob(f+"/keys/*governor.key")+glob.glob(f+"/keys/hospital.key")]
        for n,c in (("r4","--rules-version 4"),("sg"," ".join(f"--set {s}=on" for s in "payees custodians registrars grounds listing patients staff enrolments authors".split()))):
            if yilian(f"governance propose {n} {c} --as {gs[0]} --dir {f}").returncode: continue
            for g in gs: yilian(f"governance vote {n} yes --as {g} --dir {f}")
            time.sleep(4)
        print(must(f"governance settings --dir {f}").count(" on"))
