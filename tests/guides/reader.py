"""Does what the steps of a page say, in a home folder of its own."""

import contextlib
import os
import shlex
import signal
import tempfile
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

from .page import ELLIPSIS, Command, PageError, Step, is_quoted_from, patched, shows
from .terminal import Terminal

REPOSITORY = Path(__file__).resolve().parents[2]
WAIT_MAX_S = 60
WAIT_INTERVAL_S = 0.2
VARIABLES_OF_CHECKS = (
    "ARSENAL_",
    "CARGO_INCREMENTAL",
    "CARGO_TARGET_DIR",
    "MALLOC_",
    "RUSTC_WRAPPER",
    "RUST_LOG",
    "XDG_",
)


class Reader:
    """A new user, who has a copy of the repository in `~/arsenal`, and starts in that folder."""

    def __init__(self, home: Path, variables: dict[str, str], command_max_s: float) -> None:
        self._command_max_s = command_max_s
        self._environment = environment_of_new_user(home) | variables
        # `cargo install` puts programs there.
        self._environment["PATH"] = f"{home / 'bin'}:{self._environment['PATH']}"
        self._servers: dict[str, Terminal] = {}
        # Each command gets a new shell. These files pass on the folder and the variables.
        self._folder_file = home / ".folder"
        self._variables_file = home / ".variables"
        self._folder_file.write_text(str(link_repository(home / "arsenal")))
        self._variables_file.touch()

    def follow(self, steps: Iterable[Step]) -> None:
        for step in steps:
            if "not run" in step.markers:
                print(f"NOT RUN: {step.place}: {step.markers['not run']}", flush=True)
                continue
            began = time.monotonic()
            try:
                self._take(step)
            except PageError as error:
                raise PageError(f"{step.place}: {error}") from None
            print(f"{time.monotonic() - began:6.1f} s  {step.place}", flush=True)

    def run(self, command: str, password: str | None = None) -> tuple[int, str]:
        """Returns the exit code and the output. Types the password when the command asks for it."""
        folder_file = shlex.quote(str(self._folder_file))
        variables_file = shlex.quote(str(self._variables_file))
        terminal = self._start(f"{command}\npwd >{folder_file}\nexport -p >{variables_file}")
        try:
            if password is not None:
                terminal.type_password(password, self._command_max_s)
            return terminal.wait_for_end(self._command_max_s), terminal.output()
        finally:
            terminal.press_ctrl_c()

    def stop(self, name: str) -> int:
        """Presses Ctrl-C in the terminal of a server, and returns its exit code."""
        if name not in self._servers:
            raise PageError(f"no block with the marker `serve: {name}` runs")
        terminal = self._servers.pop(name)
        code = terminal.press_ctrl_c()
        if code not in (0, -signal.SIGINT):
            raise PageError(f"`{name}` has ended with {code}:\n{terminal.output()}")
        return code

    def stop_all(self) -> None:
        with contextlib.ExitStack() as stops:
            for name in self._servers:
                stops.callback(self.stop, name)

    def _take(self, step: Step) -> None:
        match step.markers:
            case {"write": path}:
                self._file(path).parent.mkdir(parents=True, exist_ok=True)
                self._file(path).write_text(step.text)
            case {"append": path}:
                self._file(path).write_text(f"{self._file(path).read_text()}\n{step.text}")
            case {"patch": path}:
                self._file(path).write_text(patched(self._file(path).read_text(), step.text))
            case {"quote": path}:
                if not is_quoted_from(step.text, (REPOSITORY / path).read_text()):
                    raise PageError(f"{path} does not have this code")
            case {"serve": name}:
                self._serve(name, step.commands())
            case {"stop": name}:
                self.stop(name)
            case _:
                for command in step.commands():
                    self._check(command, step.markers)

    def _serve(self, name: str, commands: list[Command]) -> None:
        if len(commands) != 1 or commands[0].output is None:
            raise PageError("a server needs a block `console` with one command")
        if name in self._servers:
            self.stop(name)
        terminal = self._servers[name] = self._start(commands[0].text)
        shown = f"{ELLIPSIS}\n{commands[0].output}{ELLIPSIS}\n"
        if not terminal.wait_for(lambda printed: shows(shown, printed), self._command_max_s):
            raise PageError(f"the page shows\n{shown}but the server printed\n{terminal.output()}")

    def _check(self, command: Command, markers: dict[str, str]) -> None:
        deadline = time.monotonic() + (WAIT_MAX_S if "wait" in markers else 0)
        while True:
            code, printed = self.run(command.text, markers.get("password"))
            has_right_code = (code != 0) == ("fails" in markers)
            if has_right_code and (command.output is None or shows(command.output, printed)):
                return
            if time.monotonic() >= deadline:
                raise PageError(
                    f"the page shows\n$ {command.text}\n{command.output or ''}"
                    f"but the command exited with {code}, and printed\n{printed}"
                )
            time.sleep(WAIT_INTERVAL_S)

    def _start(self, script: str) -> Terminal:
        preparation = (
            f"source {shlex.quote(str(self._variables_file))}\n"
            "set -o allexport -o errexit -o pipefail\n"
            f"cd {shlex.quote(str(self._file('.')))}\n"
        )
        return Terminal(preparation + script, self._environment)

    def _file(self, path: str) -> Path:
        return Path(self._folder_file.read_text().strip(), path)


@contextlib.contextmanager
def new_reader(variables: dict[str, str], command_max_s: float) -> Iterator[Reader]:
    """Provides a reader with these further variables. Afterwards, ends the reader's servers."""
    with tempfile.TemporaryDirectory() as home:
        reader = Reader(Path(home), variables, command_max_s)
        try:
            yield reader
        finally:
            reader.stop_all()


def link_repository(folder: Path) -> Path:
    """Links each entry by itself, so that new files in the folder stay out of the repository."""
    folder.mkdir()
    for entry in REPOSITORY.iterdir():
        if entry.name != "target" and not entry.name.startswith("shop.db"):
            (folder / entry.name).symlink_to(entry)
    return folder


def environment_of_new_user(home: Path) -> dict[str, str]:
    kept = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(VARIABLES_OF_CHECKS)
    }
    return kept | {
        "HOME": str(home),
        "XDG_RUNTIME_DIR": str(home),
        # The compiler and the downloaded crates stay those of this machine.
        "CARGO_HOME": kept.get("CARGO_HOME", str(Path.home() / ".cargo")),
        "RUSTUP_HOME": kept.get("RUSTUP_HOME", str(Path.home() / ".rustup")),
        "CARGO_INSTALL_ROOT": str(home),
        # The pages do not show what cargo prints while it compiles.
        "CARGO_TERM_QUIET": "true",
        "PAGER": "cat",
        "no_proxy": ",".join(filter(None, ["127.0.0.1", kept.get("no_proxy")])),
    }
