"""Holds rules, dashboard and documentation to the metrics that programs really export."""
import json
import re

from rig import ROOT, Case
from waiting import eventually

DASHBOARD = json.loads((ROOT / "packaging/monitoring/dashboard.json").read_text("utf-8"))
QUERIES = [target["expr"] for panel in DASHBOARD["panels"] for target in panel.get("targets", [])]


def metric_names(text):
    """Not the names of recording rules, which have colons."""
    return set(re.findall(r"(?<![\w:])(?:yilian|process)_\w+(?![\w:])", text))


def kind_of(name):
    return next((kind for kind in ("router", "desk") if f"yilian_{kind}_" in name), "node")


class Watched(Case):
    def assert_exported(self, prometheus, program):
        """Rules, dashboard and documentation name what this kind of program really exports."""
        def own(names):
            return {name for name in names if kind_of(name) == program.kind}
        rules = (ROOT / "packaging/monitoring/alerts.yml").read_text("utf-8")
        wanted = own(metric_names(rules + " ".join(QUERIES)))

        def missing():
            return wanted - set(prometheus.ask("label/__name__/values"))
        eventually(lambda: not missing(), missing)
        for query in QUERIES:
            query = query.replace("$instance", ".*").replace("$__rate_interval", "5m")
            prometheus.query(query)
            if own(metric_names(query)):
                eventually(lambda: prometheus.query(query), lambda: query)
        self.assertLessEqual(set(re.findall(r"\w+:\w+:\w+", " ".join(QUERIES))), set(re.findall(r"record: (.*)", rules)))
        exported = set(re.findall(r"^# TYPE (\w+)", self.assert_lints(program), re.MULTILINE))
        tables = (ROOT / "docs/reference/metrics.md").read_text("utf-8")
        self.assertEqual(own(exported), own(metric_names(tables)) - {"yilian_dropped_spans_total"})
        groups = prometheus.ask("rules")["groups"]
        self.assertEqual([rule for group in groups for rule in group["rules"] if rule["health"] == "err"], [])
