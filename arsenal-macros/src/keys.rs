//! Reads lists of `key`, `key = value` and `key(…)`. An error in one key does not stop the others
//! from being read.

use proc_macro2::{Ident, TokenTree};
use syn::{
    Attribute, Token,
    ext::IdentExt as _,
    parenthesized,
    parse::{ParseBuffer, ParseStream},
    token,
};

use crate::errors::Errors;

/// Calls `read` for each key, with the input after it. If `read` fails, the rest of the key is
/// skipped.
pub(crate) fn each(
    input: ParseStream<'_>,
    errors: &mut Errors,
    mut read: impl FnMut(&Ident, ParseStream<'_>, &mut Errors) -> syn::Result<()>,
) {
    while !input.is_empty() {
        let result = Ident::parse_any(input)
            .map_err(|error| syn::Error::new(error.span(), "expected a key"))
            .and_then(|key| read(&key, input, errors))
            .and_then(|()| expect_end_or_comma(input));
        if let Err(error) = result {
            errors.push(error);
            skip_to_comma(input);
        }
        if input.parse::<Token![,]>().is_err() {
            break;
        }
    }
}

/// Reads `= value`.
pub(crate) fn value<T: syn::parse::Parse>(input: ParseStream<'_>) -> syn::Result<T> {
    input.parse::<Token![=]>()?;
    input.parse()
}

/// Reads the parentheses after a key, and returns their content. `example` is such a content.
pub(crate) fn list<'a>(
    key: &Ident,
    input: ParseStream<'a>,
    example: &str,
) -> syn::Result<ParseBuffer<'a>> {
    if !input.peek(token::Paren) {
        let message = format!("`{key}` has parentheses, as in `{key}({example})`");
        return Err(syn::Error::new(key.span(), message));
    }
    let content;
    parenthesized!(content in input);
    Ok(content)
}

/// Stores a value, unless there already is one.
pub(crate) fn set<T>(place: &mut Option<T>, key: &Ident, value: T) -> syn::Result<()> {
    if place.is_some() {
        return Err(syn::Error::new(key.span(), format!("`{key}` is given more than once")));
    }
    *place = Some(value);
    Ok(())
}

/// Returns true for `#[name(…)]` with this word between its parentheses.
pub(crate) fn has_word(attribute: &Attribute, name: &str, word: &str) -> bool {
    let list = attribute.meta.require_list().ok().filter(|list| list.path.is_ident(name));
    let mut tokens = list.into_iter().flat_map(|list| list.tokens.clone());
    tokens.any(|token| matches!(token, TokenTree::Ident(ident) if ident == word))
}

fn expect_end_or_comma(input: ParseStream<'_>) -> syn::Result<()> {
    if input.is_empty() || input.peek(Token![,]) {
        Ok(())
    } else {
        Err(input.error("expected `,`"))
    }
}

fn skip_to_comma(input: ParseStream<'_>) {
    while !input.is_empty() && !input.peek(Token![,]) {
        if input.parse::<TokenTree>().is_err() {
            return;
        }
    }
}
