"""Types and bounds of rustdoc's JSON, written as Rust."""

from crates import Json, Release

# rustdoc knows a foreign item by the place of its definition, which is often private. The item is
# taken to be at the root of its crate, or of its module in the standard library, unless it is here.
FOREIGN = {
    "serde::DeserializeOwned": "serde::de::DeserializeOwned",
    "tokio::Instant": "tokio::time::Instant",
}
FACADES = {"serde_core": "serde", "futures_core": "futures_util", "tracing_core": "tracing"}


class Syntax:
    """Writes what one crate of a release declares. `own` stands for `Self`."""

    def __init__(self, release: Release, crate: str, own: str) -> None:
        self.release = release
        self.crate = crate
        self.own = own

    def declared(self, *generics: Json) -> tuple[list[str], list[str]]:
        """Returns the parameters and the conditions of a function that has all these generics."""
        parameters, conditions = [], []
        for parameter in (parameter for each in generics for parameter in each["params"]):
            name, ((kind, inner),) = parameter["name"], parameter["kind"].items()
            if kind == "const":
                parameters.append(f"const {name}: {self.type(inner['type'])}")
            elif kind == "lifetime":
                parameters.insert(0, name)
            elif not inner["is_synthetic"]:
                bounds = self.bounds(inner["bounds"])
                parameters.append(f"{name}: {bounds}" if bounds else name)
        for condition in (one for each in generics for one in each["where_predicates"]):
            bound = condition["bound_predicate"]
            subject = self.binder(bound["generic_params"]) + self.type(bound["type"])
            conditions.append(f"{subject}: {self.bounds(bound['bounds'])}")
            # The arguments of the released function implied this; ours has none.
            if (reference := bound["type"].get("borrowed_ref")) and not bound["generic_params"]:
                conditions.append(f"{self.type(reference['type'])}: {reference['lifetime']}")
        return parameters, conditions

    def type(self, type: Json) -> str:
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
                lifetime = f"{inner['lifetime']} " if inner["lifetime"] else ""
                target = self.type(inner["type"])
                target = f"({target})" if target.startswith(("impl ", "dyn ")) else target
                return f"&{lifetime}{'mut ' if inner['is_mutable'] else ''}{target}"
            case "impl_trait":
                return f"impl {self.bounds(inner)}"
            case "dyn_trait":
                traits = [self.path(each["trait"]) for each in inner["traits"]]
                return "dyn " + " + ".join(filter(None, [*traits, inner["lifetime"]]))
            case "qualified_path":
                return f"{self.type(inner['self_type'])}::{inner['name']}"
        raise NotImplementedError(type)

    def bounds(self, bounds: list[Json]) -> str:
        return " + ".join(self.bound(bound) for bound in bounds)

    def bound(self, bound: Json) -> str:
        if "outlives" in bound:
            return str(bound["outlives"])
        inner = bound["trait_bound"]
        maybe = "?" if inner["modifier"] == "maybe" else ""
        return self.binder(inner["generic_params"]) + maybe + self.path(inner["trait"])

    def binder(self, parameters: list[Json]) -> str:
        return f"for{angled([each['name'] for each in parameters])} " if parameters else ""

    def path(self, path: Json) -> str:
        return self.name(path["id"]) + self.arguments(path["args"])

    def name(self, id: int) -> str:
        if item := self.release.find(self.crate, id):
            return self.release.shortest[item]
        crate, *modules, name = self.release.summary(self.crate, id)["path"]
        if crate in ("core", "alloc", "std"):
            return f"std::{modules[0]}::{name}"
        at_root = f"{FACADES.get(crate, crate)}::{name}"
        return FOREIGN.get(at_root, at_root)

    def arguments(self, arguments: Json) -> str:
        if not arguments:
            return ""
        if call := arguments.get("parenthesized"):
            output = f" -> {self.type(call['output'])}" if call["output"] else ""
            return f"({', '.join(self.type(each) for each in call['inputs'])}){output}"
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
        return str(inner["expr"] if kind == "const" else inner)


def angled(parts: list[str]) -> str:
    return f"<{', '.join(parts)}>" if parts else ""


def names(generics: Json) -> list[str]:
    """Returns the parameters that a caller can name: neither lifetimes nor `impl Trait`."""
    return [
        parameter["name"]
        for parameter in generics["params"]
        if "lifetime" not in parameter["kind"]
        and not parameter["kind"].get("type", {}).get("is_synthetic")
    ]
