"""Installs the chart, runs its job and a replica against the emulators, and scrapes the replica with Prometheus."""
import atexit
import json
import re
import signal
import unittest
from typing import Any
from urllib.parse import urlencode

import emulators
from chart import CHART, ROOT, CommandFailed, dashboard, run
from cluster import NAMESPACE, POD_IP, Cluster
from processes import BASE_ENVIRONMENT, Processes, free_port, get

# Helm reads the unquoted `on` as true, and the byte count as a float.
VALUES = """
image: delayline:test
settings:
  DELAYLINE_TOPIC: shop
  DELAYLINE_GROUP_ID: shop
  DELAYLINE_DELAY_QUEUE: shop-delay
  DELAYLINE_TICK_QUEUE: shop-ticks.fifo
  DELAYLINE_TABLE: shop
  DELAYLINE_S3_BUCKET: shop
  DELAYLINE_CANCEL: on
  DELAYLINE_ID_INDEX: on
  DELAYLINE_MAX_IN_FLIGHT_BYTES: 67108864
  DELAYLINE_HTTP_BIND_ADDRESS: 127.0.0.1
secrets:
  AWS_SECRET_ACCESS_KEY: {name: aws, key: secret}
setup: {aws: true, partitions: 2, replication: 1}
autoscaling: {enabled: true, prometheusUrl: "http://127.0.0.1"}
monitoring: {operator: true, dashboard: true}
podLabels: {team: shop}
tolerations: [{key: dedicated, operator: Exists}]
volumes: [{name: certificates, secret: {secretName: aws}}]
volumeMounts: [{name: certificates, mountPath: /certificates}]
"""


def selectors(query: str) -> set[str]:
    """Returns the series selectors of a query: the words that are not functions, keywords, labels or durations."""
    query = re.sub(r"\bby \(.*?\)|\[.*?\]", "", query)
    words = {word for word, call in re.findall(r"\b([a-z_]\w*(?:\{.*?\})?)( *\()?", query) if not call}
    return words - {"and", "or", "unless", "offset"}


