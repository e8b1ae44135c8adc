#!/usr/bin/env python3
"""Records the working tree as a release: writes Rust that uses all of its public API."""

import argparse
import json
import subprocess
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from crates import Item, PublicApi
from data import check_data, is_exhaustive
from functions import Call, Check, check_constant, function, has_type
from rustdoc import PROFILE, ROOT, document, read
from syntax import Generics, Syntax, UnnameableError, angled
from traits import check_impls, check_trait

PACKAGE = Path(__file__).resolve().parent.parent
OUTPUT = PACKAGE / "src" / "paths"
EXHAUSTIVE = PACKAGE / "exhaustive.txt"
NOTICE = "Written by `generator/generate.py`."


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", help="the name of the release")
    parser.add_argument("--json", type=Path, help="a folder with rustdoc's output, to use again")
    arguments = parser.parse_args()
    api = read(arguments.json) if arguments.json else document([])
    file = OUTPUT / f"of_{arguments.commit}.rs"
    file.touch()
    files = sorted(OUTPUT.glob("of_*.rs"))
    modules = "".join(f"mod {each.stem};\n" for each in files)
    (OUTPUT / "mod.rs").write_text(f"//! The releases. {NOTICE}\n\n{modules}")
    earlier = {line for each in files if each != file for line in each.read_text().splitlines()}
    checks = [check for check in all_checks(api) if check.code not in earlier]
    header = [
        f"//! The public API that came with {arguments.commit}. {NOTICE}",
        "",
        "use crate::*;",
        "",
    ]
    write_what_compiles(file, [Check(line) for line in header] + checks)
    EXHAUSTIVE.write_text("".join(f"{path}\n" for path in sorted(exhaustive_types(api))))


def exhaustive_types(api: PublicApi) -> Iterator[str]:
    """Returns one path of each struct and enum that cannot grow."""
    for item, paths in api.paths.items():
        if api.kind(item) in ("struct", "enum") and is_exhaustive(api, item):
            yield paths[0]


def all_checks(api: PublicApi) -> list[Check]:
    checks = list(check_paths(api))
    for item in sorted(api.paths, key=lambda item: (api.paths[item][0], api.kind(item))):
        for check in check_item(api, item):
            # A block gives each check a scope of its own.
            checks.append(Check(f"const _: () = {{ {check.code} }};", check.is_guess))
    return list(dict.fromkeys(checks))


def check_paths(api: PublicApi) -> Iterator[Check]:
    namespaces: dict[str, set[str]] = defaultdict(set)
    for export in api.exports:
        namespaces[export.path].add(export.namespace)
    for path, spaces in namespaces.items():
        for space in sorted(spaces):
            yield Check(f"use {path} as _;" if len(spaces) == 1 else f"only!({space} {path});")


def check_item(api: PublicApi, item: Item) -> Iterator[Check]:
    kind, inner = api.kind(item), api.inner(item)
    syntax = Syntax(api, item.crate)
    if kind in ("struct", "enum"):
        yield from check_data(api, item)
        yield from check_impls(api, item.crate, inner["impls"])
    elif kind == "trait":
        yield from check_trait(api, item)
    for path in api.paths[item]:
        if kind == "function":
            yield from Call(syntax, path, inner, Generics()).checks()
        elif kind in ("constant", "static"):
            yield check_constant(syntax, path, inner["type"], Generics())
        elif kind == "type_alias":
            yield from check_alias(syntax, path, item)


def check_alias(syntax: Syntax, path: str, item: Item) -> Iterator[Check]:
    inner = syntax.api.inner(item)
    try:
        generics, target = syntax.generics(inner["generics"]), syntax.type(inner["type"])
    except UnnameableError:
        return
    value = f"value: &{path}{angled(generics.arguments)}"
    yield Check(function(generics, [value], has_type("value", target)))


def write_what_compiles(file: Path, checks: list[Check]) -> None:
    """Writes the checks, without the guesses that the release itself does not fulfil."""
    while True:
        file.write_text("".join(f"{check.code}\n" for check in checks))
        errors = compiler_errors(file)
        if not errors:
            return
        mistakes = [message for index, message in errors.items() if not checks[index].is_guess]
        if mistakes:
            raise SystemExit("\n".join(mistakes))
        for index in errors:
            print(f"not promised: {checks[index].code}")
        checks = [check for index, check in enumerate(checks) if index not in errors]


def compiler_errors(file: Path) -> dict[int, str]:
    """Returns the errors in a file of the package, each by the index of its line."""
    command = [
        "cargo",
        "check",
        "--workspace",
        "--lib",
        *PROFILE,
        "--message-format=json-diagnostic-short",
    ]
    ran = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, check=False)
    errors = {}
    for line in ran.stdout.splitlines():
        message = json.loads(line).get("message") or {}
        for span in message["spans"] if message.get("level") == "error" else []:
            if span["is_primary"] and ROOT / span["file_name"] == file:
                errors[span["line_start"] - 1] = message["rendered"].strip()
    if ran.returncode != 0 and not errors:
        raise SystemExit("the workspace does not compile: see `cargo check --workspace`")
    return errors


if __name__ == "__main__":
    main()
