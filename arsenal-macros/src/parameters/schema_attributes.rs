//! Reads `#[schemars(…)]`. The derive writes the schema itself, so it supports only `extend` on the struct.

use syn::{
    Attribute, Expr, LitStr, Token, parenthesized, parse::ParseStream, spanned::Spanned as _,
};

use crate::errors::Errors;

const UNSUPPORTED: &str =
    "`Parameters` supports only `#[schemars(extend(\"key\" = value))]`, on the struct";

/// Returns the keywords that the attributes of the struct add to its schema.
pub(super) fn extensions(attributes: &[Attribute], errors: &mut Errors) -> Vec<(LitStr, Expr)> {
    let mut found = Vec::new();
    for attribute in of_schemars(attributes) {
        errors.keep(attribute.parse_nested_meta(|meta| {
            if !meta.path.is_ident("extend") {
                return Err(meta.error(UNSUPPORTED));
            }
            let pairs;
            parenthesized!(pairs in meta.input);
            found.extend(pairs.parse_terminated(pair, Token![,])?);
            Ok(())
        }));
    }
    found
}

/// Reports the attributes of a field, which would have no effect.
pub(super) fn refuse(attributes: &[Attribute], errors: &mut Errors) {
    for attribute in of_schemars(attributes) {
        errors.at(attribute.span(), UNSUPPORTED);
    }
}

fn of_schemars(attributes: &[Attribute]) -> impl Iterator<Item = &Attribute> {
    attributes.iter().filter(|attribute| attribute.path().is_ident("schemars"))
}

fn pair(input: ParseStream<'_>) -> syn::Result<(LitStr, Expr)> {
    let key = input.parse()?;
    input.parse::<Token![=]>()?;
    Ok((key, input.parse()?))
}
