#!/usr/bin/env python3
"""Resolves new crates that depend on Arsenal without its lock file, as users do."""

import json
import os
import re
import subprocess
import tempfile
import tomllib
import unittest
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parent.parent
TARGET = (REPOSITORY / os.environ.get("CARGO_TARGET_DIR", "target")) / "resolution"
SIZES = {"service": [], "actors": ["actors"], "cluster": ["cluster"]}
OF_THE_CLUSTER = re.compile(r"ractor|openraft|chitchat|protoc|arsenal-(cluster|runtime|server)")
# A node needs exactly these: docs/dependencies.md says so.
PINNED_FOR_A_NODE = re.compile(r"chitchat|openraft|ractor")


def read_toml(path):
    return tomllib.loads(path.read_text())


def requirements(table):
    return {
        name: value if isinstance(value, str) else value.get("version")
        for name, value in table.items()
    }


def versions_in(lock_file):
    return {(package["name"], package["version"]) for package in read_toml(lock_file)["package"]}


def numbers(version):
    parts = [int(part) for part in re.findall(r"\d+", version.partition("+")[0])]
    return (parts + [0, 0])[:3]


OUR_BOUNDS = {
    name: requirement
    for name, requirement in requirements(
        read_toml(REPOSITORY / "Cargo.toml")["workspace"]["dependencies"]
    ).items()
    if not name.startswith("arsenal")
}


def oldest_versions():
    """Returns the exact versions with which tests/programs is built."""
    manifest = read_toml(REPOSITORY / "tests/programs/Cargo.toml")
    all_of_them = requirements(
        manifest["dependencies"] | manifest["target"]["cfg(any())"]["dependencies"]
    )
    return {
        name: version for name, version in all_of_them.items() if (version or "").startswith("=")
    }


class Program:
    """A new crate outside of the repository. `size` is `None` for one without Arsenal."""

    def __init__(self, test, size, dependencies=None, rust_version=None, features=()):
        self.folder = Path(test.enterContext(tempfile.TemporaryDirectory()))
        lines = ["[package]", 'name = "program"', 'edition = "2024"']
        lines += [f'rust-version = "{rust_version}"'] if rust_version else []
        lines += ["[dependencies]"]
        if size:
            # As `cargo add` writes it.
            path = json.dumps(str(REPOSITORY / "arsenal"))
            features = json.dumps([*SIZES[size], *features])
            lines.append(f'arsenal = {{ version = "0.2.0", path = {path}, features = {features} }}')
        for name, version in (dependencies or {}).items():
            lines += [f'{name} = {{ version = "{version}", default-features = false }}']
        (self.folder / "Cargo.toml").write_text("\n".join(lines) + "\n")
        (self.folder / "src").mkdir()
        (self.folder / "src/main.rs").write_text(
            "fn main() -> std::process::ExitCode { arsenal::run() }\n"
        )
        self.cargo("generate-lockfile")
        self.locked = versions_in(self.folder / "Cargo.lock")

    def cargo(self, *arguments):
        environment = os.environ | {
            "CARGO_TARGET_DIR": str(TARGET),
            "CARGO_PROFILE_DEV_DEBUG": "false",
        }
        ran = subprocess.run(
            ["cargo", *arguments], cwd=self.folder, env=environment, capture_output=True, text=True
        )
        assert ran.returncode == 0, f"cargo {' '.join(arguments)}:\n{ran.stderr}"
        return ran.stdout

    def compiled(self):
        """Returns the packages that a build on this machine compiles, each with its version."""
        tree = self.cargo("tree", "--edges", "normal,build", "--prefix", "none")
        return {tuple(found) for found in re.findall(r"^(\S+) v(\S+)", tree, re.M)} - {
            ("program", "0.0.0")
        }

    def packages(self):
        metadata = json.loads(
            self.cargo("metadata", "--format-version=1", "--filter-platform=host-tuple")
        )
        compiled = self.compiled()
        return [
            package
            for package in metadata["packages"]
            if (package["name"], package["version"]) in compiled
        ]


class Resolves(unittest.TestCase):
    def test_a_program_with_actors_locks_nothing_of_the_cluster(self):
        names = {name for name, _ in Program(self, "actors").locked}
        self.assertIn("arsenal-dashboard", names)
        self.assertEqual([name for name in names if OF_THE_CLUSTER.match(name)], [])

    def test_a_program_with_actors_compiles_no_c(self):
        names = {name for name, _ in Program(self, "actors").compiled()}
        self.assertIn("backtrace", names)
        self.assertNotIn("cc", names)

    def test_a_program_with_actors_keeps_its_ractor(self):
        locked = Program(self, "actors", {"ractor": "=0.16.2"}, features=["async-trait"]).locked
        self.assertEqual([version for name, version in locked if name == "ractor"], ["0.16.2"])

    def test_a_program_with_actors_keeps_the_inventory_that_a_release_demanded(self):
        self.assertIn(
            ("inventory", "0.3.25"), Program(self, "actors", {"inventory": "=0.3.25"}).locked
        )

    def test_no_bound_refuses_the_newest_release_of_a_crate(self):
        names = [name for name in OUR_BOUNDS if not PINNED_FOR_A_NODE.match(name)]
        # The ranges of Arsenal, but with the releases that a program gets without it.
        ranges = {name: re.match(r"\W*(0\.\d+|\d+)", OUR_BOUNDS[name])[1] for name in names}
        alone = Program(self, None, ranges)
        newest = {
            name: f"={version.partition('+')[0]}"
            for name, version in alone.locked
            if name in ranges and f"{version}.".startswith(f"{ranges[name]}.")
        }
        self.assertEqual(set(newest), set(names))
        Program(self, "cluster", newest)

    def test_the_lower_bounds_are_the_versions_that_are_tested(self):
        oldest = oldest_versions()
        self.assertLessEqual({"axum", "hyper", "serde", "tokio", "tracing"}, set(oldest))
        for name, version in oldest.items():
            self.assertEqual(numbers(version), numbers(OUR_BOUNDS[name]), name)
        Program(self, "actors", oldest)

    def test_each_pre_release_that_a_dependency_asks_for_is_pinned(self):
        """A caret on a pre-release also allows the final release, whose interface may differ."""
        packages = Program(self, "cluster").packages()
        compiled = {package["name"] for package in packages}
        asked = [
            each
            for package in packages
            for each in package["dependencies"]
            if each["name"] in compiled
        ]
        of_pre_releases = [each for each in asked if "-" in each["req"] and each["kind"] != "dev"]
        pinned = {each["name"] for each in of_pre_releases if each["req"].startswith("=")}
        self.assertEqual({each["name"] for each in of_pre_releases}, pinned)

    def test_the_largest_size_resolves_for_the_oldest_compiler(self):
        oldest = read_toml(REPOSITORY / "Cargo.toml")["workspace"]["package"]["rust-version"]
        packages = Program(self, "cluster", rust_version=oldest).packages()
        too_new = [
            each["name"]
            for each in packages
            if numbers(each["rust_version"] or "0") > numbers(oldest)
        ]
        self.assertEqual(too_new, [])


class Compiles(unittest.TestCase):
    def test_each_size_compiles_with_the_versions_that_it_gets(self):
        tested = versions_in(REPOSITORY / "Cargo.lock")
        for size in SIZES:
            with self.subTest(size):
                program = Program(self, size)
                other = sorted(f"{name} {version}" for name, version in program.compiled() - tested)
                print(f"{size}: {', '.join(other) or 'the versions of Cargo.lock'}", flush=True)
                if other:
                    program.cargo("check")


if __name__ == "__main__":
    unittest.main()
