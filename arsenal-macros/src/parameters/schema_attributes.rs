//! Reads `#[schemars(…)]`. The derive writes the schema itself, so it supports only `extend` on the struct.

use syn::{Attribute, Expr, LitStr, Token, parenthesized, parse::ParseStream};

use crate::{errors::Errors, keys};

/// The error for every other use of `#[schemars(…)]`.
const UNSUPPORTED: &str =
    "`Parameters` supports only `#[schemars(extend(\"key\" = value))]`, on the struct";

/// Returns the keywords that `#[schemars(extend(…))]` on the struct adds to the schema, each with its value.
pub(super) fn extensions(attributes: &[Attribute], errors: &mut Errors) -> Vec<(LitStr, Expr)> {
    let mut keywords = Vec::new();
    for attribute in schemars_attributes(attributes) {
        errors.keep(attribute.parse_nested_meta(|meta| {
            if !meta.path.is_ident("extend") {
                return Err(meta.error(UNSUPPORTED));
            }
            let pairs;
            parenthesized!(pairs in meta.input);
            keywords.extend(pairs.parse_terminated(parse_keyword, Token![,])?);
            Ok(())
        }));
    }
    keywords
}

/// Reports each `#[schemars(…)]` among the attributes of a field, where the derive would ignore it.
pub(super) fn refuse(attributes: &[Attribute], errors: &mut Errors) {
    for attribute in schemars_attributes(attributes) {
        let is_type = keys::has_word(attribute, "schemars", "with");
        let message = if is_type { "write `#[param(schema = Type)]` instead" } else { UNSUPPORTED };
        errors.push(syn::Error::new_spanned(attribute, message));
    }
}

/// Returns the attributes that are `#[schemars(…)]`.
fn schemars_attributes(attributes: &[Attribute]) -> impl Iterator<Item = &Attribute> {
    attributes.iter().filter(|attribute| attribute.path().is_ident("schemars"))
}

/// Parses `"key" = value`.
fn parse_keyword(input: ParseStream<'_>) -> syn::Result<(LitStr, Expr)> {
    let key = input.parse()?;
    input.parse::<Token![=]>()?;
    Ok((key, input.parse()?))
}
