"""A reader's shell, with ports and processes of its own."""

import os
import select
import subprocess
import time

COMMAND_SECONDS = 120
# One command creates, links and starts four chains, and loads them.
TRIAL_SECONDS = 400
END = b"\n\0"


class Shell:
    """Bash in new namespaces. All that it started ends with it, nodes included."""

    def __init__(self, folder, programs, seconds=COMMAND_SECONDS):
        self.seconds = seconds
        namespaces = ["--net", "--pid", "--mount-proc", "--kill-child"]
        if os.geteuid() != 0:
            namespaces.append("--map-root-user")
        self.process = subprocess.Popen(
            ["unshare", *namespaces, "bash", "-c", "ip link set lo up && exec bash -o pipefail"],
            cwd=folder,
            env={"PATH": f"{programs}:{os.environ['PATH']}:/usr/sbin", "LANG": "C.UTF-8"},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            bufsize=0,
        )

    def __enter__(self):
        return self

    def __exit__(self, *_):
        try:
            self.process.communicate(timeout=5)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.communicate()

    def run(self, command):
        """Returns exit code and output. The code is None if the command or the shell is lost."""
        self.process.stdin.write(f"{{ {command}\n}} </dev/null; printf '\\0%d\\n\\0' $?\n".encode())
        seconds = TRIAL_SECONDS if "network trial" in command else self.seconds
        deadline = time.monotonic() + seconds
        printed = b""
        while not printed.endswith(END):
            left = max(0, deadline - time.monotonic())
            is_ready = select.select([self.process.stdout], [], [], left)[0]
            chunk = self.process.stdout.read(1 << 16) if is_ready else b""
            if not chunk:
                return None, printed.decode(errors="replace")
            printed += chunk
        output, _, status = printed.removesuffix(END).rpartition(b"\0")
        return int(status), output.decode(errors="replace")
