"""The processes of `arsenal serve` that form a cluster of voters."""

import os
import secrets
import signal
import string
import subprocess
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

from rig.api import Api
from rig.disk import Disk, build_library
from rig.network import Network

# Addresses other than loopback exist only in the namespaces of the run. `--allow-faults` permits
# cuts on loopback, and the blueprints in data that `arsenal dev` wrote.
SWITCHES = ("--insecure-bind", "--allow-faults")


class Node:
    def __init__(
        self, api: Api, disk: Disk, program: Path, prefix: Sequence[str], flags: Sequence[str]
    ) -> None:
        self.name, self.api, self.disk, self.program = api.name, api, disk, program
        self._prefix, self._flags = prefix, flags
        self._process: subprocess.Popen[bytes] | None = None

    @property
    def exit_status(self) -> int | None:
        """The status of the last process, if it has ended."""
        return self._process.poll() if self._process else None

    def start(self) -> None:
        # Settings of the user must not reach the node.
        inherited = {k: v for k, v in os.environ.items() if not k.startswith("ARSENAL_")}
        # The user's commands would find the node there, at an address of another namespace.
        inherited["XDG_RUNTIME_DIR"] = str(self.disk.folder.parent)
        with self.disk.folder.with_suffix(".log").open("ab") as log:
            self._process = subprocess.Popen(
                [*self._prefix, self.program, "serve", *self._flags],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=inherited | self.disk.environment,
            )

    def send(self, number: signal.Signals) -> None:
        if self._process:
            self._process.send_signal(number)

    def kill(self) -> None:
        if self._process:
            self._process.kill()
            self._process.wait()


def plan_nodes(
    cleanup: ExitStack, folder: Path, network: Network, program: Path, count: int
) -> list[Node]:
    """Returns the nodes a, b, c, … without starting them. `cleanup` kills them."""
    token, library = secrets.token_hex(32), build_library(folder)
    for file, text in ("token", token), ("secret", secrets.token_hex(32)):
        (folder / file).touch(0o600)
        (folder / file).write_text(text)
    sites = {name: network.add_site() for name in string.ascii_lowercase[:count]}
    addresses = {name: f"{site.host}:{site.cluster_port}" for name, site in sites.items()}
    nodes = []
    for name, site in sites.items():
        settings = {
            "name": name,
            "http": f"{site.host}:{site.http_port}",
            "listen": addresses[name],
            "join": ",".join(address for other, address in addresses.items() if other != name),
            "voters": ",".join(sites),
            "data-dir": folder / name,
            "secret-file": folder / "secret",
            "token-file": folder / "token",
        }
        flags = [*(f"--{flag}={value}" for flag, value in settings.items()), *SWITCHES]
        api = Api(name, site.host, site.http_port, token)
        node = Node(api, Disk(folder / name, library), program, site.prefix, flags)
        cleanup.callback(node.kill)
        nodes.append(node)
    return nodes
