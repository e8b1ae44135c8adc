//! `#[serde(…)]` in a struct of parameters. Serde writes such a struct if it is part of an answer,
//! but does not read it. Attributes that would be ignored are reported as errors.

use proc_macro2::{Ident, TokenTree};
use syn::{
    Attribute, Lit, LitStr, Meta, Token, parenthesized,
    parse::{ParseStream, Parser as _},
};

use crate::{
    errors::Errors,
    keys,
    parameter::{Parameter, is_last_segment},
};

/// Keys that only affect how the struct is written.
const WRITTEN: &[&str] =
    &["bound", "crate", "getter", "serialize_with", "skip_serializing", "skip_serializing_if"];

/// Checks the attributes of the struct itself, and returns the value of `rename_all`.
pub(super) fn check_struct(
    attributes: &[Attribute],
    is_newtype: bool,
    errors: &mut Errors,
) -> Option<LitStr> {
    let mut rename_all = None;
    each(attributes, errors, |key, value| {
        let instead = match (key.to_string().as_str(), value) {
            ("rename_all", Some(casing)) => return keys::set(&mut rename_all, key, casing.clone()),
            ("transparent", _) if is_newtype => return Ok(()),
            ("default", _) => "give each field its `#[param(default = …)]`",
            ("deny_unknown_fields", _) => "unknown fields are refused anyway",
            _ => "serde does not read structs of parameters",
        };
        Err(ignored(key, instead))
    });
    rename_all
}

/// Checks the attributes of a field, and takes over `with`.
pub(super) fn check_field(attributes: &[Attribute], field: &mut Parameter, errors: &mut Errors) {
    let may_be_absent = field.is_spelled_optional() || is_last_segment(&field.ty, "Patch");
    let Parameter { name, param, .. } = field;
    each(attributes, errors, |key, value| {
        let instead = match (key.to_string().as_str(), value) {
            ("rename", Some(new)) if new.value() == *name => return Ok(()),
            ("rename", Some(new)) => {
                let message = format!(
                    "clients send this field as `{name}`: `#[param(name = \"{}\")]` renames it",
                    new.value()
                );
                return Err(syn::Error::new(new.span(), message));
            }
            ("with", Some(module)) => return keys::set(&mut param.with, key, module.parse()?),
            ("deserialize_with", _) => {
                "write `with = \"module\"`, whose `deserialize` reads the field"
            }
            ("default", None) if may_be_absent => return Ok(()),
            ("default", _) => "write `#[param(default = …)]`, or make it an `Option`",
            ("flatten", _) if param.flatten.is_some() => return Ok(()),
            ("flatten", _) => "write `#[param(flatten)]`",
            _ => "serde does not read structs of parameters",
        };
        Err(ignored(key, instead))
    });
}

/// True if the attributes of a field let serde leave it out when it writes the struct.
pub(super) fn may_skip(attributes: &[Attribute]) -> bool {
    let of_serde = attributes.iter().filter(|attribute| attribute.path().is_ident("serde"));
    let lists = of_serde.filter_map(|attribute| attribute.meta.require_list().ok());
    // Values are literals or groups, so each identifier at this level is a key.
    lists.flat_map(|list| list.tokens.clone()).any(|token| {
        matches!(token, TokenTree::Ident(key) if key == "skip_serializing" || key == "skip_serializing_if")
    })
}

fn ignored(key: &Ident, instead: &str) -> syn::Error {
    syn::Error::new(key.span(), format!("`{key}` would be ignored here: {instead}"))
}

/// Calls `check` for each key that affects how the struct is read, with its text.
fn each(
    attributes: &[Attribute],
    errors: &mut Errors,
    mut check: impl FnMut(&Ident, Option<&LitStr>) -> syn::Result<()>,
) {
    for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("serde")) {
        let Meta::List(list) = &attribute.meta else { continue };
        let parser = |input: ParseStream<'_>| {
            keys::each(input, errors, |key, input, _| {
                let value = reading_value(input)?;
                if WRITTEN.iter().any(|known| key == known) {
                    return Ok(());
                }
                match value {
                    Value::None => check(key, None),
                    Value::Text(text) => check(key, Some(&text)),
                    Value::OnlyWritten => Ok(()),
                }
            });
            Ok(())
        };
        let result = parser.parse2(list.tokens.clone());
        errors.keep(result);
    }
}

/// The value of a key.
enum Value {
    None,
    Text(LitStr),
    /// `(serialize = …)`, which does not affect reading.
    OnlyWritten,
}

fn reading_value(input: ParseStream<'_>) -> syn::Result<Value> {
    if input.peek(syn::token::Paren) {
        let inner;
        parenthesized!(inner in input);
        let mut value = Value::OnlyWritten;
        while !inner.is_empty() {
            let key: Ident = inner.parse()?;
            let text: LitStr = keys::value(&inner)?;
            if key == "deserialize" {
                value = Value::Text(text);
            }
            inner.parse::<Option<Token![,]>>()?;
        }
        return Ok(value);
    }
    if !input.peek(Token![=]) {
        return Ok(Value::None);
    }
    input.parse::<Token![=]>()?;
    if let Ok(Lit::Str(text)) = input.fork().parse::<Lit>() {
        input.parse::<TokenTree>()?;
        return Ok(Value::Text(text));
    }
    Err(input.error("expected a string"))
}
