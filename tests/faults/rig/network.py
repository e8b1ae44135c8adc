"""The network between the nodes: namespaces if this machine allows them, otherwise loopback."""

import ctypes
import os
import shutil
import socket
import subprocess
import time
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Protocol

from rig.api import Api
from rig.clock import Stuck, wait_until

# The source and the target of the packets that a cut drops.
Link = tuple[Api, Api]

CLONE_NEWNET = 0x40000000
# Below the ports of outgoing connections, which could take the port of a node that restarts.
PORT_BLOCKS = range(24000, 32000, 20)
LIMIT_S = 60


@dataclass(frozen=True)
class Site:
    """The addresses of a node, and the words before its command."""

    host: str
    http_port: int
    cluster_port: int
    prefix: Sequence[str]


class Network(Protocol):
    def add_site(self) -> Site: ...

    def cut(self, links: Sequence[Link], seconds: float) -> None:
        """Cuts the links, and returns when the time is over."""


def open_network(cleanup: ExitStack, wants_loopback: bool) -> Network:
    """Opens the network. Call it before any thread starts: only later ones share the namespace."""
    return Loopback(cleanup) if wants_loopback or not has_namespaces() else Namespaces(cleanup)


class Namespaces:
    """A namespace for each node, and one with their bridge, into which this process moves.

    The network of the machine stays unchanged, and the namespaces end with their processes.
    """

    def __init__(self, cleanup: ExitStack) -> None:
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "cannot create a network namespace")
        self._cleanup = cleanup
        self._enter: dict[str, list[str]] = {}
        _feed(["ip", "-batch", "-"], "link add bridge0 type bridge", *_up("bridge0", "10.77.0.254"))

    def add_site(self) -> Site:
        number = len(self._enter) + 1
        host = f"10.77.0.{number}"
        # `cat` keeps the namespace while the node restarts, and ends when its input is closed.
        holder = subprocess.Popen(["unshare", "--net", "cat"], stdin=subprocess.PIPE)
        self._cleanup.enter_context(holder)
        self._cleanup.callback(holder.kill)
        theirs, ours = f"/proc/{holder.pid}/ns/net", os.readlink("/proc/self/ns/net")
        wait_until("the namespace exists", lambda: os.readlink(theirs) != ours, LIMIT_S, 0.01)
        enter = self._enter[host] = ["nsenter", f"--net={theirs}"]
        _feed(
            ["ip", "-batch", "-"],
            f"link add node{number} type veth peer name eth0 netns {holder.pid}",
            f"link set node{number} master bridge0 up",
        )
        _feed([*enter, "ip", "-batch", "-"], *_up("eth0", host))
        return Site(host, 4000, 7000, enter)

    def cut(self, links: Sequence[Link], seconds: float) -> None:
        for source, target in links:
            _feed(
                [*self._enter[target.host], "nft", "-f", "-"],
                "add table ip cuts",
                "add chain ip cuts input { type filter hook input priority 0; }",
                f"add rule ip cuts input ip saddr {source.host} drop",
            )
        time.sleep(seconds)
        for host in {target.host for _, target in links}:
            _feed([*self._enter[host], "nft", "-f", "-"], "delete table ip cuts")


class Loopback:
    """Ports of 127.0.0.1. The nodes cut their own links, always in both directions."""

    def __init__(self, cleanup: ExitStack) -> None:
        for first in PORT_BLOCKS:
            ports = range(first + 1, first + PORT_BLOCKS.step)
            try:
                # The first port stays open, and so reserves the block against other runs.
                cleanup.enter_context(socket.create_server(("127.0.0.1", first)))
                for port in ports:
                    socket.create_server(("127.0.0.1", port)).close()
            except OSError:
                continue
            self._ports = iter(ports)
            return
        raise Stuck("no block of ports is free")

    def add_site(self) -> Site:
        return Site("127.0.0.1", next(self._ports), next(self._ports), [])

    def cut(self, links: Sequence[Link], seconds: float) -> None:
        # These cuts end by their time: no request heals the links of a node that is cut off.
        for source, target in {frozenset(link): link for link in links}.values():
            _request_cut(source, target, seconds)
        time.sleep(seconds)


def _request_cut(source: Api, target: Api, seconds: float) -> None:
    body = {"between": [source.name, target.name], "duration_ms": round(seconds * 1000)}
    state = f"{source.name} cuts its link to {target.name}"
    wait_until(state, lambda: source.ask("POST", "cluster/faults", body).is_ok, LIMIT_S)


def has_namespaces() -> bool:
    if not all(shutil.which(program) for program in ("ip", "nft", "nsenter", "unshare")):
        return False
    probe = "ip link add type bridge && ip link add type veth && nft add table ip cuts"
    result = subprocess.run(["unshare", "--net", "sh", "-c", probe], capture_output=True)
    return result.returncode == 0


def _up(device: str, host: str) -> list[str]:
    return ["link set lo up", f"addr add {host}/24 dev {device}", f"link set {device} up"]


def _feed(command: Sequence[str], *lines: str) -> None:
    subprocess.run(command, input="\n".join(lines) + "\n", text=True, check=True)
