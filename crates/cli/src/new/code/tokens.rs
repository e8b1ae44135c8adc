//! Recognises small patterns in the tokens of Rust code. Pure.

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};

/// Returns true if one of the words `first` is directly followed by one of the words `second`.
pub(super) fn has_sequence(tokens: &[TokenTree], first: &[&str], second: &[&str]) -> bool {
    let is_any = |token, words: &[&str]| words.iter().any(|word| is_token(token, word));
    let mut neighbours = tokens.iter().zip(tokens.iter().skip(1));
    neighbours.any(|(token, next)| is_any(token, first) && is_any(next, second))
}

/// Returns the brackets of `#[…]`, if two tokens are such an attribute.
pub(super) fn attribute(pair: &[TokenTree]) -> Option<&Group> {
    match pair {
        [sign, TokenTree::Group(inner)] if is_token(sign, "#") => Some(inner),
        _ => None,
    }
}

/// Returns the brackets of `#![…]`, if three tokens are such an attribute.
pub(super) fn inner_attribute(triple: &[TokenTree]) -> Option<&Group> {
    match triple {
        [sign, mark, TokenTree::Group(inner)] if is_token(sign, "#") && is_token(mark, "!") => {
            Some(inner)
        }
        _ => None,
    }
}

/// Returns true if two tokens are `name!`.
pub(super) fn is_name_of_macro(pair: &[TokenTree]) -> bool {
    matches!(pair, [TokenTree::Ident(_), mark] if is_token(mark, "!"))
}

/// Returns true if the path of an attribute ends with this name.
pub(super) fn is_named(attribute: &Group, name: &str) -> bool {
    let path =
        attribute.stream().into_iter().take_while(|token| !matches!(token, TokenTree::Group(_)));
    path.last().is_some_and(|last| is_token(&last, name))
}

/// Returns true if a word occurs among the tokens, at any depth.
pub(super) fn mentions(tokens: TokenStream, word: &str) -> bool {
    tokens.into_iter().any(|token| match token {
        TokenTree::Group(group) => mentions(group.stream(), word),
        TokenTree::Ident(_) | TokenTree::Punct(_) | TokenTree::Literal(_) => is_token(&token, word),
    })
}

/// Returns the token after the first occurrence of a word in an item.
pub(super) fn token_after<'a>(item: &'a [TokenTree], word: &str) -> Option<&'a TokenTree> {
    item.iter().skip_while(|token| !is_token(token, word)).nth(1)
}

/// Returns the group if a token is a block in braces.
pub(super) fn body_of(token: &TokenTree) -> Option<&Group> {
    let TokenTree::Group(group) = token else { return None };
    (group.delimiter() == Delimiter::Brace).then_some(group)
}

/// Returns true if a token is this identifier or this punctuation mark.
pub(super) fn is_token(token: &TokenTree, word: &str) -> bool {
    match token {
        TokenTree::Ident(ident) => ident == word,
        TokenTree::Punct(sign) => word.chars().eq([sign.as_char()]),
        TokenTree::Group(_) | TokenTree::Literal(_) => false,
    }
}

/// Returns the text of `key = "text"`, if the tokens are that.
pub(super) fn value_of(tokens: &[TokenTree], key: &str) -> Option<String> {
    let [name, _equals, TokenTree::Literal(text)] = tokens else { return None };
    is_token(name, key).then(|| text.to_string().trim_matches('"').to_owned())
}

/// Returns the tokens between the delimiters of a group.
pub(super) fn inside(group: &Group) -> Vec<TokenTree> {
    group.stream().into_iter().collect()
}
