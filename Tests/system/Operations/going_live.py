"""The events of install.md: a third province joins the running nation, and has a bad day."""

import base64
import json
import re
import secrets
import shlex
import ssl
import time
import urllib.error
import urllib.request

import providers
from machines import sh, wait_for
from world import FIXTURES, World

INVOICE, CLAIM_FEN, BATCH = "46060125:3361672518", 28_320, "430000:PC-1"
ACCOUNT = "9900000000000009"
CLERK, REVIEWER = "--operator staff:H1", "--as review-1 --operator staff:R1"
LEADS = "\nyilian_desk_runs_flows 1"
PROXY = "https://10.0.0.3:8443"
DESKS = {"hunan": "https://10.0.0.2:7600", "hunan-2": "https://10.0.0.3:7601"}


class Nation(World):
    NAMES = ("national", "hunan", "hunan-2", "bank", "audit")

    def nation_runs(self):
        """The shipped nation. Only the desks that a claim of Hunan passes are started.

        Hunan is no trial, and joins none. So the hub and finance register a provider, and no mock.
        """
        manifest = json.loads((FIXTURES.parents[1] / "network/nation.json").read_text())
        del manifest["standInProvider"]
        for chain in manifest["chains"]:
            del chain["participants"]["trial"]
            chain["nodes"] = 1
        for chain in manifest["chains"][:2]:
            del chain["desks"]
        (self.folder / "invoices/nation.json").write_text(json.dumps(manifest))
        self.machines["national"].succeed("""apt-get install -y /mnt/release/yilian*.deb &&
            yilian network create --manifest /mnt/invoices/nation.json --dir /srv/nation &&
            sed -i '/linkHost/s/127.0.0.1/0.0.0.0/' /srv/nation/routers/national-router/*.json &&
            yilian network start --dir /srv/nation""")
        self.register_provider("national")
        self.register_provider("finance")

    def register_provider(self, chain):
        provider = f"--register-provider police {providers.public_key(providers.SEED)}"
        self.on(chain, f"governance propose police {provider} --as governor")
        self.on(chain, "governance vote police yes --as governor")
        wait_for("the provider", lambda: "provider police" in self.on(chain, "governance settings"))

    def bureau_prepares(self):
        """Certificates, and a database on the machine that the bad day spares."""
        for name in ("hunan", "hunan-2", "db", "proxy"):
            sh(f"""cd {self.folder}; openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 \
                -nodes -keyout own/{name}.key -subj /CN={name}.example -out exchange/{name}.csr \
                -addext subjectAltName=DNS:{name}.example 2>/dev/null""")
        self.authority_signs("31536000", "hunan", "hunan-2", "db", "proxy")
        self.machines["hunan-2"].succeed(
            "mv /mnt/own/proxy.key /root; cp /mnt/exchange/{proxy,authority}.pem /root"
        )
        self.machines["hunan"].succeed("mv /mnt/own/hunan* /root; cp /mnt/exchange/*.pem /root")
        for name in DESKS:
            self.machines[name].succeed(
                "cp /mnt/exchange/authority.pem /etc/ssl; echo 192.0.2.3 db.example >>/etc/hosts"
            )
        options = "-F -h '*' -k /srv/db -c ssl=on -c ssl_cert_file=db.pem -c ssl_key_file=db.key"
        self.machines["hunan-2"].succeed(f"""programs=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
            run() {{ (cd /; runuser -u nobody -- "$programs/$1" "${{@:2}}"); }}
            install -d -o nobody /srv/db &&
            run initdb -D /srv/db -U desk -A trust -E UTF8 --no-locale --no-sync &&
            install -o nobody -m 600 /mnt/own/db.key /mnt/exchange/db.pem /srv/db &&
            rm /mnt/own/db.key && echo 'hostssl all all all trust' >>/srv/db/pg_hba.conf &&
            run pg_ctl -D /srv/db -l /srv/db/log -o "{options}" start &&
            run createdb -h /srv/db -U desk desk""")

    def check_bad_file(self):
        machine = self.machines["hunan"]
        status, said = machine.run("""sed s/postgresql/postgres/ bureau.json >bad.json
            yilian found part --from bad.json --out bad.part""")
        assert status == 2 and "postgres" in said, said
        assert machine.succeed("ls -A /var/lib/yilian /mnt/safe | grep -c key || true") == "0"

    def tell_fingerprints(self):
        """The telephone. Each command is repeated, which changes nothing."""
        commands = {
            "hunan": ("hunan", "found merge /mnt/exchange/*.part --name hunan"),
            "nation": ("national", "network card --dir /srv/nation/national --host 192.0.2.1"),
        }
        for card, (name, command) in commands.items():
            said = self.machines[name].succeed(f"yilian {command} --out /mnt/exchange/{card}.card")
            fingerprint = re.search(r"fingerprint (\S+)", said)[1]
            for machine in self.machines.values():
                machine.succeed(f"{card}={fingerprint}")

    def check_wrong_fingerprint(self):
        machine = self.machines["hunan"]
        status, said = machine.run("yilian network join /mnt/exchange/nation.card --id $hunan")
        assert status == 1 and "another fingerprint" in said, said
        machine.succeed("test ! -e /var/lib/yilian/desk")

    def invoice_is_recorded(self):
        """The patient paid all of it."""
        (sample,) = (FIXTURES / "invoices").glob("0005-*")
        text = re.sub("<SettlementID>.*</OtherPayAmount>", "", sample.read_text("utf-8"))
        (self.folder / "invoices/invoice.xml").write_text(text, "utf-8")
        self.on("finance", "invoice import /mnt/invoices/invoice.xml --as finance")
        samples = "/usr/share/yilian/Tests/Fixtures/applications"
        for number, file in (("YP", "catalogue.csv"), ("DY", "policy.jsonl")):
            options = f"--sort {file.split('.')[0]} --title {number} --from 20250101 {CLERK}"
            self.machines["hunan"].succeed(f"""yilian publication publish 430000:{number} {options}
                yilian publication items 430000:{number} {samples}/{file} {CLERK} &&
                yilian publication approve 430000:{number} --based-on 2 {REVIEWER}""")
        person = "--person 460106201101199865"
        entry = f"enrolment CB-1 {person}"
        self.machines["hunan"].succeed(f"""yilian account open {person} --place 430100 &&
            yilian account set {entry} --place 430100 --scope 310 --from 20250101 {CLERK} &&
            yilian account confirm {entry} {REVIEWER}""")

    def claim_is_reviewed(self):
        """Up to the last review, through the proxy. The first machine's desk runs the flows."""
        body = json.loads((FIXTURES / "applications/application.json").read_text())
        del body["settlements"], body["verify"]
        body["region"] = "430100"
        body["check"] = self.check_by_sms(body)
        (self.folder / "invoices/application.json").write_text(json.dumps(body))
        sent = self.on("national", "application send /mnt/invoices/application.json --json")
        self.claim = f"/v1/claim/{json.loads(sent)['claim']}"
        self.tokens = {}
        for post in ("review-1", "review-2", "review-3", "treasurer"):
            password = self.machines["hunan"].succeed(
                f"cat /var/lib/yilian/desk/posts/{post}/first-password"
            )
            login = {"operator": post, "password": password}
            self.tokens[post] = self.ask(None, "/v1/sessions", login)["token"]
        self.let_first_desk_lead()
        self.reaches("review-1", self.claim, "ASSESSED")
        entry = {"holder": body["payee"]["name"], "account": body["payee"]["account"]}
        self.ask("review-1", f"{self.claim}/namePayee", entry)
        self.reviewed = self.seen("review-1", self.claim)
        self.review = self.ask("review-1", f"{self.claim}/review", self.reviewed, key="review-1")
        assert self.leads("hunan"), "the first machine's desk has lost the lease"

    def leads(self, name):
        return LEADS in self.ask("review-1", "/v1/metrics", at=DESKS[name])

    def let_first_desk_lead(self):
        """Both desks were restarted at once, so either may hold the lease."""
        standby = self.machines["hunan-2"]
        standby.succeed("systemctl stop yilian-desk@desk")
        wait_for("the lease", lambda: self.leads("hunan"))
        standby.succeed("systemctl start yilian-desk@desk")
        wait_for("the standby", lambda: standby.run("yilian network check")[0] == 0)
        # A new proxy counts both desks as ready at once.
        standby.succeed("systemctl restart haproxy")

    def check_by_sms(self, application):
        """What the hub's provider signs once the applicant has typed the code."""
        (self.folder / "invoices/unchecked.json").write_text(json.dumps(application))
        national = self.machines["national"]
        card = json.loads((self.folder / "exchange/nation.card").read_text())
        terms = dict.fromkeys(providers.TERMS, "") | {
            "id": secrets.token_hex(16),
            "chain": card["chain"]["id"],
            "application": national.succeed(
                "yilian application digest /mnt/invoices/unchecked.json"
            ),
        }
        evidence = {"means": "sms", "number": application["applicant"]["identityNumber"]}
        request = {"terms": terms, "salt": secrets.token_hex(16), "evidence": evidence}
        return {"outcome": providers.outcome_of(request, providers.SEED), "salt": request["salt"]}

    def power_fails(self, name):
        """The sessions go on at the standby. Its flows post the claim at the invoice's origin."""
        self.machines[name].power_off()
        start = time.monotonic()

        def say(what):
            print(f"      {what} {time.monotonic() - start:.0f} s after the loss", flush=True)

        again = self.ask("review-1", f"{self.claim}/review", self.reviewed, key="review-1")
        assert again == self.review, again
        say("the standby repeats an answer")
        self.ask("review-2", f"{self.claim}/decide", self.seen("review-2", self.claim))
        say("it records a step")
        wait_for("the lease", lambda: self.leads("hunan-2"))
        say("it runs the flows")
        self.reaches("treasurer", self.claim, "APPROVED")
        say("the claim is posted at finance")

    def claim_is_paid_once(self):
        batch = f"/v1/fund/{BATCH}"
        claims = [self.claim.split("/")[-1]]
        self.ask(
            "treasurer",
            f"{batch}/pick",
            {"bank": "hunan-bank", "account": ACCOUNT, "claims": claims},
        )
        steps = [("review", "ACCEPTED"), ("recheck", "REVIEWED"), ("approve", "RECHECKED")]
        for number, (step, status) in enumerate(steps, 1):
            self.reaches("treasurer", batch, status)
            post = f"review-{number}"
            self.ask(post, f"{batch}/{step}", self.seen(post, batch))
        order = self.ask("treasurer", f"{batch}/orderFile", {"account": ACCOUNT})
        head, line = base64.b64decode(order["file"]).decode("gb18030").splitlines()
        assert (order["copy"], order["totalFen"]) == (1, CLAIM_FEN), order
        answer = f"{head}\r\n{line}|0000|\r\n".encode("gb18030")
        (self.folder / "invoices/answer.txt").write_bytes(answer)
        self.machines["bank"].succeed(
            f"yilian fund report {shlex.quote(BATCH)} /mnt/invoices/answer.txt --as bank"
        )
        self.reaches("treasurer", self.claim, "PAID")
        trail = self.on("finance", f"invoice trail {INVOICE} --events --as finance")
        shown = json.loads(self.on("finance", f"invoice show {INVOICE} --as finance --json"))
        assert len(re.findall("receive invoice.post ", trail)) == 1, trail
        assert shown["postedYuan"] == f"{CLAIM_FEN // 100}.{CLAIM_FEN % 100:02}", shown

    def on(self, chain, command):
        return self.machines["national"].succeed(f"yilian {command} --dir /srv/nation/{chain}")

    def seen(self, post, path):
        """The body of an approval by a person who has just looked at the record."""
        return {"version": self.ask(post, path)["value"]["head"]["version"]}

    def reaches(self, post, path, status):
        def has_it():
            return self.ask(post, path, missing={}).get("value", {}).get("status") == status

        wait_for(f"{path} to be {status}", has_it)

    def ask(self, post, path, body=None, key=None, missing=None, at=PROXY):
        headers = {"authorization": f"Bearer {self.tokens[post]}"} if post else {}
        headers |= {"idempotency-key": key} if key else {}
        data = None if body is None else json.dumps(body).encode()
        trust = ssl.create_default_context(cafile=self.folder / "exchange/authority.pem")
        trust.check_hostname = False
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust)
        )
        try:
            with opener.open(urllib.request.Request(at + path, data, headers), None, 60) as got:
                return (
                    json.load(got) if "json" in got.headers["content-type"] else got.read().decode()
                )
        except urllib.error.HTTPError as refusal:
            assert missing is not None, f"{path}: {refusal.read().decode()}"
            return missing
