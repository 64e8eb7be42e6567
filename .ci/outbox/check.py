"""Makes Kafka Connect repeat the rows of examples/outbox, and compares the deliveries with what the rows ask for.

Two databases get the same rows. One uses the example as it is, and repeats them before, around and after their due
times, and finally in a new snapshot. The other writes to a delay topic with LogAppendTime, and repeats them only after
the due times.
"""

import json
import os
import signal
import subprocess
import sys
import threading
import time
from collections import Counter, defaultdict
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from servers import EXAMPLE, Servers, wait_for

IDS = 15  # of each story; many more would overload the emulators on two cores
LEAD = 75  # seconds from the rows to the first due time, which leaves time for a restart
SPAN = 60  # seconds from the first due time to the last one
MOVE = 7
CANCEL = None

# The rows of an id, each with its due time's distance from the id's usual one. The last row decides what arrives.
STORIES: dict[str, list[int | None]] = {
    "kept": [0],
    "cancelled": [0, CANCEL],
    "postponed": [0, MOVE],
    "advanced": [MOVE, 0],
    "moved-back": [0, MOVE, 0],
    "restored": [0, CANCEL, 0],
    "overlapped": [0, CANCEL],
}
ROWS = IDS * sum(map(len, STORIES.values()))


@dataclass(frozen=True)
class Record:
    key: str
    value: str | None
    headers: dict[str, str]
    timestamp_type: str
    timestamp: int
    seen: float


class Topics:
    """Reads topics in the background, and notes when it sees each record."""

    def __init__(self, servers: Servers, names: list[str]) -> None:
        self.records: dict[str, list[Record]] = {name: [] for name in names}
        for name in names:
            command = ["kcat", "-b", servers.kafka, "-C", "-t", name, "-o", "beginning", "-Juq"]
            kcat = subprocess.Popen(command, stdout=subprocess.PIPE)
            servers.callback(kcat.terminate)
            threading.Thread(target=self.read, args=[kcat.stdout], daemon=True).start()

    def read(self, lines: Iterable[bytes]) -> None:
        for each in map(json.loads, lines):
            headers = dict(zip(each["headers"][::2], each["headers"][1::2]))
            record = Record(each["key"], each["payload"], headers, each["tstype"], each["ts"], time.time())
            self.records[each["topic"]].append(record)

    def of_stories(self, topic: str) -> list[Record]:
        return [record for record in self.records[topic] if not record.key.startswith("probe")]


class Outbox:
    """A database with the example's schema. Its name is also that of its target topic."""

    def __init__(self, servers: Servers, name: str, delay_topic: str, changes: dict[str, str]) -> None:
        self.servers, self.name, self.delay_topic = servers, name, delay_topic
        servers.sql("postgres", f"CREATE DATABASE {name}")
        self.sql((EXAMPLE / "schema.sql").read_text() + "GRANT SELECT ON delay_outbox TO debezium;")
        self.connector = servers.write_connector(name, name, changes)

    def sql(self, script: str) -> str:
        return self.servers.sql(self.name, script)

    def insert(self, delay_id: str, due: int | None, payload: str = "") -> str:
        values = "true, NULL, NULL" if due is CANCEL else f"false, to_timestamp({due / 1000}), '{payload}'"
        return ("INSERT INTO delay_outbox (target, delay_id, cancel, due_at, payload)"
                f" VALUES ('{self.name}', '{delay_id}', {values});")

    def rows(self, story: str, first_due: int, steps: slice = slice(None)) -> str:
        return "".join(
            self.insert(f"{story}-{n}", None if shift is None else due_of(first_due, n, shift), payload_of(step))
            for n in range(IDS)
            for step, shift in list(enumerate(STORIES[story]))[steps])

    def write_stories(self, first_due: int) -> None:
        with ThreadPoolExecutor() as pool:
            # This transaction commits after others with later timestamps. Its cancels must not overtake it.
            slow = pool.submit(self.sql, f"BEGIN; {self.rows('overlapped', first_due, slice(1))}"
                                         " SELECT pg_advisory_xact_lock(1), pg_sleep(3); COMMIT;")
            wait_for("the slow transaction", lambda: slow.done() or self.sql(
                "SELECT pid FROM pg_locks WHERE locktype = 'advisory'"))
            # The rows of an id follow each other within a millisecond.
            self.sql("".join(f"BEGIN; {self.rows(story, first_due)} COMMIT;"
                             for story in STORIES if story != "overlapped"))
            self.sql(f"BEGIN; {self.rows('overlapped', first_due, slice(1, 2))} COMMIT;")
            slow.result()
        self.sql(f"BEGIN; {self.insert('kept-0', CANCEL)} {self.insert('rolled-back', first_due)} ROLLBACK;")

    def delete_rows(self) -> None:
        self.sql("CALL delay_outbox_clean()")
        require(int(self.sql("SELECT count(*) FROM delay_outbox")) >= ROWS, "new rows were deleted")
        self.sql("CALL delay_outbox_clean('0 s')")
        require(self.sql("SELECT count(*) FROM delay_outbox") == "0", "old rows were not deleted")


