"""Types and bounds of rustdoc's JSON, written as Rust."""

from dataclasses import dataclass, field, replace

from crates import Json, PublicApi

# rustdoc knows a foreign item by the place of its definition, which is often private. The item is
# taken to be at the root of its crate, or of its module in the standard library, unless it is here.
FOREIGN = {
    "axum::Body": "axum::body::Body",
    "axum::Request": "axum::extract::Request",
    "axum::Response": "axum::response::Response",
    "futures_util::BoxFuture": "futures_util::future::BoxFuture",
    "futures_util::BoxStream": "futures_util::stream::BoxStream",
    "ractor::FactoryLifecycleHooks": "ractor::factory::FactoryLifecycleHooks",
    "ractor::FactoryStatsLayer": "ractor::factory::stats::FactoryStatsLayer",
    "ractor::JobKey": "ractor::factory::JobKey",
    "ractor::JoinHandle": "ractor::concurrency::JoinHandle",
    "ractor::ThreadLocalActor": "ractor::thread_local::ThreadLocalActor",
    "ractor::ThreadLocalActorSpawner": "ractor::thread_local::ThreadLocalActorSpawner",
    "schemars::Transform": "schemars::transform::Transform",
    "serde::DeserializeOwned": "serde::de::DeserializeOwned",
    "serde_json::RawValue": "serde_json::value::RawValue",
    "tokio::Elapsed": "tokio::time::error::Elapsed",
    "tokio::Handle": "tokio::runtime::Handle",
    "tokio::Instant": "tokio::time::Instant",
    "tokio::JoinError": "tokio::task::JoinError",
    "tokio::JoinHandle": "tokio::task::JoinHandle",
}
# The same for all items of a module, which is named as rustdoc knows it.
FOREIGN_MODULES = {
    "core::sync::atomic": "std::sync::atomic",
    "tokio::sync::broadcast": "tokio::sync::broadcast",
    "tokio::sync::mpsc::bounded": "tokio::sync::mpsc",
    "tokio::sync::oneshot": "tokio::sync::oneshot",
    "tokio::sync::watch": "tokio::sync::watch",
}
FACADES = {
    "axum_core": "axum",
    "clap_builder": "clap",
    "futures_core": "futures_util",
    "serde_core": "serde",
    "tracing_core": "tracing",
}


class UnnameableError(Exception):
    """A type or trait of ours has no documented path in a public crate."""


@dataclass(frozen=True)
class Generics:
    """The generic parameters of an item, and its `where` clause."""

    parameters: list[str] = field(default_factory=list)
    conditions: list[str] = field(default_factory=list)

    @property
    def declared(self) -> str:
        return angled(self.parameters)

    @property
    def where(self) -> str:
        return f" where {', '.join(self.conditions)}" if self.conditions else ""

    @property
    def arguments(self) -> list[str]:
        """The parameters without their bounds."""
        return [parameter.removeprefix("const ").split(":")[0] for parameter in self.parameters]

    def with_parameter(self, parameter: str) -> "Generics":
        is_lifetime = parameter.startswith("'")
        parameters = [parameter, *self.parameters] if is_lifetime else [*self.parameters, parameter]
        return replace(self, parameters=parameters)

    def with_condition(self, condition: str) -> "Generics":
        return replace(self, conditions=[*self.conditions, condition])


