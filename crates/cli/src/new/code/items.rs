//! Recognises an actor and a `main` in the tokens of one item. Pure.

use proc_macro2::{Group, LineColumn, TokenTree};

use super::tokens::{
    body_of, has_sequence, inner_attribute, inside, is_named, is_token, mentions, token_after,
};

/// The traits of ractor that make a type an actor.
const ACTOR_TRAITS: [&str; 3] = ["Actor", "ThreadLocalActor", "Worker"];

/// An `impl` that makes a type an actor.
#[derive(Clone, Debug)]
pub(crate) struct Actor {
    /// The position of the keyword `impl`.
    pub(crate) position: LineColumn,
    /// The type as a fault names it, such as `Cook` or `Cook<*>`.
    pub(crate) type_pattern: Option<String>,
    pub(crate) is_observed: bool,
    pub(crate) is_in_macro: bool,
    pub(crate) is_supervisor: bool,
}

impl Actor {
    pub(super) fn read(
        item: &[TokenTree],
        attributes: &[&Group],
        is_in_macro: bool,
    ) -> Option<Self> {
        let keyword = item.iter().find(|token| is_token(token, "impl"))?;
        let (last, head) = item.split_last()?;
        let body = inside(body_of(last)?);
        // Other libraries have traits of the same names, but without these associated types.
        let implements_trait = has_sequence(head, &ACTOR_TRAITS, &["for"])
            && has_sequence(&body, &["type"], &["Msg", "Key"]);
        let has_actor_macro = attributes.iter().any(|attribute| is_named(attribute, "actor"));
        (implements_trait || has_actor_macro).then(|| Self {
            position: keyword.span().start(),
            type_pattern: type_pattern(head).filter(|_| !is_in_macro),
            is_observed: attributes
                .iter()
                .any(|attribute| mentions(attribute.stream(), "observed")),
            is_in_macro,
            is_supervisor: has_sequence(&body, &["fn"], &["handle_supervisor_evt"]),
        })
    }
}

/// Returns the type in the head of an `impl` without its modules, and with `*` for its arguments.
fn type_pattern(head: &[TokenTree]) -> Option<String> {
    let without_bounds = head.split(|token| is_token(token, "where")).next()?;
    let own_type =
        without_bounds.rsplit(|token| is_token(token, "for") || is_token(token, "impl")).next()?;
    let path = own_type.split(|token| is_token(token, "<")).next()?;
    let TokenTree::Ident(name) = path.last()? else { return None };
    let arguments = if path.len() < own_type.len() { "<*>" } else { "" };
    Some(format!("{name}{arguments}"))
}

/// A function `main`.
#[derive(Debug)]
pub(crate) struct Main {
    pub(crate) line: usize,
    pub(crate) is_async: bool,
    /// The line after which a first statement runs inside of tokio's runtime. `None` without `#[tokio::main]`, and if
    /// the body has no place for such a line.
    pub(crate) opening_line: Option<usize>,
}

impl Main {
    pub(super) fn read(item: &[TokenTree], attributes: &[&Group]) -> Option<Self> {
        let name = token_after(item, "fn").filter(|name| is_token(name, "main"))?;
        let body = body_of(item.last()?)?;
        let has_tokio = attributes
            .iter()
            .any(|attribute| is_named(attribute, "main") && mentions(attribute.stream(), "tokio"));
        Some(Self {
            line: name.span().start().line,
            is_async: has_sequence(item, &["async"], &["fn"]),
            opening_line: opening_line(body).filter(|_| has_tokio),
        })
    }
}

/// Returns the line of the opening brace, if a statement may follow on the next line as the first of the block.
fn opening_line(body: &Group) -> Option<usize> {
    let line = body.span_open().start().line;
    let tokens = inside(body);
    let next = tokens.first().map_or_else(|| body.span_close(), TokenTree::span);
    let has_inner_attribute = tokens.get(..3).and_then(inner_attribute).is_some();
    (next.start().line > line && !has_inner_attribute).then_some(line)
}
