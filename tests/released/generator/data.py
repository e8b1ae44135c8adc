"""Checks of the fields of structs and the variants of enums, by patterns that omit nothing."""

from collections.abc import Iterator
from dataclasses import replace

from crates import Item, Json, PublicApi
from functions import Check, function, has_type
from syntax import Generics, Syntax, UnnameableError, angled, spelled


def check_data(api: PublicApi, item: Item) -> Iterator[Check]:
    """Takes a value apart. A further field or variant, or another type of a field, fails."""
    path = api.paths[item][0]
    syntax = Syntax(api, item.crate)
    try:
        generics = syntax.generics(api.inner(item)["generics"])
    except UnnameableError:
        return
    own = path + angled(generics.arguments)
    syntax = replace(syntax, own=own, infers=True)
    if api.kind(item) == "struct":
        arms = [arm(syntax, path, item)]
    else:
        variants = api.documented(item.crate, api.inner(item)["variants"])
        arms = [arm(syntax, f"{path}::{api.json(each)['name']}", each) for each in variants]
        arms += ["_ => {}"] * (not is_exhaustive(api, item))
    if api.kind(item) == "enum" or fields(api, item) or is_exhaustive(api, item):
        yield Check(function(generics, [f"value: &{own}"], f"match *value {{ {' '.join(arms)} }}"))
    yield from check_other_paths(api.paths[item], generics)


def check_other_paths(paths: list[str], generics: Generics) -> Iterator[Check]:
    """All paths of a type still name the same one."""
    first, *others = [path + angled(generics.arguments) for path in paths]
    for other in others:
        yield Check(function(generics, [f"value: &{other}"], has_type("value", first)))


def arm(syntax: Syntax, path: str, item: Item) -> str:
    """Returns the arm of a `match` for a struct or a variant."""
    api = syntax.api
    shape = api.inner(item)["kind"]
    rest = [] if is_exhaustive(api, item) else [".."]
    found = fields(api, item)
    types = [syntax.type(api.inner(field)) for field in found]
    body = " ".join(has_type(f"f{index}", type) for index, type in enumerate(types))
    if not rest and isinstance(shape, str):
        return f"{path} => {{}}"
    if not rest and "tuple" in shape:
        bindings = [f"ref f{index}" for index in range(len(found))]
        return f"{path}({', '.join(bindings)}) => {{ {body} }}"
    names = [spelled(api.json(field)["name"]) for field in found]
    bindings = [f"{name}: ref f{index}" for index, name in enumerate(names)]
    return f"{path} {{ {', '.join(bindings + rest)} }} => {{ {body} }}"


def field_ids(api: PublicApi, item: Item) -> list[Json]:
    """Returns the fields of a struct or a variant. Private ones are `None`."""
    shape = api.inner(item)["kind"]
    if isinstance(shape, str):
        return []
    ((kind, inner),) = shape.items()
    return (
        list(inner) if kind == "tuple" else inner["fields"] + [None] * inner["has_stripped_fields"]
    )


def fields(api: PublicApi, item: Item) -> list[Item]:
    return api.documented(item.crate, field_ids(api, item))


def is_exhaustive(api: PublicApi, item: Item) -> bool:
    """True if a program can name all parts of a struct, an enum or a variant, so it cannot grow."""
    if api.has_attribute(item, "non_exhaustive"):
        return False
    if api.kind(item) == "enum":
        variants = api.inner(item)["variants"]
        return len(api.documented(item.crate, variants)) == len(variants)
    return len(fields(api, item)) == len(field_ids(api, item))
