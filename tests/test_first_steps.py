#!/usr/bin/env python3
"""Follows the README with the real cargo and the newest dependencies, and without a C compiler.

Then changes the operation, and runs it again. Prints the times; they decide nothing.
"""

import dataclasses
import json
import shutil

from guides.page import read_steps
from guides.reader import REPOSITORY, new_reader

BUILD_MAX_S = 900


def main() -> None:
    steps = read_steps(REPOSITORY / "README.md")
    without_c_compiler = {"CC": str(shutil.which("false"))}
    with new_reader(without_c_compiler, BUILD_MAX_S) as reader:
        reader.follow(steps)
        _, index = reader.run("curl --silent 127.0.0.1:4000/docs/index.json")
        names = [operation["name"] for operation in json.loads(index)["operations"]]
        assert names == ["greeting.show"], index
        _, page = reader.run("curl --silent --location 127.0.0.1:4000/docs")
        assert "<html" in page, page

        print("after a change:")
        reader.follow(
            dataclasses.replace(step, text=step.text.replace("Hello", "Welcome"))
            for step in steps
            if "Hello" in step.text or "serve" in step.markers
        )
        assert reader.stop("greeter") == 0

        code, refusal = reader.run("cargo run -- --http-cert c.pem --http-key k.pem")
        assert code == 2 and "feature `tls`" in refusal, refusal


if __name__ == "__main__":
    main()
