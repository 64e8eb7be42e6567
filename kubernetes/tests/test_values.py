"""What the chart renders from its values."""
import json
import re
import unittest
from typing import Any

import yaml

from chart import CHART, REQUIRED, ROOT, CommandFailed, dashboard, render, run

SCALING = "autoscaling: {enabled: true, prometheusUrl: 'http://prometheus'}\n"


def pod(workload: Any) -> Any:
    return workload["spec"]["template"]["spec"]


def variables(workload: Any) -> dict[str, str]:
    entries = pod(workload)["containers"][0]["env"]
    by_name = {each["name"]: each.get("value") for each in entries}
    assert len(by_name) == len(entries), f"Server-side apply rejects a repeated variable: {entries}"
    return by_name


def replica_rate(values: str) -> str | None:
    return variables(render(values)["Deployment/shop"]).get("DELAYLINE_REPLICA_RATE", "unset")


def terraform_local(name: str) -> dict[str, str]:
    """Returns the entries of a map in terraform/relay.tf."""
    (body,) = re.findall(rf"(?s)\b{name} = \{{(.*?)\}}", (ROOT / "terraform/relay.tf").read_text())
    return dict(re.findall(r'(\w+) += "?([^",\n]*[^",\s])', body))


def example_of_the_manual() -> str:
    return str(re.findall(r"(?s)```yaml\n(.*?)```", (ROOT / "docs/operator/kubernetes.md").read_text())[0])


