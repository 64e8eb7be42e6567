"""Compares the alerts with Terraform's alarms, and fires each of them in promtool."""
import json
import re
import tempfile
import unittest
from pathlib import Path
from typing import Any, NamedTuple

from chart import ROOT, dashboard, render, rule_file, run

# Series have one sample a minute, in promtool's notation: "5+2x3" is 5 7 9 11, and "_x3" is three missing samples.
HEALTHY = {
    "up": "1x400",
    "delayline_cancels_wait": "0x400",
    "delayline_clock_skew": "0x400",
    "delayline_cost_total": "0+0.01x400",
    "delayline_cursor_age": "90x400",
    "delayline_kafka_lag": "400x400",
    "delayline_problems": "0x400",
    "delayline_records_accepted_total": "0+6000x400",
    "delayline_records_delivered_total": "0+6000x400",
    "delayline_records_early_total": "0x400",
    "delayline_records_late_total": "0x400",
    "delayline_records_rejected_total": "0x400",
    "delayline_records_skipped_total": "0x400",
    "delayline_replicas_needed": "0x400",
    "delayline_ticks_garbage_total": "0x400",
    "delayline_tier_slices_lost_total": "0x400",
    "delayline_unready": "0x400",
}


class Scenario(NamedTuple):
    """One of two replicas differs from HEALTHY. `firing` lists all alerts that fire at some minutes."""

    series: dict[str, str]
    firing: dict[int, str]
    other_replica: bool = True


def single_event(counter: str, alert: str) -> list[Scenario]:
    return [
        Scenario({counter: "0x9 1x20"}, {9: "", 10: alert, 16: ""}),
        Scenario({counter: "_x10 1x20"}, {9: "", 10: alert, 16: ""}),  # counted before the first scrape
        Scenario({counter: "1x9 _x10 1x20"}, {20: "", 21: ""}),  # a gap in the scrapes is no event
    ]


SCENARIOS = [
    Scenario({}, {minute: "" for minute in range(30)}),
    Scenario({"delayline_records_late_total": "0+121x20"}, {5: "", 6: "late"}),
    Scenario({"delayline_records_late_total": "0+119x20"}, {20: ""}),
    Scenario({"delayline_records_delivered_total": "0x20"}, {20: ""}, other_replica=False),
    Scenario({"delayline_cursor_age": "301x20"}, {2: "", 3: "promotion-behind"}),
    Scenario(
        {"delayline_cursor_age": "302401x400"}, {359: "promotion-behind", 360: "promotion-behind promotion-last-call"}
    ),
    Scenario({"delayline_kafka_lag": "11001x20"}, {9: "", 10: "kafka-lag"}),
    Scenario({"delayline_kafka_lag": "10999x20"}, {20: ""}),  # 1,000 records are 5 s of traffic
    Scenario({"delayline_kafka_lag": "90000-1000x20"}, {20: ""}),
    Scenario({"delayline_cancels_wait": "0+60x15 0x5"}, {12: "", 13: "cancel-wait", 16: ""}),  # a hanging transaction
    Scenario({"delayline_cancels_wait": " ".join(["60+60x5"] * 5)}, {minute: "" for minute in range(30)}),
    Scenario({"delayline_problems": "1x20"}, {2: "", 3: "problems"}),
    Scenario({"delayline_problems": "2x20"}, {2: "", 3: "problems several-problems"}),
    Scenario({"delayline_unready": "1x20"}, {2: "", 3: "not-ready"}),
    Scenario({"up": "0x20"}, {8: "", 9: "metrics-missing"}),
    Scenario({"delayline_clock_skew": "1.5x20"}, {2: "", 3: "clock-skew"}),
    Scenario({"delayline_clock_skew": "-1.5x20"}, {2: "", 3: "clock-skew"}),
    Scenario({"delayline_cost_total": "0+1x60"}, {45: "", 55: "cost"}),
    Scenario(
        {name: "_" for name in HEALTHY},
        {2: "", 3: "not-ready promotion-behind", 360: "not-ready promotion-behind promotion-last-call"},
        other_replica=False,
    ),
    *single_event("delayline_records_early_total", "early"),
    *single_event("delayline_records_rejected_total", "rejected"),
    *single_event("delayline_records_skipped_total", "skipped-record"),
    *single_event("delayline_ticks_garbage_total", "tick-garbage"),
    *single_event("delayline_tier_slices_lost_total", "lost-slice"),
]


class Alarm(NamedTuple):
    """What an alarm and its alert have in common. `seconds` is how long the condition must last, or 0 for once."""

    metrics: set[str]
    threshold: float
    seconds: int
    fires_without_data: bool
    severity: str
    runbook: str


def alert_name(alarm: str) -> str:
    return "Delayline" + alarm.title().replace("-", "")


def first(pattern: str, text: str, default: str) -> str:
    return next(iter(re.findall(pattern, text)), default)


