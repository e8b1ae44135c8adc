"""The documented items of a release, read from the JSON that rustdoc writes."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = Any
MACROS = {"macro", "proc_macro", "proc_attribute", "proc_derive"}
VALUES = {"function", "constant", "static"}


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


class Release:
    """The library crates of one commit."""

    def __init__(self, folder: Path) -> None:
        files = sorted(folder.glob("arsenal*.json"))
        self.crates: dict[str, Json] = {file.stem: json.loads(file.read_text()) for file in files}
        self.defined = {
            (tuple(summary["path"]), summary["kind"]): Item(name, int(id))
            for name, crate in self.crates.items()
            for id, summary in crate["paths"].items()
            if summary["crate_id"] == 0 and id in crate["index"]
        }
        self.exports = self.walk_all(with_hidden=False)
        self.shortest: dict[Item, str] = {}
        # A bound may name a hidden trait. Documented paths come last, and so they win.
        for exports in (self.walk_all(with_hidden=True), self.exports):
            for export in sorted(exports, key=lambda export: -export.path.count("::")):
                if export.item:
                    self.shortest[export.item] = export.path

    def json(self, item: Item) -> Json:
        return self.crates[item.crate]["index"][str(item.id)]

    def kind(self, item: Item) -> str:
        return str(next(iter(self.json(item)["inner"])))

    def inner(self, item: Item) -> Json:
        return self.json(item)["inner"][self.kind(item)]

    def summary(self, crate: str, id: int) -> Json:
        return self.crates[crate]["paths"][str(id)]

    def find(self, crate: str, id: int) -> Item | None:
        """Returns the definition that an id of `crate` refers to, if it is one of ours."""
        known = self.crates[crate]["index"].get(str(id))
        if known and known["crate_id"] == 0:
            return Item(crate, id)
        summary = self.summary(crate, id)
        # A macro has no members, and may be hidden where it is defined: its re-export counts.
        if summary["kind"] in MACROS:
            return None
        found = self.defined.get((tuple(summary["path"]), summary["kind"]))
        if found is None and summary["path"][0] in self.crates:
            raise LookupError(f"{crate} refers to {summary}, which has no definition")
        return found

    def is_hidden(self, item: Item) -> bool:
        return "doc(hidden)" in json.dumps(self.json(item)["attrs"])

    def documented(self, crate: str, ids: list[int | None]) -> list[Item]:
        items = [Item(crate, id) for id in ids if id is not None]
        return [item for item in items if not self.is_hidden(item)]

    def walk_all(self, with_hidden: bool) -> list[Export]:
        exports: list[Export] = []
        for name, crate in self.crates.items():
            exports += self.walk(name, Item(name, crate["root"]), with_hidden)
        return sorted(set(exports), key=lambda export: (export.path, export.kind))

    def walk(self, path: str, module: Item, with_hidden: bool) -> Iterator[Export]:
        for name, kind, item in self.children(module, with_hidden):
            yield Export(f"{path}::{name}", kind, item)
            if item and kind == "module":
                yield from self.walk(f"{path}::{name}", item, with_hidden)

    def children(self, module: Item, with_hidden: bool) -> Iterator[tuple[str, str, Item | None]]:
        for id in self.inner(module)["items"]:
            item = Item(module.crate, id)
            if self.is_hidden(item) and not with_hidden:
                continue
            kind, inner = self.kind(item), self.inner(item)
            if kind == "use":
                yield from self.imported(module.crate, inner, with_hidden)
            elif kind != "impl" and not (kind == "module" and inner["is_stripped"]):
                yield self.json(item)["name"], kind, item

    def imported(
        self, crate: str, use: Json, with_hidden: bool
    ) -> Iterator[tuple[str, str, Item | None]]:
        target = self.find(crate, use["id"])
        if target is None:
            yield use["name"], self.summary(crate, use["id"])["kind"], None
        elif use["is_glob"]:
            yield from self.children(target, with_hidden)
        elif with_hidden or not self.is_hidden(target):
            yield use["name"], self.kind(target), target
