"""The disk of a node, which disk.c makes slow or failing while the node runs."""

import mmap
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from enum import IntEnum
from pathlib import Path


class Defect(IntEnum):
    """The defects, by their position in the state that is shared with disk.c."""

    SLOW = 0
    FULL = 1
    FAILING_SYNCS = 2


_FAILED_CALLS = 3
_STATE_BYTES = 16


def build_library(folder: Path) -> Path:
    library, source = folder / "disk.so", Path(__file__).with_name("disk.c")
    subprocess.run(["cc", "-O", "-Wall", "-shared", "-fPIC", "-o", library, source], check=True)
    return library


class Disk:
    def __init__(self, folder: Path, library: Path) -> None:
        self.folder = folder
        state = folder.with_suffix(".disk")
        state.write_bytes(bytes(_STATE_BYTES))
        with state.open("r+b") as file:
            self._state = memoryview(mmap.mmap(file.fileno(), 0)).cast("I")
        self.environment = {
            "LD_PRELOAD": str(library),
            "FAULTY_DISK": str(folder),
            # Only the voter's store, so that no other failing file can give the alarm for it.
            "FAULTY_DISK_DAMAGED": str(folder / "directory"),
            "FAULTY_DISK_STATE": str(state),
        }

    @property
    def failed_calls(self) -> int:
        """Number of writes and syncs that have failed so far."""
        return self._state[_FAILED_CALLS]

    @contextmanager
    def having(self, defect: Defect) -> Iterator[None]:
        before, self._state[defect] = self._state[defect], 1
        try:
            yield
        finally:
            self._state[defect] = before
