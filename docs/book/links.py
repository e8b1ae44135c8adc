"""A preprocessor of mdBook: makes the links that work in the repository work in the book, too.

mdBook replaces `.md` by `.html` in each relative link, and changes nothing else. That breaks a link
that leaves `docs/`, and a link to `docs/README.md`, which becomes `index.html`.
"""

import json
import posixpath
import re
import sys
from typing import Any

# Code is matched first, so that text within it is not taken for a link.
CODE_OR_LINK = re.compile(
    r"^```.*?^```|`[^`\n]*`|\]\((?P<path>[^\s():#]+)(?P<anchor>#[^\s()]*)?\)", re.S | re.M
)


def main() -> None:
    # mdBook first asks whether a renderer is supported. The exit code 0 says that it is.
    if sys.argv[1:2] == ["supports"]:
        return
    context, book = json.load(sys.stdin)
    repository = context["config"]["preprocessor"]["repository-links"]["repository"]
    rewrite_chapters(book["items"], repository)
    json.dump(book, sys.stdout)


def rewrite_chapters(items: list[Any], repository: str) -> None:
    for item in items:
        if isinstance(item, dict) and "Chapter" in item:
            chapter = item["Chapter"]
            folder = posixpath.dirname(chapter["path"])
            chapter["content"] = with_links_of_book(chapter["content"], folder, repository)
            rewrite_chapters(chapter["sub_items"], repository)


def with_links_of_book(text: str, folder: str, repository: str) -> str:
    def rewrite(found: re.Match[str]) -> str:
        if found["path"] is None:
            return found[0]
        return f"]({path_in_book(found['path'], folder, repository)}{found['anchor'] or ''})"

    return CODE_OR_LINK.sub(rewrite, text)


def path_in_book(path: str, folder: str, repository: str) -> str:
    """Returns the target in the book of a link on a page in `folder`, which is below `docs/`."""
    in_repository = posixpath.normpath(posixpath.join("docs", folder, path))
    if in_repository == "docs/README.md":
        return posixpath.relpath("index.md", folder or ".")
    if in_repository.startswith("docs/"):
        return path
    if "://" in repository:
        return f"{repository}/{in_repository}"
    to_first_page = posixpath.relpath(".", folder or ".")
    # mdBook does not recognise the encoded dot, so the link still leads to the Markdown file.
    encoded = in_repository.replace(".md", "%2Emd")
    return posixpath.normpath(posixpath.join(to_first_page, repository, encoded))


if __name__ == "__main__":
    main()