def due_of(first_due: int, n: int, shift: int) -> int:
    return first_due + n * (SPAN - MOVE) * 1000 // IDS + shift * 1000


def payload_of(step: int) -> str:
    return f'{{"step":  {step}, "name": "Zoë"}}'


def require(condition: object, failure: str) -> None:
    if not condition:
        raise SystemExit(f"FAILED: {failure}")


def sleep_until(epoch_seconds: float) -> None:
    time.sleep(max(0, epoch_seconds - time.time()))


def start_relay(servers: Servers) -> None:
    """Creates the outbox's topic with the command of the example's page, and then deploys a relay that reads it."""
    env = {name: value for name, value in os.environ.items() if not name.startswith(("DELAYLINE_", "AWS_"))}
    setup = next(block for block in (EXAMPLE / "README.md").read_text().split("```")[1::2] if "--topic-config" in block)
    subprocess.run(setup.replace("delayline setup", "localstack/launch setup"), shell=True, check=True,
                   env=env | {"DELAYLINE_KAFKA_BOOTSTRAP_SERVERS": servers.kafka})
    up = ["localstack/up", "--real-times", "--replicas=1", f"--kafka={servers.kafka}", "--topic=own", "--topic=shared"]
    servers.start_and_wait("relay", up, "Up after", env=env | {"DELAYLINE_TOPIC": "delay,delay.outbox"})


def check_refusals(outbox: Outbox) -> None:
    columns = "INSERT INTO delay_outbox (target, delay_id, message_key, cancel, due_at, payload) VALUES"
    for rows, error in [
        ("('t', 'a', NULL, true, now(), NULL)", "set_either_due_at_or_cancel"),
        ("('t', 'a', NULL, false, NULL, NULL)", "set_either_due_at_or_cancel"),
        ("('t', 'a', 'k', false, now(), NULL), ('t', 'a', NULL, true, NULL, NULL)", "the same message_key"),
        ("('t', 'a', NULL, false, now(), repeat('x', 1000001))", "payload_check"),
    ]:
        try:
            outbox.sql(f"{columns} {rows}")
        except RuntimeError as refusal:
            require(error in str(refusal), f"{rows} was refused with {refusal}")
        else:
            require(False, f"the table accepts {rows}")


def wait_for_key(topics: Topics, outbox: Outbox, name: str) -> None:
    wait_for(name, lambda: any(record.key == name for record in topics.records[outbox.delay_topic]))


def start_streaming(servers: Servers, topics: Topics, outboxes: list[Outbox], name: str) -> subprocess.Popen[bytes]:
    """Starts Connect, and waits for a row from before its start and for one from after it."""
    for outbox in outboxes:
        outbox.sql(outbox.insert(f"probe-before-{name}", CANCEL))
    connect = servers.start_connect([outbox.connector for outbox in outboxes])
    for outbox in outboxes:
        wait_for_key(topics, outbox, f"probe-before-{name}")
        outbox.sql(outbox.insert(f"probe-after-{name}", CANCEL))
        wait_for_key(topics, outbox, f"probe-after-{name}")
    return connect


def kill_after(connect: subprocess.Popen[bytes], topics: Topics, copies: dict[Outbox, int], first_due: int) -> float:
    """Waits for that copy of all rows. Returns when it was complete, in seconds after the first due time."""
    for outbox, copy in copies.items():
        wait_for("all rows", lambda: len(topics.of_stories(outbox.delay_topic)) >= copy * ROWS)
    seconds = time.time() - first_due / 1000
    connect.kill()
    connect.wait()
    print(f"Killed Connect at {seconds:+.0f} s. Copies:", {each.delay_topic: copy for each, copy in copies.items()})
    return seconds


