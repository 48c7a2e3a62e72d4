"""Machines as network namespaces, each with one line to a hub that routes between them.

A line has a speed in both directions. The delay is in the hub, which sends every packet through
one detour: netem where the kernel has it, else wirefilter between two taps."""

import ctypes
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

CLONE_NEWNET = 0x40000000
ONE_WAY_MS = 15
DETOUR_TABLE = 100
DETOUR_GATEWAY = "198.51.100.1"
DETOUR_EXIT_MAC = "02:00:00:00:00:01"
# With one segment in each packet, the counters see the frames of a real line.
UNSEGMENTED = "gso_max_segs 1"


class Failure(Exception):
    """A case cannot go on."""


def last_line(text: str) -> str:
    return text.strip().rpartition("\n")[2]


def output(name: str, command: list[str], seconds: float = 30) -> str:
    """The name stands for the command in a failure."""
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=seconds)
    except subprocess.TimeoutExpired:
        raise Failure(f"'{name}' did not end in {seconds:.0f} s") from None
    if done.returncode != 0:
        reason = last_line(done.stderr or done.stdout)
        raise Failure(f"'{name}' ended with code {done.returncode}: {reason}")
    return done.stdout


def on_hub(line: str) -> None:
    output(line, line.split())


def end(process: subprocess.Popen[str]) -> None:
    process.kill()
    process.wait()


def spawn(stack: ExitStack, command: list[str], **streams: Any) -> subprocess.Popen[str]:
    """Starts a process that ends with the stack, or with this program if that is killed."""
    process = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], text=True, **streams)
    stack.callback(end, process)
    return process


class Machine:
    def __init__(self, stack: ExitStack, number: int) -> None:
        self.address = f"192.0.2.{4 * number + 2}"
        self.gateway = f"192.0.2.{4 * number + 1}"
        self.port = f"port{number}"
        command = ["unshare", "--net", "sh", "-c", "echo; exec sleep infinity"]
        holder = spawn(stack, command, stdout=subprocess.PIPE)
        assert holder.stdout
        if not holder.stdout.readline():
            raise Failure("unshare made no network namespace")
        self.pid = holder.pid
        self.connect()

    def inside(self, *command: object) -> list[str]:
        return ["nsenter", "--net", "--target", str(self.pid), *map(str, command)]

    def run(self, line: str) -> None:
        output(line, self.inside(*line.split()))

    def connect(self) -> None:
        peer = f"peer name line {UNSEGMENTED} netns {self.pid}"
        on_hub(f"ip link add name {self.port} {UNSEGMENTED} type veth {peer}")
        on_hub(f"ip address add {self.gateway}/30 dev {self.port}")
        on_hub(f"ip link set {self.port} up")
        self.run("ip link set lo up")
        self.run(f"ip address add {self.address}/30 dev line")
        self.run("ip link set dev line up")
        self.run(f"ip route add default via {self.gateway}")

    def limit(self, megabits: int) -> None:
        shape = f"root tbf rate {megabits}mbit burst 32k latency 100ms"
        on_hub(f"tc qdisc replace dev {self.port} {shape}")
        self.run(f"tc qdisc replace dev line {shape}")

    def delay(self) -> None:
        """Delays what this machine sends."""
        on_hub(f"ip rule add iif {self.port} table {DETOUR_TABLE}")

    def counters(self) -> list[str]:
        devices = Path(f"/proc/{self.pid}/net/dev").read_text()
        return devices.partition(" line:")[2].split()

    def received(self) -> int:
        return int(self.counters()[0])

    def sent(self) -> int:
        return int(self.counters()[8])


def become_hub() -> None:
    """Moves this thread, and all that it starts from now on, into a new network namespace."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
        raise Failure(f"no network namespace: {os.strerror(ctypes.get_errno())}")
    on_hub("ip link set lo up")
    settings = Path("/proc/sys/net/ipv4")
    (settings / "ip_forward").write_text("1")
    # A packet leaves the detour on another device than the one that leads to its sender.
    (settings / "conf/all/rp_filter").write_text("0")
    (settings / "conf/default/rp_filter").write_text("0")


def add_netem() -> bool:
    on_hub("ip link add name entry type veth peer name exit")
    try:
        on_hub(f"tc qdisc add dev entry root netem delay {ONE_WAY_MS}ms limit 100000")
    except Failure:
        on_hub("ip link delete entry")
        return False
    return True


def add_wirefilter(stack: ExitStack, folder: Path) -> None:
    if not shutil.which("wirefilter"):
        raise Failure("this kernel has no netem: install Debian's vde-wirefilter")
    for name in ("entry", "exit"):
        on_hub(f"ip tuntap add {name} mode tap")
        on_hub(f"ip link set {name} txqueuelen 10000")
        # wirefilter splits its argument at a colon, so each address is in a file.
        (folder / name).write_text(f"tap://{name}\n")
    command = ["wirefilter", "-v", f"{folder}/entry:{folder}/exit", "-d", str(ONE_WAY_MS)]
    # It ends when its input does.
    silent = subprocess.DEVNULL
    spawn(stack, command, stdin=subprocess.PIPE, stdout=silent, stderr=silent)


def add_detour(stack: ExitStack, folder: Path) -> None:
    if not add_netem():
        add_wirefilter(stack, folder)
    on_hub(f"ip link set exit address {DETOUR_EXIT_MAC} up")
    on_hub("ip link set entry up")
    on_hub(f"ip neighbour add {DETOUR_GATEWAY} lladdr {DETOUR_EXIT_MAC} dev entry")
    on_hub(f"ip route add default via {DETOUR_GATEWAY} dev entry onlink table {DETOUR_TABLE}")


@contextmanager
def machines(count: int, folder: Path) -> Iterator[list[Machine]]:
    """The lines have neither a limit nor a delay at first."""
    become_hub()
    with ExitStack() as stack:
        add_detour(stack, folder)
        yield [Machine(stack, number) for number in range(count)]