def terraform_alarms() -> dict[str, Alarm]:
    """Returns the alarms that use only the relay's metrics, and metrics-missing, for which Prometheus has `up`."""
    source = (ROOT / "terraform/alarms.tf").read_text()
    cost = first(r'(?s)variable "cost_alarm_usd".*?default += (\d+)', (ROOT / "terraform/variables.tf").read_text(), "")
    grace_days = first(r'"DELAYLINE_TTL_GRACE", "(\d+)d"', source, "")
    source = source.replace("var.cost_alarm_usd", cost)
    source = source.replace("local.ttl_grace_seconds / 2", str(int(grace_days) * 86400 // 2))
    alarms = {}
    for name, body in re.findall(r"(?ms)^    ([a-z-]+) += \{\n(      description .*?)^    \}", source):
        if "from =" in body and name != "metrics-missing":
            continue
        metrics = {metric.replace(".", "_") for metric in re.findall(r'name = "(delayline[\w.]+)"', body)}
        datapoints = int(first(r"datapoints += (\S+)", body, "1"))
        alarms[alert_name(name)] = Alarm(
            metrics={"up"} if name == "metrics-missing" else metrics,
            threshold=float(first(r"threshold += (\S+)", body, "0")),
            seconds=0 if datapoints == 1 else datapoints * int(first(r"period += (\S+)", body, "60")),
            fires_without_data='"breaching"' in body,
            severity="warning" if "low_urgency = true" in body else "critical",
            runbook=f"ops/runbooks/{name}.md",
        )
    return alarms


def as_alarm(rule: Any) -> Alarm:
    duration = rule.get("for") or first(r":1m\]\) >= (\d+)", rule["expr"], "0") + "m"
    return Alarm(
        metrics=set(re.findall(r"(\w+?)(?:_total)?\{", rule["expr"])),
        threshold=float(first(r" > ([\d.]+)", rule["expr"], "")),
        seconds=int(duration[:-1]) * {"m": 60, "h": 3600}[duration[-1]],
        fires_without_data="absent(" in rule["expr"],
        severity=rule["labels"]["severity"],
        runbook=rule["annotations"]["runbook_url"],
    )


def replica(labels: str, series: dict[str, str]) -> list[Any]:
    return [{"series": f"{name}{{{labels}}}", "values": values} for name, values in (HEALTHY | series).items()]


def promtool_test(scenario: Scenario, own: str, foreign: str) -> Any:
    """Takes the labels of the installation under test, and those of another one, which is unhealthy."""
    series = replica(own + ',pod="a"', scenario.series)
    series += replica(own + ',pod="b"', {}) if scenario.other_replica else []
    series += replica(foreign, {name: "0+1000000x400" for name in HEALTHY} | {"up": "0x400"})
    return {
        "name": str(scenario.series),
        "interval": "1m",
        "input_series": series,
        "promql_expr_test": [
            {
                "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
                "eval_time": f"{minute}m",
                "exp_samples": [
                    {"labels": f'{{alertname="{alert_name(name)}"}}', "value": 1} for name in names.split()
                ],
            }
            for minute, names in scenario.firing.items()
        ],
    }


def run_promtool(rules: Any, tests: list[Any]) -> None:
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "rules.json").write_text(json.dumps(rules))
        Path(directory, "tests.json").write_text(json.dumps({"rule_files": ["rules.json"], "tests": tests}))
        run("promtool", "test", "rules", Path(directory, "tests.json"))


def assert_one_sample(query: str, series: list[Any], value_by_minute: dict[int, int]) -> None:
    expected = [
        {"expr": query, "eval_time": f"{minute}m", "exp_samples": [{"labels": "{}", "value": value}]}
        for minute, value in value_by_minute.items()
    ]
    run_promtool({}, [{"interval": "1m", "input_series": series, "promql_expr_test": expected}])


def scaling_query() -> str:
    scaler = render("autoscaling: {enabled: true, prometheusUrl: 'http://prometheus'}")["ScaledObject/shop"]
    return str(scaler["spec"]["triggers"][0]["metadata"]["query"])


class AlertsTest(unittest.TestCase):
    maxDiff = None

    def test_alerts_match_the_alarms_of_terraform(self) -> None:
        alerts = {rule["alert"]: as_alarm(rule) for rule in rule_file()["groups"][0]["rules"]}
        self.assertEqual(alerts, terraform_alarms())
        self.assertEqual([each.runbook for each in alerts.values() if not (ROOT / each.runbook).is_file()], [])

    def test_every_alert_has_a_scenario(self) -> None:
        fired = {alert_name(name) for each in SCENARIOS for names in each.firing.values() for name in names.split()}
        self.assertEqual(fired, {rule["alert"] for rule in rule_file()["groups"][0]["rules"]})

    def test_alerts_of_the_rule_file(self) -> None:
        run_promtool(rule_file(), [promtool_test(each, 'job="delayline"', 'job="other"') for each in SCENARIOS])

    def test_alerts_of_a_release(self) -> None:
        rules = render("monitoring: {operator: true}")["PrometheusRule/shop"]["spec"]
        own, foreign = 'job="shop",namespace="team"', 'job="shop",namespace="other"'
        run_promtool(rules, [promtool_test(each, own, foreign) for each in SCENARIOS])

    def test_scaling_counts_a_burst_once(self) -> None:
        burst = {"delayline_replicas_needed": "7"}
        series = [each for pod in "ab" for each in replica(f'job="shop",namespace="team",pod="{pod}"', burst)]
        assert_one_sample(scaling_query(), series, {0: 7})

    def test_scaling_query_has_a_value_without_replicas(self) -> None:
        """KEDA restores the minimum after a pause at zero replicas only if no trigger fails."""
        other = replica('job="shop",namespace="other"', {"delayline_replicas_needed": "9x400"})
        paused = replica('job="shop",namespace="team"', {"delayline_replicas_needed": "_x2 7x2 stale"})
        assert_one_sample(scaling_query(), other + paused, {0: 0, 4: 7, 5: 0, 60: 0})

    def test_dashboard_shows_that_no_replica_runs(self) -> None:
        (panel,) = [each for each in dashboard()["panels"] if each["title"] == "Replicas" and "targets" in each]
        query = panel["targets"][0]["expr"].replace("$job", "shop").replace("$namespace", "team")
        assert_one_sample(query, replica('job="shop",namespace="team"', {"up": "1 stale"}), {0: 1, 1: 0})