def check_delay_topic(records: list[Record], copies: int, timestamp_type: str) -> None:
    counts = Counter((record.key, record.value) for record in records)
    require(len(counts) == ROWS and set(counts.values()) == {copies}, f"not every row has {copies} copies")
    require({record.timestamp_type for record in records} == {timestamp_type}, "a topic has the wrong timestamp type")
    if timestamp_type == "create":
        stamps = defaultdict(list)
        for record in records:
            stamps[record.key].append(record.timestamp)
        require(all(each == sorted(set(each)) * copies for each in stamps.values()),
                "the timestamps of an id do not rise, or a repeat has another timestamp")
        require(all(abs(record.timestamp / 1000 - record.seen) < 3600 for record in records), "timestamps are not UTC")


def report(outbox: Outbox, topics: Topics, first_due: int, last_restart: float) -> bool:
    """Prints what arrived, and returns whether it is right. The last repeat must not hide a loss."""
    expected: set[tuple[str, str, str | None]] = {
        (f"{story}-{n}", f"{story}-{n}@{due_of(first_due, n, shift)}", payload_of(len(shifts) - 1))
        for story, shifts in STORIES.items() if (shift := shifts[-1]) is not None for n in range(IDS)
    }
    records = topics.records[outbox.name]
    arrivals = [((record.key, record.headers["delayed-id"], record.value), record) for record in records]
    faults: dict[str, list[object]] = {
        "lost": [*expected - {message for message, record in arrivals if record.seen < last_restart}],
        "arrived although cancelled or moved": [*{message for message, _ in arrivals} - expected],
        "early": [record for record in records if record.timestamp < int(record.headers["delayed-until"])],
        "with other headers": [each for each in records if not all(h.startswith("delayed-") for h in each.headers)],
        "dead letters": list(topics.records[f"{outbox.delay_topic}.dlt"]),
    }
    print(f"{outbox.delay_topic}: {len(topics.of_stories(outbox.delay_topic))} records for {ROWS} rows,"
          f" {len(records)} deliveries for {len(expected)} messages")
    for name, cases in faults.items():
        print(f"  {name}: {len(cases)}", *sorted(map(str, cases))[:3])
    return not any(faults.values())


def main(servers: Servers) -> None:
    servers.start_kafka()
    servers.start_postgres()
    start_relay(servers)
    servers.sql("postgres", "CREATE ROLE debezium LOGIN REPLICATION")
    own = Outbox(servers, "own", "delay.outbox", {})
    shared = Outbox(servers, "shared", "delay", {
        "slot.name": "shared", "topic.prefix": "shared", "transforms.outbox.route.topic.replacement": "delay"
    })
    both = [own, shared]
    topics = Topics(servers, ["own", "shared", "delay.outbox", "delay", "delay.outbox.dlt", "delay.dlt"])
    check_refusals(own)
    connect = start_streaming(servers, topics, both, "snapshot")
    connect.terminate()  # This stores the offsets from which every later start resumes.
    connect.wait()

    connect = start_streaming(servers, topics, both, "stream")
    first_due = int(time.time() + LEAD) * 1000
    for outbox in both:
        outbox.write_stories(first_due)
    shared.delete_rows()  # Its repeat must come from the write-ahead log.
    seconds = kill_after(connect, topics, {own: 1, shared: 1}, first_due)
    require(seconds < -30, "the machine is too busy: the cancels were not timely")
    seconds = kill_after(servers.start_connect([own.connector]), topics, {own: 2}, first_due)
    require(seconds < 0, "the machine is too busy: the first repeat was not before the due times")
    sleep_until(first_due / 1000)
    seconds = kill_after(servers.start_connect([own.connector]), topics, {own: 3}, first_due)
    require(seconds < SPAN - MOVE, "the machine is too busy: the second repeat was not amid the due times")
    sleep_until(first_due / 1000 + SPAN + 20)
    last_restart = time.time()
    kill_after(servers.start_connect([own.connector, shared.connector]), topics, {own: 4, shared: 2}, first_due)
    snapshot = servers.write_connector("after-failover", "own", {"slot.name": "after_failover"})
    kill_after(servers.start_connect([snapshot]), topics, {own: 5}, first_due)
    time.sleep(30)  # A record that may be a repeat waits for its cancel.

    check_delay_topic(topics.of_stories(own.delay_topic), 5, "create")
    check_delay_topic(topics.of_stories(shared.delay_topic), 2, "logappend")
    require(all([report(outbox, topics, first_due, last_restart) for outbox in both]), "wrong deliveries")
    print("The outbox works.")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with Servers(Path(sys.argv[1])) as running:
        main(running)
