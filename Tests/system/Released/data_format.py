"""Checks that a data directory of another format is refused before anything is written."""

import ctypes
import ctypes.util
import shutil
import subprocess
from pathlib import Path

from archive import unpack
from harness import digest, expect, must, program, run, start

HOME = "intl/node-0"
DATA = Path(HOME, "data")
KEY = "--key backup-intl.key"
PASSPHRASE = "--passphrase-file backup.passphrase"
COMMANDS = [
    f"yilian-node check --home {HOME}",
    f"yilian-node run --home {HOME}",
    f"yilian node backup --home {HOME} --new --to new-backup {KEY}",
    f"yilian node backup --home {HOME} --to backup-intl {KEY}",
    f"yilian node restore --home {HOME} --from backup-intl {KEY} {PASSPHRASE}",
    f"yilian node resume --home {HOME} --block {'0' * 64}",
    f"yilian node archive --home {HOME} --to new-archive",
    f"yilian node key --home {HOME} {KEY} {PASSPHRASE}",
]
CHAIN = {b"chain": bytes(32)}
# What the refusal must say, and the store's tables with their rows.
OTHER_FORMATS = {
    "an earlier format": ("in another format", {"meta": CHAIN, "transactions": {}}),
    "a later format": (
        "has format 3, and this program reads format 2",
        {"meta": CHAIN | {b"format": b"\3"}, "later": {}},
    ),
    "a format with other tables": ("in another format", {"later": {b"format": b"\3"}}),
}


def write_store(tables):
    """Replaces the node's data by a RocksDB store that has these tables and rows."""
    library = ctypes.CDLL(ctypes.util.find_library("rocksdb"))

    def call(name, *arguments, may_fail=False):
        function = library[f"rocksdb_{name}"]
        function.restype = ctypes.c_void_p
        error = ctypes.c_char_p()
        result = function(*arguments, *([ctypes.byref(error)] if may_fail else []))
        if error.value:
            raise RuntimeError(f"rocksdb_{name}: {error.value.decode()}")
        return ctypes.c_void_p(result)

    shutil.rmtree(DATA, ignore_errors=True)
    options = call("options_create")
    call("options_set_create_if_missing", options, 1)
    store = call("open", options, bytes(DATA), may_fail=True)
    for name, rows in tables.items():
        table = call("create_column_family", store, options, name.encode(), may_fail=True)
        for key, value in rows.items():
            row = key, ctypes.c_size_t(len(key)), value, ctypes.c_size_t(len(value))
            call("put_cf", store, call("writeoptions_create"), table, *row, may_fail=True)
        call("column_family_handle_destroy", table)
    call("close", store)


def listing():
    """Every folder here, and every file with its checksum."""
    return {(str(path), path.is_file() and digest(path)) for path in Path().rglob("*")}


def attempt(command):
    """The exit code and error output of a command, and the paths that it changed."""
    name, *arguments = command.split()
    before = listing()
    try:
        done = run(program(name), *arguments, timeout=30)
    except subprocess.TimeoutExpired:
        done = subprocess.CompletedProcess(command, None, "", "it kept running")
    return done.returncode, done.stderr, sorted({path for path, _ in before ^ listing()})


def check():
    unpack("chains")
    for unused in "province", "chains", "in", "callers":
        shutil.rmtree(unused)
    code, said, changed = attempt(COMMANDS[0])
    expect("the released format passes the check", code == 0, said)
    expect("the check announces the migration", "cannot open it afterwards" in said, said)
    expect("the check writes nothing", not changed, changed)

    for what, (words, tables) in OTHER_FORMATS.items():
        write_store(tables)
        for command in COMMANDS:
            code, said, changed = attempt(command)
            expect(f"'{command}' refuses {what}", code == 1 and words in said, f"{code}: {said}")
            expect(f"'{command}' writes nothing for {what}", not changed, changed)

    shutil.rmtree(DATA)
    code, said, changed = attempt(f"yilian node backup --home {HOME} --new --to no-backup {KEY}")
    expect("a home without data begins no backup", code == 1 and not changed, (said, changed))

    must("network create --dir new --nodes 1 --desks none --base-port 20300")
    write_store({"meta": {}, "blocks": {}})
    DATA.rename("new/node-0/data")
    start("new")  # Its first start was interrupted while it created its tables.
    done = run(program("yilian-node"), "check", "--home", "new/node-0")
    expect("a running node passes the check", done.returncode == 0, done.stderr)