class ValuesTest(unittest.TestCase):
    def test_passes_helm_lint(self) -> None:
        run("helm", "lint", "--strict", CHART, *REQUIRED)

    def test_has_the_version_of_the_project(self) -> None:
        version = re.findall(r"<version>(.*?)</version>", (ROOT / "pom.xml").read_text())[0]
        chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
        self.assertEqual([chart["version"], chart["appVersion"]], [version, version])

    def test_names_all_missing_values_at_once(self) -> None:
        with self.assertRaisesRegex(CommandFailed, "(?s)image is missing.*AWS_REGION is missing.*SERVERS is missing"):
            run("helm", "template", CHART)

    def test_takes_a_required_setting_from_a_secret(self) -> None:
        secret = '--set-json=secrets={"DELAYLINE_KAFKA_BOOTSTRAP_SERVERS": {"name": "kafka", "key": "brokers"}}'
        self.assertIn("brokers", run("helm", "template", CHART, *REQUIRED[:2], secret))

    def test_names_the_cause_of_invalid_values(self) -> None:
        for values, message in {
            "replicaCount: 3": "replicaCount",
            "settings: {DELAYLINE_TOPIC: [a, b]}": "DELAYLINE_TOPIC",
            "secrets: {PASSWORD: text}": "PASSWORD",
            "secrets: {AWS_REGION: {name: a, key: b}}": "AWS_REGION is in both",
            "settings: {DELAYLINE_SHUTDOWN_BUDGET: 40}": "DELAYLINE_SHUTDOWN_BUDGET is .* such as 25s",
            "settings: {DELAYLINE_HTTP_ADVERTISED_ADDRESS: 127.0.0.1}": "Remove DELAYLINE_HTTP_ADVERTISED_ADDRESS",
            "serviceAccount: {name: a, annotations: {b: c}}": "cannot annotate",
            "resources: {requests: {cpu: 1 core}}": 'CPU quantity "1 core" is invalid',
            "resources: {requests: {cpu: -1}}": 'CPU quantity "-1" is invalid',
            "autoscaling: {enabled: true}": "prometheusUrl is missing",
            SCALING + "replicas: 0": "replicas must be from 1",
            SCALING + "replicas: 21": "replicas must be from 1",
            SCALING + "settings: {DELAYLINE_MAX_REPLICAS: 5}": "Remove DELAYLINE_MAX_REPLICAS",
        }.items():
            with self.subTest(values), self.assertRaisesRegex(CommandFailed, message):
                render(values)

    def test_passes_settings_as_they_were_written(self) -> None:
        objects = render("settings: {BYTES: 268435456, ZERO: 0, FLAG: false, TEXT: 'a$$b $(C)', REMOVED: null}")
        for workload in "Deployment/shop", "Job/shop-setup":
            self.assertEqual(
                [variables(objects[workload]).get(name) for name in ("BYTES", "ZERO", "FLAG", "TEXT", "REMOVED")],
                ["268435456", "0", "false", "a$$$$b $$(C)", None],
            )

    def test_stop_timeout_exceeds_the_shutdown_budget(self) -> None:
        for values, seconds in {"": 30, "settings: {DELAYLINE_SHUTDOWN_BUDGET: 1m}": 65}.items():
            self.assertEqual(pod(render(values)["Deployment/shop"])["terminationGracePeriodSeconds"], seconds)

    def test_job_takes_the_role_of_the_replicas_unless_it_has_its_own(self) -> None:
        relay = "serviceAccount: {annotations: {role: relay}}\n"
        for values, role in {relay: "relay", relay + "setup: {serviceAccount: {annotations: {role: b}}}": "b"}.items():
            objects = render(values)
            self.assertEqual(objects["ServiceAccount/shop"]["metadata"]["annotations"]["role"], "relay")
            self.assertEqual(objects["ServiceAccount/shop-setup"]["metadata"]["annotations"]["role"], role)

    def test_uses_an_existing_service_account(self) -> None:
        objects = render("serviceAccount: {name: existing}")
        self.assertEqual(set(objects), {"Deployment/shop", "Job/shop-setup", "PodDisruptionBudget/shop"})
        for workload in "Deployment/shop", "Job/shop-setup":
            self.assertEqual(pod(objects[workload])["serviceAccountName"], "existing")

    def test_leaves_the_replica_count_to_the_autoscaler(self) -> None:
        deployment = render(SCALING)["Deployment/shop"]
        self.assertNotIn("replicas", deployment["spec"])
        self.assertEqual(variables(deployment)["DELAYLINE_MAX_REPLICAS"], "20")

    def test_derives_the_rate_as_terraform_does(self) -> None:
        rates = terraform_local("first_burst_rates")
        self.assertEqual(len(rates), 3)
        for units, rate in rates.items():
            self.assertEqual(replica_rate(f"resources: {{requests: {{cpu: {int(units) / 1024}}}}}"), rate)

    def test_takes_the_rate_of_the_next_smaller_measured_size(self) -> None:
        for rate, quantities in {
            "600": "0 '0' 100m 0.1 499m 499000u 499000000n 0.0000001",
            "5000": "500m '0.5' '.5' '+0.5' '5e-1' '5E-1' 500000u 500000000n 0.4995 750m 999m 0.0005k 0.0005Ki",
            "10000": "1 '1' '1.' '1e0' 1000m 1500m 2.5 16 1k 1Mi 1E",
        }.items():
            for quantity in quantities.split():
                with self.subTest(quantity):
                    self.assertEqual(replica_rate(f"resources: {{requests: {{cpu: {quantity}}}}}"), rate)

    def test_takes_the_cpu_limit_only_without_a_request(self) -> None:
        for resources, rate in {
            "{requests: {cpu: 500m}, limits: {cpu: 2}}": "5000",
            "{requests: {cpu: null}, limits: {cpu: 500m}}": "5000",
            "{requests: null, limits: {cpu: 250m}}": "600",
            "{requests: null, limits: null}": "unset",
            "null": "unset",
        }.items():
            with self.subTest(resources):
                self.assertEqual(replica_rate(f"resources: {resources}"), rate)

    def test_prefers_an_explicit_rate(self) -> None:
        for values, rate in {
            "settings: {DELAYLINE_REPLICA_RATE: 1234}": "1234",
            "settings: {DELAYLINE_REPLICA_RATE: 0}": "0",  # for the relay to reject
            "secrets: {DELAYLINE_REPLICA_RATE: {name: a, key: b}}": None,
            "settings: {DELAYLINE_REPLICA_RATE: null}": "5000",
            "settings: {DELAYLINE_REPLICA_RATE: ''}": "5000",
        }.items():
            with self.subTest(values):
                self.assertEqual(replica_rate(values + "\nresources: {requests: {cpu: 500m}}"), rate)

    def test_manual_gives_the_msk_login_of_terraform(self) -> None:
        login = terraform_local("msk_login")
        self.assertEqual(len(login), 4)
        objects = render(example_of_the_manual())
        for workload in "Deployment/shop", "Job/shop-setup":
            self.assertEqual({name: variables(objects[workload]).get(name) for name in login}, login)

    def test_manual_labels_every_monitoring_object_for_kube_prometheus_stack(self) -> None:
        values = yaml.safe_load(example_of_the_manual())
        values["monitoring"]["dashboard"] = True
        objects = render(json.dumps(values))
        for name in "PodMonitor/shop", "PrometheusRule/shop", "ConfigMap/shop-dashboard":
            self.assertEqual(objects[name]["metadata"]["labels"].get("release"), "kube-prometheus-stack", name)
        self.assertEqual(objects["ConfigMap/shop-dashboard"]["metadata"]["labels"]["grafana_dashboard"], "1")

    def test_adapts_the_rules(self) -> None:
        objects = render("""
            settings: {DELAYLINE_TTL_GRACE: 30d}
            monitoring: {operator: true, costAlarmUsd: 2.5, runbooks: 'https://wiki.example/runbooks/'}""")
        rules = {rule["alert"]: rule for rule in objects["PrometheusRule/shop"]["spec"]["groups"][0]["rules"]}
        self.assertIn("> 1296000\n", rules["DelaylinePromotionLastCall"]["expr"])
        self.assertRegex(rules["DelaylineCost"]["expr"], r"> 2\.5$")
        self.assertEqual(rules["DelaylineCost"]["annotations"]["runbook_url"], "https://wiki.example/runbooks/cost.md")

    def test_passes_the_dashboard_unchanged(self) -> None:
        files = render("monitoring: {dashboard: true}")["ConfigMap/shop-dashboard"]["data"]
        self.assertEqual(json.loads(files["delayline.json"]), dashboard())
