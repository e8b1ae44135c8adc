#!/usr/bin/env python3
"""Stands in for cargo, and links the crate of a guide with libraries that are already compiled.

cargo would compile Arsenal again for each crate outside of the workspace, which takes minutes.
`GUIDES_BUILDS` is a folder with the JSON messages of one build for each size, and `GUIDES_CARGO` is
the real cargo, which gets all commands that compile nothing.
"""

import json
import os
import subprocess
import sys
import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NoReturn


@dataclass(frozen=True)
class Artifact:
    """A library or a program that cargo has built."""

    name: str
    version: str
    features: frozenset[str]
    file: Path
    is_program: bool


def main() -> NoReturn:
    arguments = sys.argv[1:]
    end = arguments.index("--") if "--" in arguments else len(arguments)
    of_cargo, of_program = arguments[:end], arguments[end + 1 :]
    match of_cargo:
        case ["run"]:
            execute(link(is_test=False), of_program)
        case ["test"]:
            execute(link(is_test=True), of_program)
        case ["run", "-p", package]:
            manifest = read_manifest(Path("examples", package))
            execute(find_program(manifest["package"].get("default-run", package)), of_program)
        case ["install", "--path", "server", *_]:
            installed = Path(os.environ["CARGO_INSTALL_ROOT"], "bin/arsenal")
            installed.parent.mkdir(exist_ok=True)
            installed.symlink_to(find_program("arsenal"))
            sys.exit()
        case ["run" | "test" | "build" | "install", *_]:
            sys.exit(f"{Path(__file__).resolve()} cannot stand in for `cargo {' '.join(of_cargo)}`")
        case _:
            execute(Path(os.environ["GUIDES_CARGO"]), arguments)


def execute(program: Path, arguments: list[str]) -> NoReturn:
    os.execv(program, [str(program), *arguments])


def link(is_test: bool) -> Path:
    """Compiles the crate in the current folder if it has changed, and returns its program."""
    manifest = read_manifest(Path())
    package = manifest["package"]
    program = Path("target", "test" if is_test else "debug", package["name"]).absolute()
    sources = [Path("Cargo.toml"), *Path("src").rglob("*.rs")]
    last_change = max(source.stat().st_mtime_ns for source in sources)
    if program.exists() and program.stat().st_mtime_ns > last_change:
        return program

    dependencies = manifest["dependencies"]
    if is_test:
        dependencies = dependencies | manifest.get("dev-dependencies", {})
    command = ["rustc", "src/main.rs", "--crate-name", package["name"], "-o", str(program)]
    command += ["--edition", package["edition"], "-g", "--deny", "warnings"]
    command += ["--test"] if is_test else []
    build = choose_build(dependencies)
    for library in find_libraries(build, dependencies):
        command += ["--extern", f"{library.name}={library.file}"]
    # cargo gives each library a folder of its own.
    for artifact in build:
        command += ["-L", f"dependency={artifact.file.parent}"]
    variables = {
        "CARGO_CRATE_NAME": package["name"],
        "CARGO_MANIFEST_DIR": os.getcwd(),
        "CARGO_PKG_NAME": package["name"],
        "CARGO_PKG_VERSION": package["version"],
    }
    program.parent.mkdir(parents=True, exist_ok=True)
    if subprocess.run(command, env=os.environ | variables).returncode != 0:
        sys.exit(1)
    return program


def choose_build(dependencies: dict[str, Any]) -> list[Artifact]:
    """Returns the smallest build that has all dependencies."""
    for size in ("service", "actors", "cluster"):
        build = read_build(size)
        if len(find_libraries(build, dependencies)) == len(dependencies):
            return build
    sys.exit(f"no build of the workspace has these dependencies: {dependencies}")


def find_libraries(build: list[Artifact], dependencies: dict[str, Any]) -> list[Artifact]:
    """Returns one library for each of the dependencies that the build has."""
    libraries = {
        name: artifact
        for artifact in build
        for name, dependency in dependencies.items()
        if satisfies(artifact, name, dependency)
    }
    return list(libraries.values())


def satisfies(artifact: Artifact, name: str, dependency: str | dict[str, Any]) -> bool:
    table = {"version": dependency} if isinstance(dependency, str) else dependency
    return (
        not artifact.is_program
        and artifact.name == name.replace("-", "_")
        and series_of(artifact.version) == series_of(table.get("version", artifact.version))
        and artifact.features >= set(table.get("features", []))
    )


def series_of(version: str) -> list[str]:
    """Returns the numbers that compatible versions share: `1` of 1.2.3, and `0.4` of 0.4.3."""
    numbers = version.split(".")
    return numbers[:2] if numbers[0] == "0" else numbers[:1]


def find_program(name: str) -> Path:
    programs = {found.name: found.file for found in read_build("cluster") if found.is_program}
    return programs[name]


def read_build(size: str) -> list[Artifact]:
    lines = Path(os.environ["GUIDES_BUILDS"], f"{size}.json").read_text().splitlines()
    return [
        Artifact(
            name=message["target"]["name"],
            version=message["package_id"].rpartition("#")[2].rpartition("@")[2],
            features=frozenset(message["features"]),
            file=Path(message["filenames"][0]),
            is_program=message["executable"] is not None,
        )
        for message in map(json.loads, lines)
        if message["reason"] == "compiler-artifact" and not message["profile"]["test"]
    ]


def read_manifest(folder: Path) -> dict[str, Any]:
    return tomllib.loads((folder / "Cargo.toml").read_text())


if __name__ == "__main__":
    main()
