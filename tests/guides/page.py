"""Reads the steps of a page: its blocks of code, and the markers above them."""

import re
from dataclasses import dataclass
from pathlib import Path

MARKER_OR_BLOCK = re.compile(
    r"^<!-- test: (?P<marker>[^\n]*) -->$|^```(?P<language>\w*)[^\n]*\n(?P<text>.*?)^```$",
    re.S | re.M,
)
VERBS = (
    "write",
    "append",
    "patch",
    "quote",
    "serve",
    "stop",
    "wait",
    "fails",
    "password",
    "not run",
)
ELLIPSIS = "…"


class PageError(Exception):
    """A page cannot be followed, or the product does not do what the page shows."""


@dataclass(frozen=True)
class Command:
    """A command of the shell. `output` is `None` if the page does not show any."""

    text: str
    output: str | None


@dataclass(frozen=True)
class Step:
    """A block with its markers, by their verbs. The marker `stop` is a step without a block."""

    place: str
    markers: dict[str, str]
    language: str = ""
    text: str = ""

    def commands(self) -> list[Command]:
        if self.language == "sh":
            return [Command(self.text.strip(), None)]
        if self.language != "console" or not self.text.startswith("$ "):
            raise PageError("the block has no commands, and no marker says what to do with it")
        commands = []
        for part in re.split(r"^\$ ", self.text, flags=re.M)[1:]:
            text, output = re.split(r"(?<!\\)\n", part, maxsplit=1)
            commands.append(Command(text, output))
        return commands


def read_steps(page: Path) -> list[Step]:
    text = page.read_text()
    steps = []
    markers: dict[str, str] = {}
    for found in MARKER_OR_BLOCK.finditer(text):
        line = text.count("\n", 0, found.start()) + 1
        place = f"{page.name}:{line}"
        if found["marker"] is None:
            steps.append(Step(place, markers, found["language"], found["text"]))
            markers = {}
            continue
        verb, _, argument = found["marker"].partition(": ")
        if verb not in VERBS:
            raise PageError(f"{place}: `{verb}` is no marker; there are {', '.join(VERBS)}")
        if verb == "stop":
            steps.append(Step(place, {verb: argument}))
        elif verb == "not run" and not argument:
            raise PageError(f"{place}: the marker `not run` needs a reason")
        elif not text.startswith(("\n```", "\n<!-- test: "), found.end()):
            raise PageError(f"{place}: the marker `{verb}` must stand directly above its block")
        else:
            markers[verb] = argument
    return steps


def shows(shown: str, printed: str) -> bool:
    """Returns whether `shown` is the output `printed`, apart from spaces and empty lines.

    An ellipsis stands for any text within a line. Alone in a line, it stands for any lines.
    """
    pattern = ""
    for line in lines_of(shown):
        if line == ELLIPSIS:
            pattern += r"(?:.*\n)*"
        else:
            pattern += ".*".join(map(re.escape, line.split(ELLIPSIS))) + r"\n"
    return re.fullmatch(pattern, "".join(f"{line}\n" for line in lines_of(printed))) is not None


def lines_of(text: str) -> list[str]:
    return [" ".join(line.split()) for line in text.splitlines() if line.strip()]


def is_quoted_from(quotation: str, source: str) -> bool:
    return " ".join(quotation.split()) in " ".join(source.split())


def patched(source: str, diff: str) -> str:
    """Applies a block of the language `diff`. A line `@@` separates its parts."""
    for part in re.split(r"^@@.*\n", diff, flags=re.M):
        lines = part.splitlines()
        before = "".join(f"{line[1:]}\n" for line in lines if not line.startswith("+"))
        after = "".join(f"{line[1:]}\n" for line in lines if not line.startswith("-"))
        if source.count(before) != 1:
            raise PageError(f"the file has these lines {source.count(before)} times:\n{before}")
        source = source.replace(before, after)
    return source