@dataclass(frozen=True)
class Syntax:
    """Writes what one crate declares."""

    api: PublicApi
    crate: str
    # What stands for `Self`.
    own: str = "Self"
    # What stands for a lifetime that is left out.
    elided: str | None = None
    # If true, a type that cannot be named is `_`, and so is `impl Trait`.
    infers: bool = False

    def generics(self, *generics: Json) -> Generics:
        """Returns the generics of a function that has all of these."""
        lifetimes, others = [], []
        for parameter in (parameter for each in generics for parameter in each["params"]):
            name, ((kind, inner),) = parameter["name"], parameter["kind"].items()
            if kind == "const":
                others.append(f"const {name}: {self.type(inner['type'])}")
            elif kind == "lifetime":
                lifetimes.append(bounded(name, " + ".join(inner["outlives"])))
            elif not inner["is_synthetic"]:
                others.append(bounded(name, self.bounds(inner["bounds"])))
        predicates = [predicate for each in generics for predicate in each["where_predicates"]]
        return Generics(lifetimes + others, [self.condition(each) for each in predicates])

    def condition(self, predicate: Json) -> str:
        if lifetime := predicate.get("lifetime_predicate"):
            return f"{lifetime['lifetime']}: {' + '.join(lifetime['outlives'])}"
        bound = predicate["bound_predicate"]
        subject = self.binder(bound["generic_params"]) + self.type(bound["type"])
        return f"{subject}: {self.bounds(bound['bounds'])}"

    def type(self, type: Json) -> str:
        try:
            return self.named_type(type)
        except UnnameableError:
            if self.infers:
                return "_"
            raise

    def named_type(self, type: Json) -> str:
        ((kind, inner),) = type.items()
        match kind:
            case "resolved_path":
                return self.path(inner)
            case "generic" | "primitive":
                return {"Self": self.own, "never": "!"}.get(inner, str(inner))
            case "tuple":
                return "(" + " ".join(f"{self.type(part)}," for part in inner) + ")"
            case "slice":
                return f"[{self.type(inner)}]"
            case "array":
                return f"[{self.type(inner['type'])}; {inner['len']}]"
            case "borrowed_ref":
                return self.reference(inner)
            case "impl_trait":
                return "_" if self.infers else f"impl {self.bounds(inner)}"
            case "dyn_trait":
                traits = [self.trait(each) for each in inner["traits"]]
                return "dyn " + " + ".join(
                    filter(None, [*traits, self.lifetime(inner["lifetime"])])
                )
            case "function_pointer":
                inputs = [input for _, input in inner["sig"]["inputs"]]
                call = self.call(inputs, inner["sig"]["output"])
                return f"{self.binder(inner['generic_params'])}fn{call}"
            case "qualified_path":
                return self.associated_type(inner)
        raise NotImplementedError(type)

    def reference(self, reference: Json) -> str:
        lifetime = self.lifetime(reference["lifetime"]) or self.elided
        target = self.type(reference["type"])
        target = f"({target})" if target.startswith(("impl ", "dyn ")) else target
        return f"&{f'{lifetime} ' if lifetime else ''}{'mut ' * reference['is_mutable']}{target}"

    def lifetime(self, name: str | None) -> str | None:
        return (self.elided or name) if name == "'_" else name

    def associated_type(self, path: Json) -> str:
        owner, name = self.type(path["self_type"]), path["name"] + self.arguments(path["args"])
        # rustdoc leaves out the arguments of a trait that the source does not name.
        is_parameter = owner.isidentifier()
        if is_parameter and not path["trait"]["path"]:
            return f"{owner}::{name}"
        return f"<{owner} as {self.path(path['trait'])}>::{name}"

    def bounds(self, bounds: list[Json]) -> str:
        return " + ".join(self.bound(bound) for bound in bounds)

    def bound(self, bound: Json) -> str:
        if "outlives" in bound:
            return str(self.lifetime(bound["outlives"]))
        if "use" in bound:
            captured = [name for each in bound["use"] for name in each.values()]
            return f"use<{', '.join(str(self.lifetime(name)) for name in captured)}>"
        inner = bound["trait_bound"]
        return ("?" if inner["modifier"] == "maybe" else "") + self.trait(inner)

    def trait(self, bound: Json) -> str:
        return self.binder(bound["generic_params"]) + self.path(bound["trait"])

    def binder(self, parameters: list[Json]) -> str:
        return f"for{angled([each['name'] for each in parameters])} " if parameters else ""

    def path(self, path: Json) -> str:
        return self.name(path["id"]) + self.arguments(path["args"])

    def name(self, id: int) -> str:
        item = self.api.find(self.crate, id)
        if item in self.api.paths:
            return self.api.paths[item][0]
        summary = self.api.summary(self.crate, id)
        if summary is None or not self.api.is_foreign(self.crate, id):
            raise UnnameableError(summary)
        crate, *modules, name = summary["path"]
        if module := FOREIGN_MODULES.get("::".join([crate, *modules])):
            return f"{module}::{name}"
        if crate in ("core", "alloc", "std"):
            return f"std::{modules[0]}::{name}"
        at_root = f"{FACADES.get(crate, crate)}::{name}"
        return FOREIGN.get(at_root, at_root)

    def call(self, inputs: list[Json], output: Json) -> str:
        """Writes the signature of a closure or a pointer, which has elided lifetimes of its own."""
        syntax = replace(self, elided=None)
        returned = f" -> {syntax.type(output)}" if output else ""
        return f"({', '.join(syntax.type(input) for input in inputs)}){returned}"

    def arguments(self, arguments: Json) -> str:
        if not arguments:
            return ""
        if call := arguments.get("parenthesized"):
            return self.call(call["inputs"], call["output"])
        inner = arguments["angle_bracketed"]
        listed = [self.argument(each) for each in inner["args"]]
        for each in inner["constraints"]:
            if equal := each["binding"].get("equality"):
                listed.append(f"{each['name']} = {self.type(equal['type'])}")
            else:
                listed.append(f"{each['name']}: {self.bounds(each['binding']['constraint'])}")
        return angled(listed)

    def argument(self, argument: Json) -> str:
        ((kind, inner),) = argument.items()
        if kind == "type":
            return self.type(inner)
        return str(inner["expr"] if kind == "const" else self.lifetime(inner))


def angled(parts: list[str]) -> str:
    return f"<{', '.join(parts)}>" if parts else ""


def bounded(name: str, bounds: str) -> str:
    return f"{name}: {bounds}" if bounds else name


def spelled(name: str) -> str:
    return f"r#{name}" if name in ("type", "ref", "in", "move", "match", "for", "loop") else name
