"""A real Prometheus scrapes a real node whose disk and memory run out, and whose data rots."""
import pathlib

from rig import ROOT, Case, Prometheus, run, yilian

GIB = 2**30


class Machine(Case):
    def test_a_disk_that_shrinks_and_memory_that_is_tight_raise_alerts(self):
        node, = self.nodes(1)
        data = node.home / "data"
        data.mkdir()
        # Mounts that only this node sees: a disk, and a control group in which a limit can be written.
        mounts = f'mount -t tmpfs -o size=64G disk {data} && mount -t tmpfs groups /sys/fs/cgroup && exec "$@"'
        node.start("unshare", "--map-root-user", "--mount", "sh", "-c", mounts, "sh")
        node.wait_until_ready()
        prometheus = Prometheus([node], self)
        prometheus.ignored -= {"YilianDiskFills", "YilianDiskLow", "YilianMemoryHigh"}
        prometheus.expect()

        def resize(size):
            run("nsenter", "--target", node.process.pid, "--user", "--mount", "--preserve-credentials",
                "mount", "--options-mode", "ignore", "-o", f"remount,size={size}", data)
        resize(32 * GIB)
        prometheus.expect("DiskFills")
        resize(4 * GIB)
        prometheus.expect("DiskFills", "DiskLow")
        resize(64 * GIB)
        prometheus.expect()

        limit = pathlib.Path(f"/proc/{node.process.pid}/root/sys/fs/cgroup/memory.max")
        limit.write_text(f"{node.metric('process_resident_memory_bytes'):.0f}\n")
        prometheus.expect("MemoryHigh")
        limit.write_text("max\n")
        prometheus.expect()

    def test_damage_that_no_peer_can_repair_raises_an_alert(self):
        node, = self.nodes(1)
        node.start()
        node.wait_until_ready()
        prometheus = Prometheus([node], self)
        yilian("invoice", "import", ROOT / "Tests/Fixtures/invoices", "--dir", self.net)
        prometheus.expect()
        # A start moves what the write-ahead log holds into the store's files.
        node.kill()
        node.start()
        node.wait_until_ready()
        node.kill()
        file = max((node.home / "data").glob("*.blob"), key=lambda file: file.stat().st_size)
        content = bytearray(file.read_bytes())
        content[len(content) // 2] ^= 1
        file.write_bytes(content)
        node.start()
        prometheus.expect("DataDamaged", "NotReady")
