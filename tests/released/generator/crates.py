"""The documented items of the working tree, read from the JSON that rustdoc writes."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = Any
MACROS = {"macro", "proc_macro", "proc_attribute", "proc_derive"}
VALUES = {"function", "constant", "static"}

# The crates that programs may depend on. The others count as far as these re-export them.
PUBLIC_CRATES = [
    "arsenal",
    "arsenal_actors",
    "arsenal_cli",
    "arsenal_client",
    "arsenal_cluster",
    "arsenal_core",
    "arsenal_dashboard",
    "arsenal_directory",
    "arsenal_health",
    "arsenal_macros",
    "arsenal_mcp",
    "arsenal_membership",
    "arsenal_network",
    "arsenal_operations",
    "arsenal_server",
]
# `arsenal` exports these only without a node, and the workspace is documented with one.
OF_THE_SMALLEST_SIZE = {"arsenal_service::Program", "arsenal_service::run"}
# It exists only with a feature for the tests of this repository.
OF_TESTS = "arsenal_core::defect"


@dataclass(frozen=True)
class Item:
    """One definition, however many paths lead to it."""

    crate: str
    id: int


@dataclass(frozen=True)
class Export:
    """One path. An item of a foreign crate has no `item`: its members are not ours to keep."""

    path: str
    kind: str
    item: Item | None

    @property
    def namespace(self) -> str:
        if self.kind in MACROS:
            return "macro"
        return "value" if self.kind in VALUES else "type"


class PublicApi:
    """What programs can name in the library crates."""

    def __init__(self, folder: Path) -> None:
        files = sorted(folder.glob("arsenal*.json"))
        self.crates: dict[str, Json] = {file.stem: json.loads(file.read_text()) for file in files}
        self.defined = {
            (tuple(summary["path"]), summary["kind"]): Item(name, int(id))
            for name, crate in self.crates.items()
            for id, summary in crate["paths"].items()
            if summary["crate_id"] == 0 and id in crate["index"]
        }
        self.exports = self.walk_all()
        self.paths: dict[Item, list[str]] = {}
        for export in sorted(self.exports, key=lambda export: export.path.count("::")):
            if export.item:
                self.paths.setdefault(export.item, []).append(export.path)

    def json(self, item: Item) -> Json:
        return self.crates[item.crate]["index"][str(item.id)]

    def kind(self, item: Item) -> str:
        return str(next(iter(self.json(item)["inner"])))

    def inner(self, item: Item) -> Json:
        return self.json(item)["inner"][self.kind(item)]

    def summary(self, crate: str, id: int) -> Json | None:
        """Returns the path and the kind behind an id of `crate`. A private item may have none."""
        return self.crates[crate]["paths"].get(str(id))

    def find(self, crate: str, id: int) -> Item | None:
        """Returns the definition that an id of `crate` refers to, if it is one of ours."""
        known = self.crates[crate]["index"].get(str(id))
        if known and known["crate_id"] == 0:
            return Item(crate, id)
        summary = self.summary(crate, id)
        if summary is None:
            return None
        return self.defined.get((tuple(summary["path"]), summary["kind"]))

    def is_foreign(self, crate: str, id: int) -> bool:
        summary = self.summary(crate, id)
        return summary is not None and not summary["path"][0].startswith("arsenal")

    def has_attribute(self, item: Item, name: str) -> bool:
        return name in json.dumps(self.json(item)["attrs"])

    def is_hidden(self, item: Item) -> bool:
        return self.has_attribute(item, "doc(hidden)")

    def documented(self, crate: str, ids: list[int | None]) -> list[Item]:
        items = [Item(crate, id) for id in ids if id is not None]
        return [item for item in items if not self.is_hidden(item)]

    def walk_all(self) -> list[Export]:
        exports = {export for crate in PUBLIC_CRATES for export in self.walk_crate(crate)}
        of_service = self.walk_crate("arsenal_service")
        exports.update(export for export in of_service if export.path in OF_THE_SMALLEST_SIZE)
        released = [export for export in exports if not export.path.startswith(OF_TESTS)]
        return sorted(released, key=lambda export: (export.path, export.kind))

    def walk_crate(self, name: str) -> Iterator[Export]:
        return self.walk(name, Item(name, self.crates[name]["root"]))

    def walk(self, path: str, module: Item) -> Iterator[Export]:
        for child in self.children(module):
            export = Export(f"{path}::{child.path}", child.kind, child.item)
            yield export
            if export.item and export.kind == "module":
                yield from self.walk(export.path, export.item)

    def children(self, module: Item) -> Iterator[Export]:
        """Returns the items of a module, each with its name for a path."""
        for item in self.documented(module.crate, self.inner(module)["items"]):
            kind, inner = self.kind(item), self.inner(item)
            if kind == "use":
                yield from self.imported(module.crate, inner)
            elif kind != "impl" and not (kind == "module" and inner["is_stripped"]):
                yield Export(self.json(item)["name"], kind, item)

    def imported(self, crate: str, use: Json) -> Iterator[Export]:
        target = self.find(crate, use["id"])
        summary = self.summary(crate, use["id"])
        # A macro has no members, and may be hidden where it is defined: its re-export counts.
        if summary and (summary["kind"] in MACROS or self.is_foreign(crate, use["id"])):
            yield Export(use["name"], summary["kind"], None)
        elif target is None:
            raise LookupError(f"{crate} exports {use['source']}, which has no definition")
        elif use["is_glob"]:
            yield from self.children(target)
        elif not self.is_hidden(target):
            yield Export(use["name"], self.kind(target), target)