class InstallationTest(unittest.TestCase):
    processes: Processes
    cluster: Cluster
    pod: Any
    prometheus_url: str
    values_files: list[str]

    @classmethod
    def setUpClass(cls) -> None:
        signal.signal(signal.SIGTERM, signal.default_int_handler)
        cls.processes = Processes()
        cls.addClassCleanup(cls.processes.close)
        atexit.register(cls.processes.close)  # unittest skips the cleanup after an interrupt
        emulators.start(cls.processes)
        cls.cluster = Cluster(cls.processes)
        cls.cluster.define("monitoring.coreos.com", "v1", "PodMonitor")
        cls.cluster.define("monitoring.coreos.com", "v1", "PrometheusRule")
        cls.cluster.define("keda.sh", "v1alpha1", "ScaledObject")
        cls.install()
        cls.pod = cls.cluster.pending_pod("shop")
        cls.start_prometheus()
        cls.start_replica()
        cls.delayline("send", "orders", "--for=3s", "--id=first", "--value=hello")
        cls.processes.wait_for("a delivery", lambda: cls.query("sum(delayline_records_delivered_total) > 0"))

    @classmethod
    def install(cls) -> None:
        settings = emulators.settings(cls.processes)
        secret = settings.pop("AWS_SECRET_ACCESS_KEY")
        cls.cluster.kubectl("create", "secret", "generic", "aws", f"--from-literal=secret={secret}")
        for name, action in {"AWS_ENDPOINT_URL_SQS": "ReceiveMessage", "AWS_ENDPOINT_URL_DYNAMODB": "GetItem"}.items():
            settings[name] = emulators.throttle_once(cls.processes, settings[name], action)
        settings |= {"DELAYLINE_HTTP_PORT": str(free_port()), "AWS_EC2_METADATA_DISABLED": "true"}
        values, addresses = cls.processes.directory / "values.yaml", cls.processes.directory / "addresses.json"
        values.write_text(VALUES)
        addresses.write_text(json.dumps({"settings": settings}))
        cls.values_files = [f"--values={values}", f"--values={addresses}"]
        failure = cls.helm("install", *cls.values_files)
        assert not failure, failure

    @classmethod
    def helm(cls, command: str, *options: str) -> str:
        """Runs Helm, and the job for which it waits. Returns their output if Helm fails."""
        helm = cls.processes.start("helm", "helm", command, "shop", CHART, *options, env=cls.cluster.environment)
        job = cls.cluster.pending_pod("shop-setup")
        cls.cluster.report(job, {"phase": "Succeeded" if cls.cluster.start(job).wait(90) == 0 else "Failed"})
        return "" if helm.wait(60) == 0 else cls.processes.log("helm") + cls.processes.log(job["metadata"]["name"])

    @classmethod
    def start_replica(cls) -> None:
        cls.cluster.start(cls.pod)
        cls.processes.wait_for("the startup probe", lambda: cls.probe("startupProbe"))
        cls.cluster.report(cls.pod, {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]})

    @classmethod
    def start_prometheus(cls) -> None:
        """Configures the target as the operator would from the PodMonitor."""
        monitor = cls.cluster.get("podmonitor", "shop")["spec"]
        labels = cls.pod["metadata"]["labels"]
        assert monitor["selector"]["matchLabels"].items() <= labels.items(), "the PodMonitor must select the replica"
        target = {
            "targets": [cls.address(monitor["podMetricsEndpoints"][0]["port"])],
            "labels": {"namespace": NAMESPACE},
        }
        scrape = {"job_name": labels[monitor["jobLabel"]], "scrape_interval": "1s", "static_configs": [target]}
        directory, address = cls.processes.directory, f"127.0.0.1:{free_port()}"
        (directory / "prometheus.json").write_text(json.dumps({"scrape_configs": [scrape]}))
        cls.processes.start(
            "prometheus", "prometheus", f"--config.file={directory}/prometheus.json",
            f"--storage.tsdb.path={directory}/prometheus", f"--web.listen-address={address}",
        )
        cls.prometheus_url = f"http://{address}"

    @classmethod
    def address(cls, port_name: str) -> str:
        ports = {port["name"]: port["containerPort"] for port in cls.pod["spec"]["containers"][0]["ports"]}
        return f"{POD_IP}:{ports[port_name]}"

    @classmethod
    def probe(cls, name: str) -> str:
        request = cls.pod["spec"]["containers"][0][name]["httpGet"]
        return get(f"http://{cls.address(request['port'])}{request['path']}")

    @classmethod
    def delayline(cls, *arguments: str) -> str:
        """Runs a command as `kubectl exec` would."""
        return run(ROOT / "localstack/launch", *arguments, env=BASE_ENVIRONMENT | cls.cluster.variables(cls.pod))

    @classmethod
    def query(cls, query: str) -> Any:
        return json.loads(get(f"{cls.prometheus_url}/api/v1/query?{urlencode({'query': query})}"))["data"]["result"]

    def assert_names_real_series(self, query: str, legend: str = "") -> None:
        grouping = " ".join(re.findall(r"\bby \((.*?)\)", query))
        labels = set(re.findall(r"\w+", grouping) + re.findall(r"\{\{(\w+)\}\}", legend))
        with self.subTest(query):
            self.query(query)  # fails on a syntax error
            self.assertTrue(selectors(query))
            for selector in selectors(query):
                series = self.query(selector)
                self.assertTrue(series, f"The replica publishes no {selector}")
                self.assertLessEqual(labels, set(series[0]["metric"]), f"{selector} lacks a label")

    def test_probes_pass(self) -> None:
        states = [self.probe(name).split()[0] for name in ("startupProbe", "livenessProbe", "readinessProbe")]
        self.assertEqual(states, ["started", "live", "ready"])

    def test_replica_advertises_the_address_of_its_pod(self) -> None:
        self.assertEqual(self.cluster.variables(self.pod)["DELAYLINE_HTTP_ADVERTISED_ADDRESS"], POD_IP)

    def test_check_passes_with_the_features_of_the_values(self) -> None:
        features_off = re.findall(r"(?m)^off .*?\((DELAYLINE_\w+)", self.delayline("check"))
        self.assertIn("DELAYLINE_BURST_QUEUE", features_off)
        self.assertFalse({"DELAYLINE_CANCEL", "DELAYLINE_ID_INDEX"} & set(features_off))

    def test_replica_and_commands_report_that_sts_refuses_the_role(self) -> None:
        token, profile = self.processes.directory / "token", self.processes.directory / "profile"
        token.write_text("token")
        profile.write_text("")
        variables = self.cluster.variables(self.pod) | {
            "AWS_ROLE_ARN": "arn:aws:iam::123456789012:role/relay",
            "AWS_WEB_IDENTITY_TOKEN_FILE": str(token),
            "AWS_ENDPOINT_URL_STS": emulators.refusing_sts(self.processes),
            "AWS_CONFIG_FILE": str(profile),
            "AWS_SHARED_CREDENTIALS_FILE": str(profile),
            "DELAYLINE_HTTP_PORT": "0",
        }
        keys = [f"{name.lower()} = {variables.pop(name)}" for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")]

        def outcome(*command: str) -> tuple[int, int]:
            process = self.processes.start("refused", ROOT / "localstack/launch", *command, env=variables)
            return process.wait(60), self.processes.log("refused").count("AccessDenied: Untrusted")

        self.assertEqual(outcome("run"), (1, 1))
        self.assertEqual(outcome("setup", "--aws"), (1, 1))
        profile.write_text("\n".join(["[default]", *keys]))  # stands in for the node's role
        self.assertEqual(outcome("setup", "--aws"), (0, 1))

    def test_namespace_enforces_pod_security(self) -> None:
        with self.assertRaisesRegex(CommandFailed, "violates PodSecurity"):
            overrides = '--overrides={"spec": {"serviceAccountName": "shop"}}'
            self.cluster.kubectl("run", "unrestricted", "--image=none", "--dry-run=server", overrides)

    def test_disruption_budget_counts_the_replica_but_not_the_job(self) -> None:
        status = self.cluster.get("poddisruptionbudget", "shop")["status"]
        self.assertEqual([status["expectedPods"], status["currentHealthy"]], [1, 1])

    def test_rules_name_real_series(self) -> None:
        for rule in self.cluster.get("prometheusrule", "shop")["spec"]["groups"][0]["rules"]:
            self.assert_names_real_series(rule["expr"])

    def test_scaling_query_names_a_real_series(self) -> None:
        trigger = self.cluster.get("scaledobject", "shop")["spec"]["triggers"][0]
        self.assert_names_real_series(trigger["metadata"]["query"])

    def test_dashboard_names_real_series(self) -> None:
        def expand(query: str) -> str:
            return query.replace("$job", "shop").replace("$namespace", NAMESPACE).replace("$__rate_interval", "1m")

        for variable in dashboard()["templating"]["list"]:
            if variable["type"] == "query":
                self.assert_names_real_series(
                    re.sub(r"label_values\((.*), (\w+)\)", r"count by (\2) (\1)", expand(variable["query"]))
                )
        for panel in dashboard()["panels"]:
            for target in [] if panel["type"] == "row" else panel["targets"]:
                self.assert_names_real_series(expand(target["expr"]), target["legendFormat"])

    def test_upgrade_rolls_the_replicas_only_if_the_job_accepts_the_settings(self) -> None:
        failure = self.helm("upgrade", "--reuse-values", "--set=settings.DELAYLINE_HORIZON=soon")
        self.assertIn("DELAYLINE_HORIZON", failure)
        self.assertEqual(len(self.cluster.get("replicasets")["items"]), 1)

        self.assertEqual(self.helm("upgrade", *self.values_files, "--set=settings.DELAYLINE_HORIZON=30d"), "")
        self.assertEqual(self.cluster.variables(self.cluster.pending_pod("shop"))["DELAYLINE_HORIZON"], "30d")
        self.assertNotIn("deletionTimestamp", self.cluster.get("pod", self.pod["metadata"]["name"])["metadata"])
