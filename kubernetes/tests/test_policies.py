"""Compares the chart's IAM policies with Terraform's roles, and with the help of `delayline setup`."""
import json
import re
import unittest
from typing import Any

from chart import CHART, REQUIRED, ROOT, run

MSK = "arn:aws:kafka:REGION:ACCOUNT:{}/MSK_NAME/MSK_UUID"
TOPIC = MSK.format("topic")

# What the names in Terraform's Resource expressions stand for, with the relay's default settings.
RESOURCES = {
    "aws_sqs_queue.delay.arn": ["arn:aws:sqs:REGION:ACCOUNT:delayline-delay"],
    "aws_sqs_queue.burst.arn": ["arn:aws:sqs:REGION:ACCOUNT:delayline-burst"],
    "aws_sqs_queue.ticks.arn": ["arn:aws:sqs:REGION:ACCOUNT:delayline-ticks.fifo"],
    "aws_dynamodb_table.parked.arn": ["arn:aws:dynamodb:REGION:ACCOUNT:table/delayline"],
    '"*"': ["*"],
    "var.kms_key_arn": ["arn:aws:kms:REGION:ACCOUNT:key/KEY_ID"],
    "aws_s3_bucket.tier.arn}/*": ["arn:aws:s3:::BUCKET/*"],
    "aws_s3_bucket.tier.arn]": ["arn:aws:s3:::BUCKET"],
    "local.msk.cluster": [MSK.format("cluster")],
    "local.group_id": [MSK.format("group") + "/delayline"],
    "local.msk.group}/*": [MSK.format("group") + "/*"],
    "var.delay_topics": [f"{TOPIC}/delay"],
    "local.dead_letter_topics": [f"{TOPIC}/delay.dlt"],
    "local.own_topics": [f"{TOPIC}/delay", f"{TOPIC}/delay.dlt"],
    "local.events_topics": [f"{TOPIC}/delay.events"],
    "local.inline_targets": [f"{TOPIC}/TARGET_TOPIC"],
}


def statements(name: str) -> Any:
    return json.loads((CHART / f"iam-{name}.json").read_text())["Statement"]


def terraform_statements(file: str) -> list[Any]:
    found = []
    for sid, body in re.findall(r'(?ms)Sid += "(\w+)"(.*?)^ +\}', (ROOT / "terraform" / file).read_text()):
        (resources,) = re.findall(r"Resource += (.*)", body)
        statement = {
            "Sid": sid,
            "Effect": re.findall(r'Effect += "(\w+)"', body)[0],
            "Action": re.findall(r'"([\w-]+:[A-Z]\w+)"', body.split("Condition")[0]),
            "Resource": [arn for name, arns in RESOURCES.items() if name in resources for arn in arns],
        }
        for operator, key in re.findall(r'Condition = \{ (\w+) = \{ "(.*?)" = var.name', body):
            statement["Condition"] = {operator: {key: "delayline"}}
        for operator, key in re.findall(r'Condition = \{ "(.*?)" = \{ "(.*?)" = keys\(local.queue_tags', body):
            tags = re.findall(r'queue_tags = \{ "(.*?)"', (ROOT / "terraform/queues.tf").read_text())
            statement["Condition"] = {operator: {key: tags}}
        for operator, key, value in re.findall(r'Condition = \{ (\w+) = \{ "(.*?)" = "(\w+)"', body):
            statement["Condition"] = {operator: {key: value}}
        found.append(statement)
    return found


def grants(policy: list[Any]) -> set[tuple[str, str]]:
    return {(action, arn) for each in policy for action in each["Action"] for arn in each["Resource"]}


class PoliciesTest(unittest.TestCase):
    maxDiff = None

    def test_relay_policy_is_the_role_of_terraform(self) -> None:
        self.assertEqual(statements("relay"), terraform_statements("relay-role.tf"))

    def test_setup_policy_adds_what_the_job_needs(self) -> None:
        relay = grants(statements("relay"))
        needed = {each for each in grants(terraform_statements("roles.tf")) if each[0].startswith("kafka-cluster:")}
        command = (ROOT / "ops/src/main/java/io/delayline/ops/cli/SetupCommand.java").read_text()
        for service, actions in re.findall(r"(?m)^ +(sqs|dynamodb|s3) +((?:\w+,\s+)*\w+)$", command):
            arns = {arn for action, arn in relay if action.startswith(service) and not arn.endswith("/*")}
            needed |= {(f"{service}:{action}", arn) for action in re.findall(r"\w+", actions) for arn in arns}
        self.assertEqual(grants(statements("setup")), needed - relay)

    def test_trust_policy_names_the_accounts_of_the_manuals_release(self) -> None:
        objects = run("helm", "template", "delayline", CHART, "--namespace=delayline", *REQUIRED)
        accounts = re.findall(r'serviceAccountName: "(.*)"', objects)
        (statement,) = statements("trust")
        self.assertEqual(
            statement["Condition"]["StringEquals"]["OIDC_PROVIDER:sub"],
            [f"system:serviceaccount:delayline:{name}" for name in accounts],
        )
