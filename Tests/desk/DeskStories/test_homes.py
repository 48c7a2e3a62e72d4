"""An administrator's mishaps with home directories lose no state, and give no right back."""

import contextlib
import fcntl
import json
import os
import shutil
import sqlite3
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from test_losses import operator, refusal
from waiting import eventually
from world import PROGRAMS, ROOT, World, postgresql, run


def damage(file: Path, name: str = "desk_state") -> None:
    """Wipes the head of the first page of a table or index."""
    with contextlib.closing(sqlite3.connect(file)) as database:
        query = "SELECT (rootpage - 1) * page_size FROM sqlite_master, pragma_page_size"
        (offset,) = database.execute(f"{query} WHERE name = ?", [name]).fetchone()
    with file.open("r+b") as opened:
        opened.seek(offset)
        opened.write(bytes(512))


def remove_with_marks(file: Path) -> None:
    for one in file.parent.glob("desk.db*"):
        one.unlink()


LOSSES = {
    "table": damage,
    "index": lambda file: damage(file, "sqlite_autoindex_desk_state_1"),
    "no database": lambda file: file.write_bytes(b"x" * 8192),
    "empty": lambda file: file.write_bytes(b""),
    "missing": Path.unlink,
    "missing with its marks": remove_with_marks,
}


class Homes(unittest.TestCase):
    def setUp(self) -> None:
        self.world = World("--desks", "finance,insurer")
        self.addCleanup(self.world.end)
        self.desk, self.post = self.world.desk("finance"), self.world.desk("insurer")
        self.desk.configure(lambda settings: settings.update(posts=["../desk-insurer"]))
        self.safe = self.world.folder.parent
        key, passphrase = self.safe / "key", ["--passphrase-file", self.safe / "passphrase"]
        run("yilian", "key", "create", "backup", "--out", key, *passphrase)
        self.home = ["--home", self.desk.home]
        self.backup = ["backup", *self.home, "--to", self.safe / "backup", "--key", key]
        self.source = ["--from", self.safe / "backup", "--key", key, *passphrase]

    def kept(self) -> list[int]:
        return sorted(int(file.stem) for file in (self.safe / "backup").glob("*.desk"))

    def use_postgresql(self, connection: str) -> None:
        for desk in (self.desk, self.post):
            desk.configure(lambda settings: settings.update(postgresql=connection))

    def started(self) -> list[str]:
        """The units that yilian.target would start, if this network were the machine's."""
        script = (ROOT / "packaging/start-homes").read_text()
        script = script.replace("/var/lib/yilian", str(self.world.folder))
        command = ["sh", "-c", 'systemctl() { echo "$2"; }\n' + script]
        return subprocess.run(command, capture_output=True, text=True).stdout.split()

    def checked(self) -> str:
        command = [PROGRAMS / "yilian", "network", "check", "--dir", self.world.folder]
        return subprocess.run(command, capture_output=True, text=True).stdout

    def test_a_desk_or_post_without_its_state_neither_starts_nor_is_backed_up(self) -> None:
        run("yilian-desk", *self.backup, "--new")
        for desk in (self.desk, self.post):
            file = desk.home / "desk.db"
            desk.state("PRAGMA wal_checkpoint(TRUNCATE)")
            whole = file.read_bytes()
            for name, lose in LOSSES.items():
                with self.subTest(home=desk.home.name, loss=name):
                    lose(file)
                    for command in (self.backup, ["run", *self.home]):
                        said = refusal("yilian-desk", *command)
                        self.assertRegex(said, f"{desk.home.name}/desk.db.*yilian-desk restore")
                file.write_bytes(whole)
        self.assertEqual(self.kept(), [1])

    def test_a_home_that_was_never_backed_up_does_not_pass_for_a_new_one(self) -> None:
        operator(self.desk, "list")
        remove_with_marks(self.desk.home / "desk.db")
        for command in (["operator", "list", *self.home], ["run", *self.home]):
            self.assertIn("yilian-desk restore", refusal("yilian-desk", *command))
        (self.desk.home / ".has-state").unlink()
        operator(self.desk, "add", "K4", "--roles", "issuer")

    def test_no_command_upgrades_the_state_under_a_desk_of_an_earlier_release(self) -> None:
        """Such a desk locks its home and notes its process, but leaves no mark of its state."""
        folder = os.open(self.desk.home, os.O_RDONLY)
        self.addCleanup(os.close, folder)
        fcntl.flock(folder, fcntl.LOCK_EX)
        (self.desk.home / "desk.pid").touch()
        files = set(self.world.folder.rglob("*"))
        for command in (["operator", "list", *self.home], [*self.backup, "--new"]):
            self.assertIn("restart that desk first", refusal("yilian-desk", *command))
        self.assertEqual(set(self.world.folder.rglob("*")), files)
        fcntl.flock(folder, fcntl.LOCK_UN)
        self.assertIn("admin", operator(self.desk, "list"))

    def test_no_command_moves_the_state_under_a_running_desk(self) -> None:
        server = self.enterContext(postgresql())
        self.world.start()
        self.desk.configure(lambda settings: settings.update(postgresql=server))
        self.assertIn("restart the desk first", refusal("yilian-desk", *self.backup, "--new"))
        self.desk.kill()
        self.world.start()
        run("yilian-desk", *self.backup, "--new")
        said = refusal("yilian-desk", "operator", "list", "--home", self.post.home)
        self.assertIn("name its desk's home", said)
        self.desk.done("/v1/todos")

    def test_a_desk_whose_file_was_deleted_is_not_ready(self) -> None:
        self.world.start()
        remove_with_marks(self.post.home / "desk.db")
        eventually(lambda: b"desk.db is missing" in self.desk.ask("/readyz").body)

    def test_postgresql_replaces_a_lost_copy_unless_it_is_empty_too(self) -> None:
        file = self.desk.home / "desk.db"
        with postgresql() as server:
            self.use_postgresql(server)
            operator(self.desk, "add", "K4", "--roles", "issuer")
            for lose in LOSSES.values():
                self.desk.state("PRAGMA wal_checkpoint(TRUNCATE)")
                lose(file)
                self.assertIn("K4", operator(self.desk, "list"))
        with postgresql() as empty:
            self.use_postgresql(empty)
            self.desk.state("PRAGMA wal_checkpoint(TRUNCATE)")
            aside = file.rename(self.safe / "aside")
            said = refusal("yilian-desk", "operator", "list", *self.home)
            self.assertIn("yilian-desk restore", said)
            aside.rename(file)
            self.assertIn("K4", operator(self.desk, "list"))

    def test_a_backup_from_before_a_mistake_outlasts_many_runs_and_is_listed(self) -> None:
        operator(self.desk, "add", "K4", "--roles", "issuer")
        run("yilian-desk", *self.backup, "--new")
        operator(self.desk, "remove", "K4")
        for _ in range(8):
            run("yilian-desk", *self.backup)
        listed = json.loads(run("yilian-desk", "check", *self.source, "--json"))["kept"]
        self.assertEqual([one["file"] for one in listed], self.kept())
        self.assertLess(len(listed), 9)
        self.assertIn("--files 1, of 20", run("yilian-desk", "check", *self.source))
        shutil.rmtree(self.desk.home)
        run("yilian-desk", "restore", *self.home, *self.source, "--files", 1)
        self.assertIn("K4", operator(self.desk, "list"))

    def test_the_first_backup_may_run_beside_other_first_openings(self) -> None:
        self.post.home.rename(self.desk.home / "post")
        self.desk.configure(lambda settings: settings.update(posts=["post"]))
        settings = self.desk.home / "post/desk.json"
        settings.write_text(settings.read_text().replace('"..', '"../..'))
        commands = [[*self.backup, "--new"]] + [["operator", "list", *self.home]] * 5
        with ThreadPoolExecutor(len(commands)) as pool:
            _, *lists = pool.map(lambda command: run("yilian-desk", *command), commands)
        self.assertEqual(set(lists), {operator(self.desk, "list")})
        self.assertEqual(self.kept(), [1])

    @unittest.skipUnless(os.geteuid() == 0, "only root changes its user")
    def test_roots_commands_leave_roots_own_files_of_postgresql_alone(self) -> None:
        """Like certificates and .pgpass, this file is found through HOME."""
        self.use_postgresql(self.enterContext(postgresql()) + " service=desk")
        (self.safe / ".pg_service.conf").write_text("[desk]\nport=1\n")
        (self.safe / "pg_service.conf").write_text("[desk]\n")
        subprocess.run(["chown", "-R", "nobody", self.safe], check=True)
        environment = os.environ | {"HOME": str(self.safe), "PGSYSCONFDIR": str(self.safe)}
        for command in (["operator", "remove", "admin", *self.home], [*self.backup, "--new"]):
            subprocess.run([PROGRAMS / "yilian-desk", *command], env=environment, check=True)
        self.assertEqual(self.kept(), [1])

    def test_a_home_that_was_moved_aside_does_not_start(self) -> None:
        node, router = self.world.folder / "node-0", self.world.folder / "router"
        router.mkdir()
        (router / "router.json").write_text('{"statusPort": 7700}')
        units = ["yilian-node@node-0", "yilian-router@router", "yilian-desk@desk-finance"]
        self.assertEqual(self.started(), units)
        refusal("yilian-router", "run", "--home", router)
        self.world.start()
        self.world.yilian("network", "stop")
        for program, home in {"node": node, "router": router, "desk": self.desk.home}.items():
            old = home.rename(home.with_suffix(".old"))
            self.assertEqual(self.started(), [unit for unit in units if program not in unit])
            shutil.copytree(old, home)
            self.assertEqual(self.started(), units)
            self.assertIn("moved aside", refusal(f"yilian-{program}", "run", "--home", old))
        self.assertIn("moved aside", refusal("yilian-desk", "operator", "list", "--home", old))
        for unfinished in (router, router.with_suffix(".old")):
            shutil.rmtree(unfinished)
        said = self.checked()
        for name in ("node-0", "desk-finance"):
            self.assertIn(f"UNMET  {name}.old was moved or copied from {name}", said)

    def test_of_two_homes_with_one_port_only_a_restored_one_starts(self) -> None:
        """Neither has run, as after an upgrade from a release that noted no names."""
        run("yilian-desk", *self.backup, "--new")
        shutil.copytree(self.desk.home.rename(self.world.folder / "aside"), self.desk.home)
        self.assertEqual(self.started(), ["yilian-node@node-0"])
        self.assertIn("UNMET  aside and desk-finance both listen", self.checked())
        shutil.rmtree(self.desk.home)
        run("yilian-desk", "restore", *self.home, *self.source)
        self.assertEqual(self.started(), ["yilian-node@node-0", "yilian-desk@desk-finance"])
