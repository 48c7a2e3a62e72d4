"""Machines for tests: containers that boot systemd, each with its own disks and network.

The caller must be root, in mount and network namespaces of its own.
"""
import os
import shutil
import signal
import subprocess
from pathlib import Path

from waiting import eventually

PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


def sh(command):
    subprocess.run(["bash", "-euc", command], check=True)


def wait_for(what, is_done):
    eventually(is_done, lambda: f"waited for {what}")


class Site:
    """What machines share: a switch, a system to boot, and folders."""

    def __init__(self, folder, root, shared):
        """`shared` gives a folder of this host for each path in the machines."""
        self.folder, self.root, self.shared = folder, root, shared
        self.machines = []
        # Containers get groups below ours, so that whatever limits us limits them.
        own = Path("/proc/self/cgroup").read_text().split("0::")[1].strip()
        sh("mount -t tmpfs run /run")
        if not os.path.exists("/sys/fs/cgroup/cgroup.procs"):
            sh("mount -t cgroup2 cgroup /sys/fs/cgroup")
        self.group = Path(f"/sys/fs/cgroup{own}") / folder.name
        sh("ip link set lo up; ip link add switch type bridge; ip link set switch up")

    def close(self):
        for machine in self.machines:
            machine.power_off()
        if self.group.exists():
            remove = ["find", self.group, "-depth", "-type", "d", "-delete"]
            wait_for("the machines to end", lambda: subprocess.run(remove).returncode == 0)


class Machine:
    """Has the site's system without Swift, a disk at /var/lib/yilian, and a shell of root."""

    def __init__(self, site, name, addresses):
        self.name, self.folder = name, site.folder / name
        self.container = self.shell = None
        self.disk = self.folder / "disk"
        site.machines.append(self)
        self._make_disks(site.root)
        self._connect(addresses)
        self._boot(site)

    def _make_disks(self, root):
        sh(f"""mkdir -p {self.folder}/{{changes,work,root,disk}}; cd {self.folder}
            mount -t overlay system -o lowerdir={root},upperdir=changes,workdir=work,volatile root
            : >root/etc/machine-id; echo {self.name} >root/etc/hostname
            rm -f root/etc/dpkg/dpkg.cfg.d/docker* root/etc/apt/apt.conf.d/docker*
            rm -f root/var/lib/man-db/auto-update # Each install would index all manual pages.
            truncate -s 20G disk.img; mkfs.ext4 -q -m 0 -J size=16 -N 10000 disk.img
            mount -o loop,nobarrier disk.img disk""")

    def _connect(self, addresses):
        sh(f"""ip netns add {self.name}
            ip link add {self.name} type veth peer name eth0 netns {self.name}
            ip link set {self.name} master switch up; ip -n {self.name} link set eth0 up""")
        for address in addresses:
            sh(f"ip -n {self.name} address add {address} dev eth0")

    def _boot(self, site):
        group = site.group / self.name
        group.mkdir(parents=True)
        binds = {**site.shared, "/var/lib/yilian": self.disk}
        # Without lists of packages, apt asks no server for what is only recommended.
        hidden = ["/var/lib/apt/lists"]
        if swift := shutil.which("swift"):
            hidden.append(Path(swift).resolve().parents[1] / "lib/swift")
        self.container = subprocess.Popen(
            ["sh", "-c", f'echo $$ >{group}/cgroup.procs; exec "$@"', "-", "systemd-nspawn"]
            + [f"--directory={self.folder}/root", f"--machine={self.name}", "--register=no"]
            + ["--keep-unit", "--console=passive", "--link-journal=no", "--resolv-conf=off"]
            + [f"--network-namespace-path=/run/netns/{self.name}", "--capability=CAP_NET_ADMIN"]
            + [f"--bind={source}:{path}" for path, source in binds.items()]
            + [f"--tmpfs={path}" for path in hidden]
            + ["--boot", "--", "systemd.unit=basic.target", "systemd.mask=timers.target"],
            stdin=subprocess.DEVNULL, stdout=(self.folder / "console").open("w"),
            stderr=subprocess.STDOUT,
        )

    def log_in(self):
        def has_booted():
            console = (self.folder / "console").read_text()
            assert self.container.poll() is None, f"{self.name} did not boot:\n{console}"
            ask = ["systemctl", "is-active", "basic.target"]
            return self._init() and subprocess.run(
                ["nsenter", "--all", f"--target={self._init()}", *ask], capture_output=True
            ).returncode == 0

        wait_for(f"{self.name} to boot", has_booted)
        self.shell = subprocess.Popen(
            ["nsenter", "--all", f"--target={self._init()}", "bash", "-o", "pipefail"],
            env={"PATH": PATH, "HOME": "/root", "LANG": "C.UTF-8"}, text=True,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        )

    def _init(self):
        """The container's first process, once there is one."""
        pid = self.container.pid
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
        return int(children[-1]) if children else None

    def run(self, command):
        """Types a command into the shell, which keeps its variables and folder.

        Returns the exit code, and all that was printed.
        """
        mark = "the command ended with "
        self.shell.stdin.write(f"{{ {command}\n}} </dev/null; echo \"\n{mark}$?\"\n")
        self.shell.stdin.flush()
        lines = []
        for line in self.shell.stdout:
            if line.startswith(mark):
                return int(line.removeprefix(mark)), "".join(lines)
            lines.append(line)
        raise AssertionError(f"the shell of {self.name} ended at: {command}\n{''.join(lines)}")

    def succeed(self, command):
        status, output = self.run(command)
        assert status == 0, f"{self.name}: {command}\n{output}"
        return output.strip()

    def power_off(self):
        if self.container and self.container.poll() is None:
            os.kill(self._init() or self.container.pid, signal.SIGKILL)
            self.container.wait()
        subprocess.run(["umount", "--quiet", "--lazy", self.folder / "root", self.disk])
