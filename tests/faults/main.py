"""Runs real nodes under faults, and checks what they acknowledged. See README.md."""

import os
import signal
import sys
from argparse import ArgumentDefaultsHelpFormatter, ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Callable
from pathlib import Path

import plans
from scenarios import storm
from scenarios.clients import CLASSES
from scenarios.crowd import crowd
from scenarios.faults import FAULTS
from scenarios.moves import moves
from scenarios.pause import pause
from scenarios.trial import Trial
from scenarios.upgrade import upgrade
from single import run_single

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def main() -> int:
    options = parser().parse_args()
    for number in STOP_SIGNALS:
        signal.signal(number, interrupt)
    try:
        return 0 if options.run(options) else 1
    except KeyboardInterrupt:
        print("interrupted; the logs are kept")
        return 130


def interrupt(*_: object) -> None:
    # A second signal must not interrupt the cleanup.
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def parser() -> ArgumentParser:
    top = ArgumentParser(prog="tests/faults/run", description=__doc__)
    commands = top.add_subparsers(dest="command", required=True)

    def command(name: str, text: str, profile: str | None) -> ArgumentParser:
        sub = commands.add_parser(
            name, help=text, description=text, formatter_class=ArgumentDefaultsHelpFormatter
        )
        program = profile and str(plans.TARGET / profile / "arsenal")
        sub.add_argument("--program", type=existing, default=program, help="the program to test")
        sub.add_argument("--patience", type=float, default=120, help="seconds to wait for a state")
        sub.add_argument("--loopback", action="store_true", help="use no network namespaces")
        return sub

    def scenario(name: str, text: str, run: Callable[[Trial, Namespace], None]) -> ArgumentParser:
        sub = command(name, text, "release")
        sub.add_argument("--seed", type=int, default=1, help="fixes the faults, not the timing")
        sub.add_argument("--nodes", type=int, choices=(3, 5, 7), default=3, help="voters")
        sub.add_argument("--slow", action="store_true", help="make each sync take 5 to 80 ms")
        sub.add_argument("--keep", action="store_true", help="keep the logs of a run that passes")
        sub.add_argument("--report", type=Path, help="file for the figures, as JSON")
        sub.set_defaults(run=lambda options: run_single(options, lambda trial: run(trial, options)))
        return sub

    sub = scenario(
        "random", "seeded faults", lambda t, o: storm.random_faults(t, o.seconds, o.faults)
    )
    sub.add_argument("--seconds", type=float, default=180, help="time in which faults begin")
    sub.add_argument(
        "--faults", nargs="+", choices=FAULTS, default=list(FAULTS), metavar="FAULT", help="faults"
    )

    sub = scenario("sequence", "given faults, once each", lambda t, o: storm.sequence(t, o.faults))
    sub.add_argument("faults", nargs="+", choices=FAULTS, metavar="FAULT", help=", ".join(FAULTS))

    sub = scenario("bounce", "kill -9 in bursts of writes", lambda t, o: storm.bounce(t, o.rounds))
    sub.add_argument("--rounds", type=int, default=16, help="number of kills")
    sub.set_defaults(slow=True)

    sub = scenario("moves", "drains and SIGTERM", lambda t, o: moves(t, o.moves, o.classes))
    sub.add_argument("--moves", type=int, default=200, help="moves of each class")
    sub.add_argument("--classes", nargs="+", choices=CLASSES, default=CLASSES, help="classes")

    sub = scenario("crowd", "thousands of children", lambda t, o: crowd(t, o.children, o.rounds))
    sub.add_argument("--children", type=int, default=10_000, help="a tenth of them are strict")
    sub.add_argument("--rounds", type=int, default=10, help="number of SIGTERMs")

    sub = scenario("upgrade", "a rolling upgrade", lambda t, o: upgrade(t, o.old, o.data))
    sub.add_argument("--old", type=existing, required=True, help="the program of an older release")
    sub.add_argument("--data", type=existing, help="archive with its data directories a, b and c")

    scenario("pause", "the pause of decisions after kill -9", lambda t, _: pause(t))

    sub = command("short", "the run of CI", "debug")
    sub.add_argument("--jobs", type=positive, default=2, help="runs side by side")
    sub.set_defaults(run=plans.short)

    sub = command("long", "everything; builds the release program unless one is given", None)
    sub.add_argument("--jobs", type=positive, default=os.cpu_count(), help="runs side by side")
    sub.add_argument("--seeds", type=int, default=4, help="runs of each kind with real nodes")
    sub.add_argument("--released", type=existing, help="folder with arsenal.xz and data.tar.gz")
    sub.add_argument("--no-simulator", action="store_true", help="run only the real nodes")
    sub.set_defaults(run=plans.long)
    return top


def existing(text: str) -> Path:
    if not Path(text).exists():
        raise ArgumentTypeError(f"{text} does not exist")
    return Path(text).resolve()


def positive(text: str) -> int:
    if int(text) < 1:
        raise ArgumentTypeError("must be at least 1")
    return int(text)


if __name__ == "__main__":
    sys.exit(main())
