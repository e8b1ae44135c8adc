#!/usr/bin/env python3
"""Follows each guide of the manual as it is written. See docs/contributing/testing.md.

If `GUIDES_BUILDS` is set, guides/linking_cargo.py builds the programs of the guides. Otherwise the
real cargo does, in the target folder `guides`.
"""

import contextlib
import io
import os
import re
import shutil
import tempfile
import unittest
from pathlib import Path

from guides.page import PageError, patched, read_steps, shows
from guides.reader import REPOSITORY, Reader, new_reader

DOCS = REPOSITORY / "docs"
TARGET = REPOSITORY / os.environ.get("CARGO_TARGET_DIR", "target") / "guides"
LINK_MAX_S = 120
BUILD_MAX_S = 1800


def pages_by_guide() -> dict[str, list[str]]:
    """Returns the pages of each guide in the order of the book, by the first of them."""
    guides: dict[str, list[str]] = {}
    summary = (DOCS / "SUMMARY.md").read_text()
    for indentation, page in re.findall(r"^( *)- .*\(guide/(.*)\)$", summary, re.M):
        if not indentation:
            pages = guides[page] = []
        pages.append(page)
    return guides


def new_reader_with_cargo() -> contextlib.AbstractContextManager[Reader]:
    if "GUIDES_BUILDS" not in os.environ:
        return new_reader({"CARGO_TARGET_DIR": str(TARGET)}, BUILD_MAX_S)
    variables = {
        "GUIDES_CARGO": str(shutil.which("cargo")),
        "PATH": f"{REPOSITORY / 'tests/guides/bin'}:{os.environ['PATH']}",
    }
    return new_reader(variables, LINK_MAX_S)


class Guides(unittest.TestCase):
    def test_each_page_belongs_to_a_guide_that_is_followed_here(self) -> None:
        guides = pages_by_guide()
        self.assertEqual(list(guides), ["api.md", "ractor.md", "start.md"])
        followed = [page for pages in guides.values() for page in pages]
        self.assertCountEqual(followed, [page.name for page in (DOCS / "guide").iterdir()])

    def test_build_an_api(self) -> None:
        self.follow("api.md")

    def test_observe_a_ractor_program(self) -> None:
        self.follow("ractor.md")

    def test_build_on_a_cluster(self) -> None:
        self.follow("start.md")

    def follow(self, first_page: str) -> None:
        with new_reader_with_cargo() as reader:
            for page in pages_by_guide()[first_page]:
                reader.follow(read_steps(DOCS / "guide" / page))


class Checks(unittest.TestCase):
    """Shows that a wrong page fails."""

    def test_an_ellipsis_stands_for_text_or_for_lines(self) -> None:
        self.assertTrue(shows("pid  a.…\n…\nname stock\n", "pid a.17\nx\ny\n\nname   stock"))
        self.assertTrue(shows("…\nname stock\n", "name stock\n"))
        self.assertFalse(shows("pid a.…\n", "pid a.17\nname stock\n"))
        self.assertFalse(shows("…\nlamps 4\n", "lamps 45\n"))
        self.assertFalse(shows("", "a warning\n"))

    def test_a_diff_must_fit_exactly_one_place(self) -> None:
        self.assertEqual(patched("a\nb\nc\n", "+0\n a\n@@\n-c\n+d\n"), "0\na\nb\nd\n")
        self.assertRaises(PageError, patched, "a\n", "-b\n")
        self.assertRaises(PageError, patched, "a\na\n", "-a\n")

    def test_the_folder_and_the_variables_outlast_a_block(self) -> None:
        self.follow("```sh\ncd docs\nA=1\n```\n```console\n$ echo $A ${PWD##*/}\n1 docs\n```\n")

    def test_a_wrong_page_fails_with_its_line(self) -> None:
        wrong_pages = [
            "```console\n$ echo 1\n2\n```\n",
            "```sh\nfalse\ntrue\n```\n",
            "<!-- test: fails -->\n```sh\ntrue\n```\n",
            "<!-- test: serve: a -->\n```console\n$ echo starting\nready\n```\n",
            "<!-- test: quote: Cargo.toml -->\n```toml\n[no-such-table]\n```\n",
            "<!-- test: not run -->\n```sh\nfalse\n```\n",
            "<!-- test: wait -->\nText.\n```sh\ntrue\n```\n",
            "<!-- test: skip -->\n```sh\ntrue\n```\n",
            "```rust\nfn main() {}\n```\n",
        ]
        for text in wrong_pages:
            with self.subTest(text), self.assertRaisesRegex(PageError, r"^page\.md:\d: "):
                self.follow(text)

    def follow(self, text: str) -> None:
        page = Path(self.enterContext(tempfile.TemporaryDirectory()), "page.md")
        page.write_text(text)
        with new_reader({}, LINK_MAX_S) as reader, contextlib.redirect_stdout(io.StringIO()):
            reader.follow(read_steps(page))


if __name__ == "__main__":
    unittest.main()
