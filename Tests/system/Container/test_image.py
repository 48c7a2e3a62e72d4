"""The image does what its page shows, on a machine that has Podman and nothing of Yilian."""

import json
import os
import shutil
import tempfile
import unittest
from pathlib import Path

import examples
import pages
from shell import Shell
from waiting import eventually

ROOT = Path(__file__).resolve().parents[3]
[IMAGE] = Path(os.environ["YILIAN_PACKAGES"]).glob("yilian_*.oci.tar")
# What a machine needs that is itself a container, or has no systemd.
SETTINGS = """
[containers]
default_ulimits = ["nofile=16384:16384", "nproc=4096:4096"]
log_driver = "k8s-file"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
tmp_dir = "{folder}/tmp"
"""
STORAGE = """
[storage]
driver = "vfs"
graphroot = "{folder}/store"
runroot = "{folder}/run"
"""


class Image(unittest.TestCase):
    def setUp(self):
        folder = Path(tempfile.mkdtemp(prefix="yilian-image."))
        self.addCleanup(shutil.rmtree, folder)
        (folder / IMAGE.name).symlink_to(IMAGE)
        (folder / "containers.conf").write_text(SETTINGS.format(folder=folder))
        (folder / "storage.conf").write_text(STORAGE.format(folder=folder))
        self.shell = self.enterContext(Shell(folder, folder, seconds=900))
        self.said(f"export CONTAINERS_CONF={folder}/containers.conf")
        self.said(f"export CONTAINERS_STORAGE_CONF={folder}/storage.conf")
        self.addCleanup(self.shell.run, "podman rm --all --force --time 0")

    def said(self, command):
        status, output = self.shell.run(command)
        self.assertEqual(status, 0, f"{command}\n{output}")
        return output.strip()

    def is_healthy(self, name):
        return self.shell.run(f"podman healthcheck run {name}")[0] == 0

    def test_the_page(self):
        after = {
            "podman run --detach --name trial": self.a_trial_is_stopped_in_its_first_moments,
            "podman exec trial yilian network status": self.a_killed_trial_starts_again,
            "podman stop trial": lambda: self.stopped_cleanly("trial"),
            "podman ps": self.services_are_plain_and_watched,
            "podman stop desk": lambda: self.stopped_cleanly("desk", "router", "node"),
        }
        for command in examples.commands(ROOT / pages.OF_CONTAINER):
            self.assertIsNone(examples.fault(self.shell, command))
            for beginning in [one for one in after if command.text.startswith(one)]:
                after.pop(beginning)()
        self.assertEqual(after, {})

    def a_trial_is_stopped_in_its_first_moments(self):
        """The page's next command waits until it is healthy all the same."""
        self.said("podman exec trial bash -c 'until [ -d nation ]; do sleep 0.01; done'")
        self.said("podman stop trial")
        self.stopped_cleanly("trial")
        self.said("podman start trial")

    def a_killed_trial_starts_again(self):
        self.said("podman exec trial bash -c 'kill -9 $(<nation/hainan/node-3/node.pid)'")
        self.assertFalse(self.is_healthy("trial"))
        self.said("podman kill trial && podman wait trial && podman start trial")
        self.said("until podman healthcheck run trial; do sleep 2; done")

    def stopped_cleanly(self, *names):
        for name in names:
            [facts] = json.loads(self.said(f"podman inspect {name}"))
            self.assertEqual(facts["State"]["ExitCode"], 0, name)

    def services_are_plain_and_watched(self):
        for name in "node", "router", "desk":
            self.assertEqual(self.said(f"podman exec {name} id --user"), "1000")
        self.assertEqual(self.said("podman exec node find /usr -perm /6000"), "")
        self.said("podman stop node")
        eventually(lambda: not self.is_healthy("desk"))
        self.said("podman start node")
        eventually(lambda: self.is_healthy("node") and self.is_healthy("desk"))
        # The desk reads the QR codes of prints with these.
        self.said("podman exec desk bash -c 'pdftoppm -v && zbarimg --version'")
