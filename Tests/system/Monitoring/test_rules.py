"""The alert rules as they are shipped, run by promtool over days of made-up samples."""
import collections
import json
import pathlib
import re
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
RULES = ROOT / "packaging/monitoring/alerts.yml"
GIB, DAY = 2**30, 86_400
FULL = 'yilian_api_refusals_total{code="pool.full"}'
# Minutes before a fault: longer than most rules wait, or long enough for a trend.
CALM, TREND = 20, 240


def votes(*silent):
    return {f'yilian_validator_voting{{validator="{name}"}}': int(name not in silent) for name in "abcd"}


def latency(within_5_s):
    """Of 100 submissions a minute, so many take up to 5 s, and the others up to 10 s."""
    name = 'yilian_api_request_duration_seconds_bucket{route="POST /v1/transactions",le="%s"}'
    return {name % "5": f"+{within_5_s}", name % "10": "+100", name % "+Inf": "+100"}


def flows(desk):
    return f'yilian_desk_runs_flows{{instance="{desk}"}}'


def desk(name, chain, member, leads):
    return {f'yilian_desk_info{{instance="{name}",chain="{chain}",member="{member}"}}': 1, flows(name): leads}


# A node and a router that are as close to every limit as they may be. "+N" grows by N a minute;
# (START, STEP) is a line; None ends a series.
WELL = {
    "up": 1, "yilian_ready": 1, 'yilian_node_info{chain="c"}': 1,
    "yilian_block_age_seconds": 60, "yilian_heartbeat_seconds": 10,
    "yilian_validators": 4, "yilian_quorum": 3, **votes(),
    "yilian_evidence_total": "+0", "yilian_own_key_shared": 0, "yilian_peers_of_other_version": 0,
    "yilian_disk_free_bytes": 5 * GIB, "yilian_damaged": 0, "yilian_clock_behind_seconds": -2,
    "process_resident_memory_bytes": 800, "yilian_memory_limit_bytes": 1000,
    "yilian_certificate_expiry_timestamp_seconds": 23 * DAY,
    "yilian_configuration_valid": 1, "yilian_configuration_restart_needed": 0,
    "yilian_held_from_height": 1, "yilian_api_confined": 0,
    "yilian_chain_ahead_seconds": 10, "yilian_dropped_log_lines_total": "+0",
    "yilian_pool_bytes": 300, "yilian_batch_bytes": 200, "yilian_pool_limit_bytes": 1000,
    **latency(96),
    FULL: "+0", "yilian_bucket_failures_total": "+0",
    'yilian_refused_calls_total{code="invoice.exists"}': "+0",
    'yilian_router_stalled{channel="x"}': 0, "yilian_router_gateway_stalled_seconds": 0,
    "yilian_router_gateway_set_aside": 0, "yilian_router_gateway_unusable_nodes": 0,
    "yilian_desk_todo_age_seconds": 3600, "yilian_desk_follower_stalled": 0,
    "yilian_router_work_age_seconds": 300, "yilian_desk_failing_todo_age_seconds": 300,
    "yilian_router_has_node": 1, "yilian_desk_ready": 1, "yilian_desk_logins_locked": 0,
    "yilian_router_unusable_nodes": 0, "yilian_desk_unusable_nodes": 0,
    "yilian_router_clock_offset_seconds": 30, "yilian_desk_clock_offset_seconds": -30,
    "yilian_desk_unmet_conditions": 0, "yilian_desk_order_age_seconds": 3 * DAY,
    "yilian_desk_member_expiry_timestamp_seconds": 23 * DAY, "yilian_backup_timestamp_seconds": 0,
    **desk("first", "c", "insurance", 1), **desk("standby", "c", "insurance", 0),
    **desk("bank", "c", "bank", 1), **desk("neighbour", "d", "insurance", 1),
}

