"""Runs a command in a terminal of its own, so that it prints what a reader sees."""

import contextlib
import os
import pty
import re
import signal
import subprocess
import termios
import threading
import time
import tty
from collections.abc import Callable

from .page import PageError

ROWS_AND_COLUMNS = (200, 160)
STOP_MAX_S = 30
ECHO_INTERVAL_S = 0.05
ESCAPE_SEQUENCE = re.compile(r"\x1b(\[[0-9;?]*[A-Za-z]|\(B)")


class Terminal:
    """A running script of bash, and its output."""

    def __init__(self, script: str, environment: dict[str, str]) -> None:
        # A test that runs in the background of a shell ignores Ctrl-C. Its scripts would inherit
        # that, but they inherit no handler.
        signal.signal(signal.SIGINT, signal.default_int_handler)
        self._device, device_of_script = pty.openpty()
        termios.tcsetwinsize(self._device, ROWS_AND_COLUMNS)
        self._process = subprocess.Popen(
            ["bash", "-c", script],
            env=environment,
            stdin=device_of_script,
            stdout=device_of_script,
            stderr=device_of_script,
            start_new_session=True,
        )
        os.close(device_of_script)
        self._received = b""
        self._has_ended = False
        self._changed = threading.Condition()
        threading.Thread(target=self._receive, daemon=True).start()

    def output(self) -> str:
        """Returns the lines that a screen would show: a progress bar overwrites its line."""
        text = ESCAPE_SEQUENCE.sub("", self._received.decode(errors="replace"))
        return "\n".join(line.rstrip("\r").rpartition("\r")[2] for line in text.split("\n"))

    def wait_for(self, is_wanted: Callable[[str], bool], limit_s: float) -> bool:
        """Waits until the output is as wanted. Returns false at its end, or at the limit."""
        with self._changed:
            self._changed.wait_for(lambda: self._has_ended or is_wanted(self.output()), limit_s)
            return is_wanted(self.output())

    def type_password(self, text: str, limit_s: float) -> None:
        """Waits until the command has turned off the echo, because that discards earlier input."""
        deadline = time.monotonic() + limit_s
        with self._changed:
            while not self._has_ended and time.monotonic() < deadline:
                if not termios.tcgetattr(self._device)[tty.LFLAG] & termios.ECHO:
                    os.write(self._device, f"{text}\n".encode())
                    return
                self._changed.wait(ECHO_INTERVAL_S)
        raise PageError(f"the command has not asked for a password:\n{self.output()}")

    def wait_for_end(self, limit_s: float) -> int:
        """Returns the exit code. At the limit, kills the processes of the script, and fails."""
        with self._changed:
            has_ended = self._changed.wait_for(lambda: self._has_ended, limit_s)
        if not has_ended:
            self._signal(signal.SIGKILL)
            self._process.wait()
            raise PageError(f"the command has not ended within {limit_s} s:\n{self.output()}")
        return self._process.wait()

    def press_ctrl_c(self) -> int:
        """Interrupts the script if it still runs, and returns its exit code."""
        if self._process.returncode is None:
            self._signal(signal.SIGINT)
        return self.wait_for_end(STOP_MAX_S)

    def _signal(self, number: signal.Signals) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._process.pid, number)

    def _receive(self) -> None:
        # When the last process has closed a terminal, Linux reports an error instead of its end.
        with contextlib.suppress(OSError):
            while received := os.read(self._device, 65536):
                with self._changed:
                    self._received += received
                    self._changed.notify_all()
        with self._changed:
            os.close(self._device)
            self._has_ended = True
            self._changed.notify_all()
