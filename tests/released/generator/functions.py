"""Checks of functions and constants: each check is a function with the released signature."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from crates import Json
from syntax import Generics, Syntax, UnnameableError, angled


@dataclass(frozen=True)
class Check:
    """One line of Rust that compiles as long as a promise is kept."""

    code: str
    # rustdoc does not say whether a future is `Send`, so the compiler is asked.
    is_guess: bool = False


def function(generics: Generics, arguments: list[str], body: str, output: str = "") -> str:
    returned = f" -> {output}" if output else ""
    signature = f"{generics.declared}({', '.join(arguments)}){returned}{generics.where}"
    return f"fn check{signature} {{ {body} }}"


def has_type(reference: str, type: str) -> str:
    """Returns a statement that compiles if a reference is to exactly this type."""
    return "" if type == "_" else f"type_of({reference}).is::<{type}>();"


def check_constant(syntax: Syntax, path: str, type: Json, generics: Generics) -> Check:
    expected = replace(syntax, infers=True).type(type)
    return Check(function(generics, [], has_type(f"&{path}", expected)))


@dataclass(frozen=True)
class Call:
    """A call of a released function."""

    syntax: Syntax
    path: str
    definition: Json
    # The generics of the `impl` or the trait that has the function.
    outer: Generics

    def checks(self) -> Iterator[Check]:
        try:
            own = self.syntax.generics(self.definition["generics"])
        except UnnameableError:
            print(f"not checked, as programs cannot name a bound: {self.path}")
            return
        generics = merged(self.outer, own)
        types = [name for name in own.arguments if not name.startswith("'")]
        called = f"{self.path}::{angled(types)}" if types else self.path
        try:
            yield from self.with_signature(called, generics)
        except UnnameableError:
            yield from self.with_inference(called, generics)

    def with_signature(self, called: str, generics: Generics) -> Iterator[Check]:
        """Passes all arguments on, and returns the result."""
        inputs = self.definition["sig"]["inputs"]
        arguments = [
            f"a{index}: {self.syntax.type(type)}" for index, (_, type) in enumerate(inputs)
        ]
        of_output = self.syntax
        if self.borrows_self():
            # Without `self`, the compiler would not know which argument the result borrows.
            of_output = replace(self.syntax, elided="'this")
            generics = generics.with_parameter("'this")
            arguments[0] = f"a0: {of_output.type(inputs[0][1])}"
        output = self.definition["sig"]["output"]
        returned = of_output.type(output) if output else ""
        call = f"{called}({', '.join(f'a{index}' for index in range(len(inputs)))})"
        header = self.definition["header"]
        if header["is_async"]:
            yield Check("async " + function(generics, arguments, f"{call}.await", returned))
        else:
            yield Check(
                "const " * header["is_const"] + function(generics, arguments, call, returned)
            )
        if header["is_async"] or returned.startswith("impl "):
            yield Check(function(generics, arguments, f"is_send({call});"), is_guess=True)

    def with_inference(self, called: str, generics: Generics) -> Iterator[Check]:
        """Checks those parts of a signature that a program can name."""
        arguments, given = [], []
        for index, (_, type) in enumerate(self.definition["sig"]["inputs"]):
            try:
                arguments.append(f"a{index}: {self.syntax.type(type)}")
                given.append(f"a{index}")
            except UnnameableError:
                if "impl_trait" in type:
                    return
                given.append("any()")
        output = self.definition["sig"]["output"]
        returned = replace(self.syntax, infers=True).type(output) if output else "()"
        call = f"{called}({', '.join(given)})"
        if self.definition["header"]["is_async"]:
            yield Check(
                "async " + function(generics, arguments, f"let _: {returned} = {call}.await;")
            )
            yield Check(function(generics, arguments, f"is_send({call});"), is_guess=True)
        else:
            yield Check(function(generics, arguments, f"let _: {returned} = {call};"))

    def borrows_self(self) -> bool:
        inputs = self.definition["sig"]["inputs"]
        reference = inputs[0][1].get("borrowed_ref") if inputs and inputs[0][0] == "self" else None
        return reference is not None and reference["lifetime"] is None


def merged(outer: Generics, inner: Generics) -> Generics:
    """Returns the generics of both. Lifetimes come first, as Rust demands."""
    parameters = sorted(outer.parameters + inner.parameters, key=lambda name: name[0] != "'")
    return Generics(parameters, outer.conditions + inner.conditions)
