"""Starts the servers of the outbox check on loopback, and stops them when the check ends."""

import json
import os
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

EXAMPLE = Path("examples/outbox")
HOST = "127.0.0.1"


def wait_for(what: str, condition: Callable[[], object], seconds: int = 180) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit(f"FAILED: waited {seconds} s for {what}")
        time.sleep(0.2)


def free_port() -> int:
    with socket.create_server((HOST, 0)) as server:
        return int(server.getsockname()[1])


class Servers(ExitStack):
    def __init__(self, work: Path) -> None:
        super().__init__()
        self.work = work
        self.kafka = f"{HOST}:{free_port()}"
        self.postgres_port = str(free_port())
        self.postgres_bin = max(Path("/usr/lib/postgresql").glob("*/bin/initdb")).parent
        jdk = subprocess.check_output("localstack/jdk25", text=True).strip()
        self.java = [f"{jdk}/bin/java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
        self.java += ["-cp", (work / "classpath").read_text()]

    def start(self, name: str, command: list[Any], **options: Any) -> subprocess.Popen[bytes]:
        with open(self.work / f"{name}.log", "a") as log:
            process = subprocess.Popen(command, stdout=log, stderr=log, **options)
        self.callback(process.wait)
        self.callback(process.terminate)
        return process

    def start_and_wait(self, name: str, command: list[Any], ready: str, **options: Any) -> None:
        process = self.start(name, command, **options)
        log = self.work / f"{name}.log"
        wait_for(name, lambda: ready in log.read_text() or process.poll() is not None)
        if process.poll() is not None:
            raise SystemExit(f"FAILED: {name} did not start. See {log}.")

    def write_properties(self, name: str, properties: dict[str, object]) -> Path:
        file = self.work / f"{name}.properties"
        file.write_text("".join(f"{key}={value}\n" for key, value in properties.items()))
        return file

    def start_kafka(self) -> None:
        controller = f"{HOST}:{free_port()}"
        file = self.write_properties("kafka", {
            "node.id": 1,
            "process.roles": "broker,controller",
            "listeners": f"PLAINTEXT://{self.kafka},CONTROLLER://{controller}",
            "controller.listener.names": "CONTROLLER",
            "controller.quorum.voters": f"1@{controller}",
            "log.dirs": self.work / "kafka",
            "auto.create.topics.enable": "false",
            "offsets.topic.num.partitions": 1,
            "offsets.topic.replication.factor": 1,
        })
        self.start("kafka", [*self.java, "kafka.tools.StorageTool", "format", "-t", "outbox", "-c", file]).wait()
        self.start_and_wait("kafka", [*self.java, "kafka.Kafka", file], "Kafka Server started")

    def start_postgres(self) -> None:
        """Its zone is not UTC, so that a local timestamp would show."""
        data = self.enter_context(tempfile.TemporaryDirectory())
        user = "postgres" if os.getuid() == 0 else None  # PostgreSQL refuses to run as root.
        if user:
            shutil.chown(data, user)
        init = [self.postgres_bin / "initdb", "--no-sync", "--auth=trust", "-U", "postgres", "-E", "UTF8", data]
        self.start("postgres", init, user=user, cwd=data).wait()
        server = [self.postgres_bin / "postgres", "-D", data, "-h", HOST, "-p", self.postgres_port, "-k", data,
                  "--wal_level=logical", "--timezone=Asia/Tokyo"]
        self.start_and_wait("postgres", server, "ready to accept connections", user=user, cwd=data)

    def sql(self, database: str, script: str) -> str:
        command = [str(self.postgres_bin / "psql"), "-XqAt", "--set=ON_ERROR_STOP=1",
                   f"postgresql://postgres@{HOST}:{self.postgres_port}/{database}"]
        result = subprocess.run(command, input=script, text=True, capture_output=True)
        if result.returncode != 0:
            raise RuntimeError(result.stderr)
        return result.stdout.strip()

    def write_connector(self, name: str, database: str, changes: dict[str, str]) -> Path:
        connector = json.loads((EXAMPLE / "connector.json").read_text())
        connector["name"] = name
        connector["config"] |= changes
        connector["config"] |= {
            "database.hostname": HOST, "database.port": self.postgres_port, "database.dbname": database
        }
        file = self.work / f"{name}.json"
        file.write_text(json.dumps(connector))
        return file

    def start_connect(self, connectors: list[Path]) -> subprocess.Popen[bytes]:
        """This worker stores its offsets only when it stops cleanly."""
        file = self.write_properties("connect", {
            "bootstrap.servers": self.kafka,
            "listeners": f"http://{HOST}:{free_port()}",
            "plugin.path": self.work / "plugins",
            "plugin.discovery": "service_load",
            "key.converter": "org.apache.kafka.connect.json.JsonConverter",
            "value.converter": "org.apache.kafka.connect.json.JsonConverter",
            "offset.storage.file.filename": self.work / "connect.offsets",
            "offset.flush.interval.ms": 3_600_000,
        })
        return self.start("connect", [*self.java, "org.apache.kafka.connect.cli.ConnectStandalone", file, *connectors])
