#!/usr/bin/env python3
"""Runs rustdoc, and fails if a new public struct or enum could never grow.

Its arguments go to `cargo doc`. The exit code is 3 if only rustdoc has run, because its JSON has an
unknown format.
"""

import sys

from data import is_exhaustive
from generate import EXHAUSTIVE
from rustdoc import ROOT, OtherFormatError, document

OTHER_FORMAT = 3


def main() -> None:
    try:
        api = document(sys.argv[1:])
    except OtherFormatError as error:
        print(error)
        sys.exit(OTHER_FORMAT)
    allowed = set(EXHAUSTIVE.read_text().split())
    new_types = sorted(
        paths[0]
        for item, paths in api.paths.items()
        if api.kind(item) in ("struct", "enum")
        and is_exhaustive(api, item)
        and allowed.isdisjoint(paths)
    )
    if new_types:
        sys.exit(
            "These new types could never get a field or a variant. Mark each with "
            f"`#[non_exhaustive]`, or add it to {EXHAUSTIVE.relative_to(ROOT)} if it is complete:\n"
            + "\n".join(new_types)
        )


if __name__ == "__main__":
    main()
