"""Checks of `impl` blocks and of traits."""

from collections.abc import Iterator
from dataclasses import replace

from crates import Item, Json, PublicApi
from functions import Call, Check, check_constant, function
from syntax import Generics, Syntax, UnnameableError, angled, spelled

# Programs cannot name these traits, or do not rely on them.
UNCHECKED = {
    "Drop",
    "Freeze",
    "RefUnwindSafe",
    "StructuralPartialEq",
    "TrivialClone",
    "UnsafeUnpin",
    "UnwindSafe",
}


def check_impls(api: PublicApi, crate: str, ids: list[int]) -> Iterator[Check]:
    """Checks the methods of types, and the traits that they implement, `Send` and `Sync` too."""
    # The traits of one type stand in one line, as far as they have the same conditions.
    implemented: dict[tuple[str, str, str], tuple[Generics, list[str]]] = {}
    for block in map(api.inner, api.documented(crate, list(ids))):
        if block["blanket_impl"] or block["is_negative"]:
            continue
        try:
            own = Syntax(api, crate, elided="'static").type(block["for"])
            syntax = Syntax(api, crate, own)
            generics = syntax.generics(block["generics"])
            if block["trait"] is None:
                yield from check_members(syntax, f"<{own}>", block["items"], generics)
            elif block["trait"]["path"].split("::")[-1] not in UNCHECKED:
                key = (own, generics.declared, generics.where)
                bound = implemented_bound(replace(syntax, elided="'static"), block)
                implemented.setdefault(key, (generics, []))[1].append(bound)
        except UnnameableError:
            # Programs cannot name the type, the trait or a bound.
            continue
    for (own, declared, where), (generics, bounds) in implemented.items():
        trait = f"trait Has{declared}: {' + '.join(sorted(bounds))}{where} {{}}"
        yield Check(f"{trait} impl{declared} Has{angled(generics.arguments)} for {own}{where} {{}}")


def implemented_bound(syntax: Syntax, block: Json) -> str:
    """Returns the trait of an `impl` block as a bound, with the types that the block chooses."""
    api, trait = syntax.api, block["trait"]
    given = trait["args"]["angle_bracketed"]["args"] if trait["args"] else []
    arguments = [syntax.argument(argument) for argument in given]
    for member in (Item(syntax.crate, id) for id in block["items"]):
        if api.kind(member) == "assoc_type":
            try:
                chosen = syntax.type(api.inner(member)["type"])
            except UnnameableError:
                continue
            arguments.append(f"{api.json(member)['name']} = {chosen}")
    return syntax.name(trait["id"]) + angled(arguments)


def check_members(syntax: Syntax, owner: str, ids: list[int], outer: Generics) -> Iterator[Check]:
    api = syntax.api
    for member in api.documented(syntax.crate, list(ids)):
        path = f"{owner}::{spelled(api.json(member)['name'])}"
        kind, inner = api.kind(member), api.inner(member)
        if kind == "function":
            yield from Call(syntax, path, inner, outer).checks()
        elif kind == "assoc_const":
            yield check_constant(syntax, path, inner["type"], outer)
        elif not inner["generics"]["params"]:
            yield Check(function(outer, [f"_: &{path}"], ""))


def check_trait(api: PublicApi, item: Item) -> Iterator[Check]:
    """Checks a trait for its callers and for its implementors."""
    inner = api.inner(item)
    syntax = Syntax(api, item.crate, "Own")
    generics = syntax.generics(inner["generics"])
    trait = api.paths[item][0] + angled(generics.arguments)
    of_callers = generics.with_parameter(f"Own: {trait}")
    yield from check_members(syntax, f"<Own as {trait}>", inner["items"], of_callers)
    yield from check_impls(api, item.crate, inner["implementations"])
    members = api.documented(item.crate, inner["items"])
    has_types = any(api.kind(member) == "assoc_type" for member in members)
    if inner["is_dyn_compatible"] and not has_types:
        yield Check(function(generics, [f"_: &dyn {trait}"], ""))
    required = [member for member in members if is_required(api, member)]
    for defined in [required] if required == members else [required, members]:
        try:
            yield implementation(api, item, defined)
        except UnnameableError:
            # It is sealed.
            return


def is_required(api: PublicApi, member: Item) -> bool:
    inner = api.inner(member)
    default = {"function": "has_body", "assoc_const": "value", "assoc_type": "type"}
    return not inner[default[api.kind(member)]]


def implementation(api: PublicApi, item: Item, members: list[Item]) -> Check:
    """Implements a trait with these members, for any type that has its supertraits."""
    inner = api.inner(item)
    syntax = Syntax(api, item.crate)
    generics = syntax.generics(inner["generics"])
    trait = api.paths[item][0] + angled(generics.arguments)
    chosen = [member for member in members if api.kind(member) == "assoc_type"]
    for member in chosen:
        bounds = syntax.bounds(api.inner(member)["bounds"])
        generics = generics.with_parameter(f"The{api.json(member)['name']}: {bounds}")
    generics = generics.with_parameter("Any")
    if inner["bounds"]:
        generics = generics.with_condition(f"Self: {syntax.bounds(inner['bounds'])}")
    parts = ", ".join(["Any", *(f"The{api.json(member)['name']}" for member in chosen)])
    body = " ".join(definition(syntax, member) for member in members)
    block = f"impl{generics.declared} {trait} for Own<({parts},)>{generics.where} {{ {body} }}"
    # Programs do not implement a trait that has a blanket implementation or hidden members.
    return Check(f"struct Own<T>(T); {block}", is_guess=True)


def definition(syntax: Syntax, member: Item) -> str:
    api = syntax.api
    name, kind, inner = spelled(api.json(member)["name"]), api.kind(member), api.inner(member)
    if kind == "assoc_type":
        return f"type {name} = The{name};"
    if kind == "assoc_const":
        return f"const {name}: {syntax.type(inner['type'])} = any();"
    generics = syntax.generics(inner["generics"])
    inputs = [
        f"{'self' if argument == 'self' else '_'}: {syntax.type(type)}"
        for argument, type in inner["sig"]["inputs"]
    ]
    output = syntax.type(inner["sig"]["output"]) if inner["sig"]["output"] else ""
    body = "async { any() }" if output.startswith("impl std::future::Future") else "any()"
    defined = function(generics, inputs, body, output).replace("check", name, 1)
    return f"async {defined}" if inner["header"]["is_async"] else defined
