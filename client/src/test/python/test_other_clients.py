"""Runs the examples, and compares the relay's partitions with kcat's.

client/check starts the relay and runs this file.
"""

import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic

SERVERS = os.environ["BOOTSTRAP_SERVERS"]
CONFIG = {"bootstrap.servers": SERVERS}
ADMIN = AdminClient(CONFIG)
EXAMPLES = Path(__file__).resolve().parents[4] / "examples"
TIMEOUT_SECONDS = 60
KEYS = [f"customer-{n}{'é' * (n % 3)}" for n in range(200)]


def run(*command: str | Path, stdin: str = "") -> str:
    return subprocess.check_output(
        command, input=stdin, encoding="utf-8", timeout=TIMEOUT_SECONDS
    )


def read(topic: str, count: int, *fields: str) -> list[list[str]]:
    """Returns the given kcat format fields of a topic's first records."""
    output = run(
        "kcat", "-Cq", "-b", SERVERS, "-t", topic, "-c", str(count),
        "-f", "|".join(fields) + "\n",
    )
    return [line.split("|") for line in output.splitlines()]


def write(topic: str, keys: list[str], *options: str) -> None:
    lines = "".join(f"{key}:value\n" for key in keys)
    run("kcat", "-P", "-b", SERVERS, "-t", topic, "-K:", *options, stdin=lines)


def create(topic: str, partitions: int = 7) -> None:
    # Not a power of two, which would hide a mistake in the sign of a hash.
    created = ADMIN.create_topics([NewTopic(topic, partitions, 1)])
    created[topic].result(TIMEOUT_SECONDS)


class ExamplesTest(unittest.TestCase):
    def test_each_example_is_delivered_later(self) -> None:
        run(EXAMPLES / "kcat/send.sh")
        run(sys.executable, EXAMPLES / "python/send.py")
        run("node", EXAMPLES / "node/send.js")
        run(sys.executable, EXAMPLES / "python/cancel.py")
        run("node", EXAMPLES / "node/cancel.js")

        orders = []
        for value, timestamp, pairs in read("orders", 5, "%s", "%T", "%h"):
            headers = dict(pair.split("=") for pair in pairs.split(","))
            due = int(headers["delayed-until"])
            self.assertGreater(due, int(headers["delayed-created"]))
            self.assertGreaterEqual(int(timestamp), due)
            orders.append(json.loads(value)["order"])
        self.assertCountEqual(orders, [42, 43, 44, 45, 47])

        events = [json.loads(value) for value, in read("events", 4, "%s")]
        self.assertEqual(
            {event["delayId"]: event["event"] for event in events},
            {
                "order-45": "moved",
                "order-46": "cancelled",
                "order-47": "moved",
                "order-48": "cancelled",
            },
        )

        self.assert_partitions_are_those_of_java()

    def assert_partitions_are_those_of_java(self) -> None:
        """Otherwise a cancel from Java could overtake the message."""
        output = run(
            "kcat", "-Cqe", "-b", SERVERS, "-t", "delay", "-f", "%k|%p|%h\n"
        )
        records = [
            line.split("|")[:2] for line in output.splitlines()
            if "delay-topic=orders" in line
        ]
        self.assertEqual(len(records), 11)

        # The relay partitions this target with the Java client's own hash.
        topic = "java.examples"
        delay = ADMIN.list_topics(timeout=TIMEOUT_SECONDS).topics["delay"]
        create(topic, len(delay.partitions))
        keys = [key for key, _ in records]
        write("delay", keys, f"-Hdelay-topic={topic}", "-Hdelay-for=0s")
        self.assertGreater(len(delay.partitions), 1)
        self.assertCountEqual(records, read(topic, len(keys), "%k", "%p"))


class PartitioningTest(unittest.TestCase):
    def split_keys(self, topic: str, *options: str) -> int:
        """Counts keys whose direct and delayed partitions differ."""
        create(topic)
        write(topic, KEYS, *options)
        write("delay", KEYS, f"-Hdelay-topic={topic}", "-Hdelay-for=0s")
        records = read(topic, 2 * len(KEYS), "%k", "%p")
        self.assertCountEqual([key for key, _ in records], 2 * KEYS)
        return len({tuple(record) for record in records}) - len(KEYS)

    def test_crc32_matches_the_default_of_kcat(self) -> None:
        self.assertEqual(self.split_keys("crc.keys"), 0)

    def test_fnv1a_matches_the_sarama_mode_of_kcat(self) -> None:
        split = self.split_keys("fnv.keys", "-Xpartitioner=fnv1a_random")
        self.assertEqual(split, 0)

    def test_other_targets_use_murmur2(self) -> None:
        split = self.split_keys("java.keys", "-Xpartitioner=murmur2_random")
        self.assertEqual(split, 0)
        self.assertGreater(self.split_keys("java.mismatch"), 150)

    def test_null_and_empty_keys_are_treated_as_by_librdkafka(self) -> None:
        for prefix, partitioner in [
            ("crc", "consistent_random"),
            ("fnv", "fnv1a_random"),
            ("java", "murmur2_random"),
        ]:
            for name, key in [("null", None), ("empty", b"")]:
                with self.subTest(partitioner=partitioner, key=name):
                    self.compare(f"{prefix}.{name}", partitioner, key)

    def compare(self, topic: str, partitioner: str, key: bytes | None) -> None:
        create(topic)
        producer = Producer({
            **CONFIG,
            "partitioner": partitioner,
            "sticky.partitioning.linger.ms": 0,
        })
        headers = {"delay-topic": topic, "delay-for": "0s"}
        for _ in range(30):
            producer.produce(topic, b"", key)
            # The Java producer changes partition only after a full batch.
            producer.produce("delay", bytes(70_000), key, headers=headers)
        producer.flush(TIMEOUT_SECONDS)

        records = read(topic, 60, "%K", "%S", "%p")
        key_lengths = {int(length) for length, _, _ in records}
        self.assertEqual(key_lengths, {-1 if key is None else 0})
        direct = {partition for _, size, partition in records if size == "0"}
        delayed = {partition for _, size, partition in records if size != "0"}
        if len(direct) == 1:
            self.assertEqual(delayed, direct)
        else:
            self.assertGreater(len(delayed), 1)


if __name__ == "__main__":
    unittest.main()
