"""The events of the manuals: what others do, what breaks, and what no operator can see."""

import shutil
import socket
from pathlib import Path

from machines import Machine, Site, sh, wait_for

FIXTURES = Path(__file__).resolve().parents[2] / "Fixtures"
FOLDERS = ("release", "exchange", "invoices", "own")
STRANGER, OWN_SYSTEM = "192.0.2.99", "10.0.0.99"
IMPORT = "yilian invoice import /mnt/invoices --dir . --as hainan-finance"
# The last part of each machine's addresses, as in install.md, "The example network".
NUMBERS = {
    "national": 1,
    "hunan": 2,
    "hunan-2": 3,
    "bank": 4,
    "audit": 5,
    "hainan": 11,
    "guangdong": 12,
    "guangxi": 13,
}


class World:
    """Four provinces that share a chain."""

    NAMES = ("hainan", "guangdong", "guangxi", "hunan")

    def __init__(self, folder, packages, root):
        self.folder, self.packages = folder, packages
        shared = {f"/mnt/{name}": folder / name for name in FOLDERS}
        for path in shared.values():
            path.mkdir()
        sh(f"cp {packages}/* {folder}/release")
        self.invoices = sorted(FIXTURES.glob("invoices/*-blue-*.xml"))
        self.site = Site(folder, root, shared)
        self.machines = {}
        self.numbers: dict[str, int] = {}

    def boot(self):
        sh(f"ip address add {STRANGER}/24 dev switch; ip address add {OWN_SYSTEM}/24 dev switch")
        for name in self.NAMES:
            self._power_on(name, NUMBERS[name], label=name)
        for name in self.NAMES:
            self._log_in(name)

    def _power_on(self, name: str, number: int, label: str) -> None:
        self.numbers[name] = number
        addresses = [f"192.0.2.{number}/24", f"10.0.0.{number}/24"]
        self.machines[name] = Machine(self.site, label, addresses)

    def _log_in(self, name: str) -> None:
        machine = self.machines[name]
        hosts = "".join(f"192.0.2.{n} {host}.example\n" for host, n in self.numbers.items())
        machine.log_in()
        machine.succeed(f"echo '{hosts}' >>/etc/hosts; mkdir /mnt/safe /mnt/backup")
        machine.succeed('! ls "$(dirname "$(realpath "$(command -v swift)")")/../lib/swift/linux"')

    def new_machine(self, name: str, number: str) -> None:
        self._power_on(name, int(number), label=f"{name}-{number}")
        self._log_in(name)
        self.machines[name].succeed(f"hostname {name}")

    def machine_is_replaced(self, name: str, number: str) -> None:
        """Only the safe survives. From here on the name means an empty machine."""
        self.machines[name].succeed("cp /mnt/safe/keys.tgz /mnt/own")
        self.machines[name].power_off()
        self.new_machine(name, number)
        self.machines[name].succeed("mv /mnt/own/keys.tgz /mnt/safe")

    def new_invoices(self):
        """Five that nobody has recorded take the place of those before."""
        sh(f"rm -f {self.folder}/invoices/*.xml")
        for _ in range(5):
            shutil.copy(self.invoices.pop(0), self.folder / "invoices")

    def new_pdf(self):
        shutil.copy(FIXTURES / "inbox/4 with data.pdf", self.folder / "exchange/invoice.pdf")

    def authority_signs(self, seconds, *names):
        """Answers the requests for certificates."""
        sh(f"""mkdir -p {self.folder}/authority; cd {self.folder}/authority; : >index
            [ -e key ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \\
              -subj /CN=Authority -keyout key -out ../exchange/authority.pem 2>/dev/null
            printf '%s\\n' [ca] default_ca=ca database=index new_certs_dir=. rand_serial=yes \\
              default_md=sha256 copy_extensions=copy policy=any [any] commonName=supplied >config
            for name in {" ".join(names)}; do
              openssl ca -batch -notext -config config -keyfile key -in ../exchange/$name.csr \\
                -cert ../exchange/authority.pem -out ../exchange/$name.pem 2>/dev/null \\
                -enddate $(date -u -d '{seconds} seconds' +%y%m%d%H%M%SZ)
            done""")

    def certificate_expires(self, name):
        self.authority_signs("5", name)
        self.machines[name].succeed(
            f"cat /mnt/exchange/{{{name},authority}}.pem >{name}-0/tls.pem"
            f" && systemctl restart yilian-node@{name}-0"
        )

    def disk_dies(self, name):
        machine = self.machines[name]
        machine.succeed(f"systemctl kill --signal=STOP yilian-node@{name}-0")
        sh(f"find {machine.disk} -mindepth 1 ! -name lost+found -delete")
        machine.succeed(f"systemctl kill --signal=KILL yilian-node@{name}-0")

    def disk_fills(self, name):
        disk = self.machines[name].disk
        sh(f"fallocate -l {shutil.disk_usage(disk).free - (500 << 20)} {disk}/filler")

    def disk_grows(self, name):
        (self.machines[name].disk / "filler").unlink()

    def node_crashes(self, name):
        machine, unit = self.machines[name], f"yilian-node@{name}-0"
        machine.succeed(f"systemctl kill --signal=KILL {unit}")
        restarts = f"systemctl show --value --property=NRestarts {unit}"
        wait_for("systemd to start it again", lambda: machine.succeed(restarts) != "0")

    def next_release(self):
        """The same programs under a later version; scripts/upgrade-trial has different ones."""
        sh(f"""cd {self.folder}; mkdir previous; mv release/* previous
            for package in previous/*.deb; do
              old=$(dpkg-deb --field $package Version) name=${{package#previous/}}
              dpkg-deb --control $package control; sed -i "s/$old/$old.1/" control/control
              member=$(ar t $package | grep ^control); tar -caf $member -C control .; rm -r control
              cp $package release/${{name/$old/$old.1}}; ar r release/${{name/$old/$old.1}} $member
            done
            cd release; sha256sum *.deb >SHA256SUMS; mv ../previous .""")

    def check_running_programs(self, *names):
        """No service runs a program that was replaced on the disk."""
        for name in names:
            programs = self.machines[name].succeed("readlink /proc/[0-9]*/exe || true")
            assert "yilian-node" in programs and "(deleted)" not in programs, programs

    def check_firewall(self):
        def reaches(source, host, port):
            try:
                socket.create_connection((host, port), 10 if is_open else 0.2, (source, 0)).close()
                return True
            except TimeoutError:
                return False

        for source, host, port, is_open in [
            (OWN_SYSTEM, "10.0.0.11", 7100, True),
            (OWN_SYSTEM, "192.0.2.11", 8100, False),
            (STRANGER, "192.0.2.11", 7100, False),
            (STRANGER, "192.0.2.11", 8100, False),
        ]:
            assert reaches(source, host, port) == is_open, f"{source} to {host}:{port}"

    def check_services(self, name):
        """The units are sound and hardened, and no service can read the keys of another."""
        machine = self.machines[name]
        for program, user, home in [
            ("node", "yilian", f"{name}-0"),
            ("desk", "yilian-desk", "desk"),
            ("router", "yilian-router", "router"),
        ]:
            unit = f"yilian-{program}@{home}.service"
            assert machine.succeed(f"systemd-analyze verify --man=no {unit}") == ""
            machine.succeed(f"systemd-analyze security --threshold=20 {unit}")
            readable = machine.run(f"runuser -u {user} -- grep -rls ciphertext: . --include=*.key")
            assert {Path(file).parts[0] for file in readable[1].split()} == {home}, readable
            machine.succeed(f"bash -n /usr/share/bash-completion/completions/yilian-{program}")

    def check_left(self, name: str, codes: str) -> None:
        """Hainan records in the province's range, and its firewall is closed to the province."""
        hainan, invoice = self.machines["hainan"], self.invoices.pop(0)
        code = invoice.name.split("-")[2]
        text = invoice.read_text("utf-8").replace(code, codes + code[len(codes) :])
        (self.folder / "own/invoice.xml").write_text(text, "utf-8")
        said = hainan.succeed("yilian invoice import /mnt/own/invoice.xml --dir . --as $me-finance")
        assert "1 recorded" in said, said
        rules = hainan.succeed("nft list table inet yilian")
        assert "192.0.2.11" in rules and f"192.0.2.{self.numbers[name]}" not in rules, rules

    def check_votes_without(self, name: str) -> None:
        """While one of four validators is stopped, a block needs the votes of all the others."""
        self.machines[name].succeed(f"systemctl stop yilian-node@{name}-0")
        self.check_records()
        self.machines[name].succeed(f"systemctl start yilian-node@{name}-0")

    def check_records(self) -> None:
        self.new_invoices()
        said = self.machines["hainan"].succeed(IMPORT)
        assert "5 recorded" in said, said

    def check_root_runs_no_node(self, name: str) -> None:
        status, said = self.machines[name].run(f"yilian-node run --home {name}-0")
        assert status != 0 and "belongs to user" in said, said

    def key_is_stolen(self) -> None:
        self.machines["hainan"].succeed("cp keys/hainan-finance.key /root/stolen.key")

    def check_stolen_key(self) -> None:
        """The chain refuses the old key. The running desk and the commands sign with the new."""
        hainan = self.machines["hainan"]
        status, said = hainan.run(
            "yilian invoice print 46060225 9581498847 --dir . --key /root/stolen.key"
        )
        assert status != 0 and "transaction.wrong_signature" in said, said
        self.new_invoices()
        said = hainan.succeed("""curl -sS -H "Authorization: Bearer $token" \\
            --data-binary "@$(ls /mnt/invoices/*.xml | tail -n 1)" \\
            http://127.0.0.1:7600/v1/invoice | jq -r '.records[].outcome'""")
        assert said == "recorded", said
        said = hainan.succeed(IMPORT)
        assert "4 recorded, 1 already on the ledger" in said, said

    def check_exchange(self):
        """No private key has left a province, not even an encrypted one."""
        for file in (self.folder / "exchange").iterdir():
            text = file.read_bytes()
            assert b"ciphertext" not in text and b"PRIVATE KEY" not in text, file
