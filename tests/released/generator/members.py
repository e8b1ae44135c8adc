"""One line of Rust for each member of a type or a trait. The type or trait is called `It`."""

import json
from collections.abc import Iterator

from crates import Item, Json, Release
from syntax import Syntax, angled, names

NO_GENERICS: Json = {"params": [], "where_predicates": []}


def members(release: Release, item: Item) -> list[str]:
    kind = release.kind(item)
    if kind == "trait":
        return sorted(of_trait(release, item))
    if kind in ("struct", "enum"):
        return sorted({*of_data(release, item), *of_impls(release, item)})
    return []


def of_data(release: Release, item: Item) -> Iterator[str]:
    inner = release.inner(item)
    own = "It" + angled(names(inner["generics"]))
    declared = Syntax(release, item.crate, own).declared(inner["generics"])
    if release.kind(item) == "struct":
        for field in fields(release, item):
            yield function(declared, [f"it: &{own}"], f"_ = &it.{field};")
        return
    for variant in release.documented(item.crate, inner["variants"]):
        # A pattern also finds the variant behind an alias of the enum, which `use` does not.
        listed = "".join(f"{field}: _, " for field in fields(release, variant))
        pattern = f"It::{spelled(release, variant)} {{ {listed}.. }}"
        yield function(declared, [f"it: &{own}"], f"if let {pattern} = it {{}}")


def fields(release: Release, item: Item) -> list[str]:
    shape = release.inner(item)["kind"]
    if isinstance(shape, str):
        return []
    ((kind, inner),) = shape.items()
    ids = inner if kind == "tuple" else inner["fields"]
    return [spelled(release, field) for field in release.documented(item.crate, ids)]


def of_impls(release: Release, item: Item) -> Iterator[str]:
    for block in release.documented(item.crate, release.inner(item)["impls"]):
        inner = release.inner(block)
        if inner["trait"] is not None:
            continue
        arguments = inner["for"]["resolved_path"]["args"]
        own = "It" + Syntax(release, item.crate, "It").arguments(arguments)
        syntax = Syntax(release, item.crate, own)
        for member in release.documented(item.crate, inner["items"]):
            yield associated(syntax, f"<{own}>", inner["generics"], member, [])


def of_trait(release: Release, item: Item) -> Iterator[str]:
    inner = release.inner(item)
    trait = "It" + angled(names(inner["generics"]))
    syntax = Syntax(release, item.crate, "Own")
    for member in release.documented(item.crate, inner["items"]):
        yield associated(syntax, f"<Own as {trait}>", inner["generics"], member, [f"Own: {trait}"])


def associated(syntax: Syntax, owner: str, outer: Json, member: Item, more: list[str]) -> str:
    """Names a method, a constant or a type of `owner`."""
    kind, inner = syntax.release.kind(member), syntax.release.inner(member)
    generics = inner.get("generics", NO_GENERICS)
    parameters, conditions = syntax.declared(outer, generics)
    declared = (parameters + more, conditions)
    path = f"{owner}::{spelled(syntax.release, member)}"
    if names(generics):
        path += f"::{angled(names(generics))}"
    if kind == "assoc_type":
        return function(declared, [f"_: &{path}"], "")
    inputs = [type for _, type in inner["sig"]["inputs"]] if kind == "function" else []
    # The compiler refuses a function whose types it cannot infer, and only an argument can tell it
    # the type of an `impl Trait`.
    open = {at: type for at, type in enumerate(inputs) if '"impl_trait"' in json.dumps(type)}
    if not open:
        return function(declared, [], f"_ = {path};")
    given = ", ".join(f"a{at}" if at in open else "any()" for at in range(len(inputs)))
    arguments = [f"a{at}: {syntax.type(type)}" for at, type in open.items()]
    return function(declared, arguments, f"_ = {path}({given});")


def function(declared: tuple[list[str], list[str]], arguments: list[str], body: str) -> str:
    parameters, conditions = declared
    where = f" where {', '.join(conditions)}" if conditions else ""
    return f"{{ fn f{angled(parameters)}({', '.join(arguments)}){where} {{ {body} }} }}"


def spelled(release: Release, item: Item) -> str:
    name: str = release.json(item)["name"]
    return f"r#{name}" if name in ("type", "ref", "in", "move", "match", "for", "loop") else name