# `alerts` has the minute after the fault at which each begins to fire. No other may.
Story = collections.namedtuple("Story", "fault alerts before minutes calm", defaults=({}, 20, CALM))
STORIES = {
    "all is well for seven hours": Story({}, {}, minutes=420),
    "a process ends": Story({"up": 0}, {"Down": 1}),
    "blocks stop": Story({"yilian_block_age_seconds": 61}, {"NoProgress": 1}),
    "a chain has a slow heartbeat": Story({"yilian_block_age_seconds": 300}, {}, {"yilian_heartbeat_seconds": 100}),
    "one of four does not vote": Story(votes("d"), {"ValidatorNotVoting": 2, "QuorumInDanger": 5}),
    "two of four do not vote": Story(votes("c", "d"), {"QuorumLost": 1, "ValidatorNotVoting": 2}),
    "a chain never had a validator to spare": Story({}, {}, {"yilian_quorum": 4}),
    "a validator lies": Story({"yilian_evidence_total": "+1"}, {"ValidatorLied": 0}),
    "a standby runs too": Story({"yilian_own_key_shared": 1}, {"KeyShared": 1}),
    "an upgrade is left half done": Story({"yilian_peers_of_other_version": 1}, {"MixedVersions": 360}, minutes=370),
    # The trend is known after three hours and must last for one.
    "a disk has 13 days left": Story(
        {}, {"DiskFills": 0}, {"yilian_disk_free_bytes": (14 * GIB, -GIB // 1440)}, calm=TREND),
    "a disk has 15 days left": Story({}, {}, {"yilian_disk_free_bytes": (16 * GIB, -GIB // 1440)}, calm=TREND),
    "a disk is nearly full": Story({"yilian_disk_free_bytes": 5 * GIB - 1}, {"DiskLow": 2}),
    "damage is not repaired": Story({"yilian_damaged": 1}, {"DataDamaged": 5}),
    "a node began from a snapshot": Story({"yilian_held_from_height": 2}, {"HistoryMissing": 0}),
    "a node starts without a certificate": Story({"yilian_api_confined": 1}, {"APIConfined": 0}),
    "a bucket is away": Story({"yilian_bucket_failures_total": "+1"}, {"BucketFails": 10}),
    "a clock is slow": Story({"yilian_clock_behind_seconds": 2.1}, {"ClockWrong": 2}),
    "a clock is fast": Story({"yilian_clock_behind_seconds": -2.1}, {"ClockWrong": 2}),
    "the chain is ahead": Story({"yilian_chain_ahead_seconds": 11}, {"ChainAhead": 2}),
    "nothing reads the log": Story({"yilian_dropped_log_lines_total": "+1"}, {"LogBlocked": 0}),
    "memory grows": Story({"process_resident_memory_bytes": 801}, {"MemoryHigh": 10}),
    "a certificate has 21 days left": Story(
        {}, {"CertificateExpires": 10}, {"yilian_certificate_expiry_timestamp_seconds": 21 * DAY + (CALM + 9) * 60}),
    "a certificate has 3 days left": Story(
        {"yilian_certificate_expiry_timestamp_seconds": 3 * DAY + (CALM + 9) * 60},
        {"CertificateExpires": 0, "CertificateLastDays": 10}),
    "a reload is refused": Story({"yilian_configuration_valid": 0}, {"ConfigurationNotApplied": 15}),
    "a restart is forgotten": Story({"yilian_configuration_restart_needed": 1}, {"ConfigurationNotApplied": 15}),
    "a node stays unready": Story({"yilian_ready": 0}, {"NotReady": 5}),
    "the queue grows": Story({"yilian_batch_bytes": 201}, {"QueueLong": 5}),
    "submissions become slow": Story(latency(50), {"SubmissionsSlow": 10}),
    "the API refuses much": Story({FULL: "+100"}, {"RefusalsGrow": 10}),
    "a contract refuses much": Story(
        {'yilian_refused_calls_total{code="invoice.exists"}': "+100"}, {"RefusalsGrow": 10}),
    "the API refuses little": Story({FULL: "+5"}, {}),
    "refusals are twice the usual": Story({FULL: "+200"}, {}, {FULL: "+100"}, calm=TREND),
    "refusals are far above the usual": Story({FULL: "+3000"}, {"RefusalsGrow": 10}, {FULL: "+100"}, calm=TREND),
    "a channel stalls": Story({'yilian_router_stalled{channel="x"}': 1}, {"ChannelStalled": 5}),
    "a gateway stalls": Story({"yilian_router_gateway_stalled_seconds": 1}, {"GatewayStalled": 5}),
    "a record is set aside": Story({"yilian_router_gateway_set_aside": 1}, {"DocumentSetAside": 2}),
    "a foreign node is away": Story({"yilian_router_gateway_unusable_nodes": 1}, {"ForeignNodeAway": 5}),
    "a to-do is left for an hour": Story({"yilian_desk_todo_age_seconds": 3601}, {"TodoWaits": 0}),
    "a flow stalls": Story({"yilian_desk_follower_stalled": 1}, {"FlowStalled": 5}),
    "a router's work stays undone": Story({"yilian_router_work_age_seconds": 301}, {"WorkStopped": 0}),
    "a to-do keeps failing": Story({"yilian_desk_failing_todo_age_seconds": 301}, {"TodoFails": 0}),
    "a router has no node": Story({"yilian_router_has_node": 0}, {"CannotServe": 2}),
    "a desk is unready": Story({"yilian_desk_ready": 0}, {"CannotServe": 2}),
    "a standby takes over": Story({flows("first"): 0, flows("standby"): 1}, {}),
    "one of three bureaus runs no flows": Story({flows("first"): 0}, {"NoDeskRunsFlows": 1}),
    "a desk is lost, and its standby waits": Story({flows("first"): None}, {"NoDeskRunsFlows": 1}),
    "a router has left a node": Story({"yilian_router_unusable_nodes": 1}, {"NodeLeft": 5}),
    "a desk has left a node": Story({"yilian_desk_unusable_nodes": 1}, {"NodeLeft": 5}),
    "a router's clock is fast": Story({"yilian_router_clock_offset_seconds": 61}, {"ClientClockWrong": 2}),
    "a desk's clock is slow": Story({"yilian_desk_clock_offset_seconds": -61}, {"ClientClockWrong": 2}),
    "a partner is misspelt": Story({"yilian_desk_unmet_conditions": 1}, {"ConditionUnmet": 5}),
    "a restore is not confirmed": Story({"yilian_desk_logins_locked": 1}, {"LoginsLocked": 5}),
    "a bank does not answer": Story({"yilian_desk_order_age_seconds": 3 * DAY + 1}, {"OrderUnanswered": 0}),
    "a member has 21 days left": Story(
        {}, {"MemberExpires": 10}, {"yilian_desk_member_expiry_timestamp_seconds": 21 * DAY + (CALM + 9) * 60}),
    "a backup's timer fails": Story(
        {"yilian_backup_timestamp_seconds": CALM * 60}, {"BackupOld": 61}, minutes=70),
}


def disk(days):
    """It shrinks by 1 GiB a day."""
    return {"yilian_disk_free_bytes": f"{(days + 1) * GIB}-{GIB // 24}x60"}


def index(days):
    """It grows by a byte an hour."""
    return {
        "yilian_index_memory_bytes": "0+1x60", "yilian_memory_limit_bytes": "100000x60",
        "process_resident_memory_bytes": f"{80_000 - days * 24}x60"}


# Samples by the hour, and the alerts after two days of samples and six hours of waiting.
TRENDS = {
    "a disk has 110 days left": (disk(110), ["DiskOutgrown"]),
    "a disk has 130 days left": (disk(130), []),
    "the index fills the memory in 110 days": (index(110), ["MemoryOutgrown"]),
    "the index fills the memory in 130 days": (index(130), []),
}


def trend_test(title, series, alerts):
    return {
        "name": title, "interval": "1h",
        "input_series": [
            {"series": f'{name}{{job="yilian-node",instance="n"}}', "values": values} for name, values in series.items()],
        "promql_expr_test": [{
            "expr": 'group by (alertname) (ALERTS{alertstate="firing"})', "eval_time": f"{hour}h",
            "exp_samples": [{"labels": f'{{alertname="Yilian{alert}"}}', "value": 1} for alert in firing],
        } for hour, firing in ((53, []), (54, alerts))]}


def samples(before, after, story):
    """One value a minute: as `before` says while all is calm, and then as `after` does."""
    values, total = [], 0
    for minute in range(story.calm + story.minutes + 1):
        course = before if minute < story.calm else after
        if isinstance(course, str):
            total += int(course)
        else:
            total = course[0] + minute * course[1] if isinstance(course, tuple) else course
        values.append("stale" if total is None else str(total))
    return " ".join(values)


def promtool_test(title, story):
    series = []
    for selector, before in (WELL | story.before).items():
        name, _, labels = selector.rstrip("}").partition("{")
        instance = "" if "instance=" in labels else 'instance="n",'
        series.append({
            "series": f'{name}{{job="yilian-node",{instance}{labels}}}',
            "values": samples(before, story.fault.get(selector, before), story)})
    looks = {-1, story.minutes} | {minute + step for minute in story.alerts.values() for step in (-1, 0)}
    return {
        "name": title, "interval": "1m", "input_series": series,
        "promql_expr_test": [{
            "expr": 'group by (alertname) (ALERTS{alertstate="firing"})', "eval_time": f"{story.calm + look}m",
            "exp_samples": [
                {"labels": f'{{alertname="Yilian{alert}"}}', "value": 1}
                for alert, minute in story.alerts.items() if minute <= look],
        } for look in sorted(looks)]}


class Rules(unittest.TestCase):
    alerts = set(re.findall(r"- alert: Yilian(\w+)", RULES.read_text("utf-8")))

    def promtool(self, *arguments):
        done = subprocess.run(["promtool", *arguments], capture_output=True, text=True, timeout=600)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_prometheus_accepts_the_example_and_its_rules(self):
        self.promtool("check", "config", ROOT / "packaging/monitoring/prometheus.yml")

    def test_each_alert_fires_in_its_minute_and_not_before_and_no_other_does(self):
        tests = [promtool_test(title, story) for title, story in STORIES.items()]
        self.evaluate(tests, "1m")

    def test_growth_is_told_four_months_ahead(self):
        self.evaluate([trend_test(title, *trend) for title, trend in TRENDS.items()], "1h")

    def evaluate(self, tests, interval):
        with tempfile.NamedTemporaryFile("w") as file:
            json.dump({"rule_files": [str(RULES)], "evaluation_interval": interval, "tests": tests}, file)
            file.flush()
            self.promtool("test", "rules", file.name)

    def test_each_alert_has_a_story_and_a_remedy(self):
        told = [*(story.alerts for story in STORIES.values()), *(alerts for _, alerts in TRENDS.values())]
        self.assertEqual(set().union(*told), self.alerts)
        page = (ROOT / "docs/reference/alerts.md").read_text("utf-8")
        self.assertEqual(set(re.findall(r"^\| `Yilian(\w+)`", page, re.MULTILINE)), self.alerts)
