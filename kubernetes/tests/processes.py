"""Background processes on loopback."""
import os
import socket
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from chart import CommandFailed

# The caller's settings must not lead a process to a real cluster, AWS account or proxy.
BASE_ENVIRONMENT = {name: os.environ[name] for name in ("PATH", "HOME", "JAVA_HOME") if name in os.environ}


class Processes(ExitStack):
    """Stops its processes in reverse order, and then deletes their files."""

    def __init__(self) -> None:
        super().__init__()
        self.directory = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.names: list[str] = []

    def start(self, name: str, *command: str | Path, env: dict[str, str] | None = None) -> "subprocess.Popen[bytes]":
        with open(self.directory / f"{name}.log", "wb") as log:
            process = subprocess.Popen(
                command, env=BASE_ENVIRONMENT | (env or {}), stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        self.names.append(name)
        self.callback(stop, process)
        return process

    def log(self, name: str) -> str:
        return (self.directory / f"{name}.log").read_text()

    def wait_for(self, what: str, probe: Callable[[], Any], seconds: int = 180) -> Any:
        """Returns the probe's first true result. A refused connection or a failed command counts as false."""
        deadline = time.monotonic() + seconds
        error: Exception | None = None
        while time.monotonic() < deadline:
            try:
                if result := probe():
                    return result
            except (OSError, CommandFailed) as failure:
                error = failure
            time.sleep(1)
        logs = "".join(f"\n--- {name}\n{self.log(name)[-1500:]}" for name in self.names)
        raise AssertionError(f"Timed out waiting for {what}. Last error: {error}{logs}")


def stop(process: "subprocess.Popen[bytes]") -> None:
    process.terminate()
    try:
        process.wait(30)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


def get(url: str) -> str:
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=10) as response:
            return str(response.read().decode())
    except urllib.error.HTTPError as error:
        with error:
            raise OSError(f"{url} returned {error.code}: {error.read().decode()}") from None
