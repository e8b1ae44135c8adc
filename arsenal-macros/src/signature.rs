//! Reads the signature of a user's function, independent of the attribute.

use proc_macro2::{Ident, Span, TokenStream, TokenTree};
use quote::ToTokens as _;
use syn::{Attribute, FnArg, ItemFn, Pat, PatType, Type, spanned::Spanned as _};

use crate::{
    docs,
    errors::Errors,
    extractors,
    param::{self, Param},
    parameter::is_last_segment,
    provided::Provided,
};

/// The kind of item that the function describes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject {
    Operation,
    Blueprint,
}

impl Subject {
    pub(crate) const fn noun(self) -> &'static str {
        match self {
            Self::Operation => "an operation",
            Self::Blueprint => "a blueprint",
        }
    }
}

/// The information from the signature alone.
pub(crate) struct Signature {
    pub(crate) summary: String,
    pub(crate) description: String,
    pub(crate) arguments: Vec<Argument>,
}

/// One argument.
pub(crate) struct Argument {
    pub(crate) ident: Ident,
    pub(crate) ty: Type,
    pub(crate) kind: Kind,
}

/// The kind of an argument.
pub(crate) enum Kind {
    Context,
    State,
    Provided(Box<Provided>),
    Parameter { param: Box<Param>, description: String },
}

/// Reads the signature and removes the attributes that belong to the macro.
pub(crate) fn take(function: &mut ItemFn, subject: Subject, errors: &mut Errors) -> Signature {
    let noun = subject.noun();
    let (summary, description) = docs::summary_and_description(&function.attrs);
    if summary.is_empty() {
        let message = format!("{noun} needs a doc comment: its first line is the summary");
        errors.at(function.sig.ident.span(), message);
    }
    if let Some(parameter) = function.sig.generics.params.first() {
        let message = format!("{noun} cannot be generic: its types are listed in the catalogue");
        errors.at(parameter.span(), message);
    }
    let mut arguments = Vec::new();
    for (position, input) in function.sig.inputs.iter_mut().enumerate() {
        match input {
            FnArg::Receiver(receiver) => {
                let message = format!("{noun} must be a free function, without `self`");
                errors.at(receiver.self_token.span(), message);
            }
            FnArg::Typed(typed) => {
                arguments.extend(take_argument(typed, position == 0, subject, errors));
            }
        }
    }
    Signature { summary, description, arguments }
}

fn take_argument(
    typed: &mut PatType,
    is_first: bool,
    subject: Subject,
    errors: &mut Errors,
) -> Option<Argument> {
    let noun = subject.noun();
    let attributes = take_own(&mut typed.attrs);
    let kind = kind(&attributes, &typed.ty, is_first, subject, errors);
    let is_parameter = matches!(kind, Kind::Parameter { .. });
    if is_parameter && let Some((span, message)) = unowned(&typed.ty, noun) {
        errors.at(span, message);
    }
    let ident = if let Pat::Ident(name) = &*typed.pat {
        name.ident.clone()
    } else if matches!(kind, Kind::Context | Kind::Provided(_)) {
        // These need no name, because they are passed by their position.
        Ident::new("context", typed.pat.span())
    } else {
        let message = format!("an argument of {noun} must be a plain name: it names the parameter");
        errors.at(typed.pat.span(), extractors::advice(&typed.ty).unwrap_or(message));
        return None;
    };
    Some(Argument { ident, ty: (*typed.ty).clone(), kind })
}

fn kind(
    attributes: &[Attribute],
    ty: &Type,
    is_first: bool,
    subject: Subject,
    errors: &mut Errors,
) -> Kind {
    let state = attributes.iter().find(|attribute| attribute.path().is_ident("state"));
    let param = attributes.iter().find(|attribute| attribute.path().is_ident("param"));
    let is_operation = subject == Subject::Operation;
    if is_last_segment(ty, "NodeContext") {
        if !is_operation {
            errors.at(ty.span(), "a blueprint takes no `NodeContext`: it only describes a child");
        } else if !is_first {
            errors.at(ty.span(), "`NodeContext` must be the first argument");
        }
        return Kind::Context;
    }
    if let Some(provided) = provided(attributes, ty, subject, errors) {
        return Kind::Provided(Box::new(provided));
    }
    if let Some(state) = state {
        if state.meta.require_path_only().is_err() {
            errors.at(
                state.meta.span(),
                "`#[state]` takes no arguments: the node finds the value by its type",
            );
        } else if let Some(param) = param {
            errors.at(param.span(), "a `#[state]` comes from the node: it is not a parameter");
        }
        return Kind::State;
    }
    let param = Box::new(param::read(attributes, is_operation, errors));
    Kind::Parameter { param, description: docs::text(attributes) }
}

/// Reads `#[caller]` or `#[per_request]`; `None` if the argument has neither.
fn provided(
    attributes: &[Attribute],
    ty: &Type,
    subject: Subject,
    errors: &mut Errors,
) -> Option<Provided> {
    let is_provider = |attribute: &&Attribute| {
        attribute.path().is_ident("caller") || attribute.path().is_ident("per_request")
    };
    let attribute = attributes.iter().find(is_provider)?;
    if subject == Subject::Blueprint {
        errors.at(attribute.span(), "a blueprint has no request: it only describes a child");
    }
    if let Some(second) = attributes.iter().filter(|other| !other.path().is_ident("doc")).nth(1) {
        errors.at(
            second.path().span(),
            "an argument is one of `#[caller]`, `#[per_request]`, `#[state]` and `#[param]`: keep only one",
        );
    }
    if let Type::Reference(reference) = ty {
        errors.at(reference.and_token.span, "the function owns this value: remove the `&`");
    }
    if attribute.path().is_ident("caller") {
        return Some(Provided::caller(attribute, ty, errors));
    }
    if attribute.meta.require_path_only().is_err() {
        errors.at(
            attribute.meta.span(),
            "`#[per_request]` takes no arguments: the type creates its value",
        );
    }
    Some(Provided::PerRequest(ty.clone()))
}

/// Removes and returns the attributes that rustc would refuse on an argument.
fn take_own(attributes: &mut Vec<Attribute>) -> Vec<Attribute> {
    let is_own = |attribute: &mut Attribute| {
        ["param", "state", "caller", "per_request", "doc"]
            .iter()
            .any(|own| attribute.path().is_ident(own))
    };
    attributes.extract_if(.., is_own).collect()
}

/// Returns the first token that shows that a type is not owned or has no name.
pub(crate) fn unowned(ty: &Type, noun: &str) -> Option<(Span, String)> {
    if let Type::ImplTrait(opaque) = ty {
        let message = format!("an argument of {noun} must have a type with a name, not `impl …`");
        return Some((opaque.impl_token.span, message));
    }
    let span = borrow(ty.to_token_stream())?;
    let message = format!("an argument of {noun} must own its data: use `String`, not `&str`");
    Some((span, message))
}

fn borrow(tokens: TokenStream) -> Option<Span> {
    tokens.into_iter().find_map(|token| match token {
        TokenTree::Punct(mark) if mark.as_char() == '&' || mark.as_char() == '\'' => {
            Some(mark.span())
        }
        TokenTree::Group(group) => borrow(group.stream()),
        TokenTree::Punct(_) | TokenTree::Ident(_) | TokenTree::Literal(_) => None,
    })
}
