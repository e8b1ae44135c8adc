//! The expansions for programs that depend on the crate `arsenal` alone.
//!
//! A macro cannot see through which crate it was imported. So each has a second entry point, which
//! `arsenal` exports: it expands as the first does, and then leads the paths through that crate.

use proc_macro2::{Group, Ident, Spacing, TokenStream, TokenTree};
use quote::quote_spanned;

/// The crates that expansions name, and that `arsenal::__private` re-exports.
const ROOTS: [&str; 2] = ["arsenal_core", "arsenal_cluster"];

/// Turns `::arsenal_core` into `::arsenal::__private::arsenal_core`, and likewise the other roots.
/// Both name the same crate, so a path that the user wrote keeps its meaning.
pub(crate) fn reroot(tokens: TokenStream) -> TokenStream {
    rerooted(tokens.clone()).unwrap_or(tokens)
}

/// Returns `None` if nothing changes: a group that is built anew loses the spans of its delimiters,
/// which messages of the compiler point at.
fn rerooted(tokens: TokenStream) -> Option<TokenStream> {
    let mut output: Vec<TokenTree> = Vec::new();
    let mut is_changed = false;
    for mut token in tokens {
        match &mut token {
            TokenTree::Group(group) => {
                if let Some(stream) = rerooted(group.stream()) {
                    let span = group.span();
                    *group = Group::new(group.delimiter(), stream);
                    group.set_span(span);
                    is_changed = true;
                }
            }
            TokenTree::Ident(ident) if is_root(ident, &output) => {
                output.extend(quote_spanned!(ident.span() => arsenal::__private::));
                is_changed = true;
            }
            TokenTree::Ident(_) | TokenTree::Punct(_) | TokenTree::Literal(_) => {}
        }
        output.push(token);
    }
    is_changed.then(|| output.into_iter().collect())
}

/// Returns true if `ident` is one of the roots, after a `::` that begins a path.
fn is_root(ident: &Ident, before: &[TokenTree]) -> bool {
    let [earlier @ .., TokenTree::Punct(first), TokenTree::Punct(second)] = before else {
        return false;
    };
    (first.as_char(), first.spacing(), second.as_char()) == (':', Spacing::Joint, ':')
        && ROOTS.iter().any(|root| ident == root)
        && !earlier.last().is_some_and(is_segment)
}

/// Returns true for what a path can continue, and false for keywords such as `use` and `as`, and for
/// punctuation.
fn is_segment(token: &TokenTree) -> bool {
    let TokenTree::Ident(ident) = token else { return false };
    ["crate", "$crate", "self", "Self", "super"].iter().any(|word| ident == word)
        || syn::parse2::<Ident>(token.clone().into()).is_ok()
}

#[cfg(test)]
mod tests {
    use quote::quote;

    use super::*;

    #[test]
    fn roots_lead_through_the_front_crate_at_any_depth() {
        let before = quote! {
            const _: () = { use ::arsenal_cluster::__private as __arsenal; };
            impl<T> ::arsenal_core::A for B { fn f(a: ::arsenal_core::C) {} }
        };
        let after = quote! {
            const _: () = { use ::arsenal::__private::arsenal_cluster::__private as __arsenal; };
            impl<T> ::arsenal::__private::arsenal_core::A for B {
                fn f(a: ::arsenal::__private::arsenal_core::C) {}
            }
        };
        assert_eq!(reroot(before).to_string(), after.to_string());
    }

    #[test]
    fn the_same_name_elsewhere_in_a_path_stays() {
        let own = quote! {
            fn f(arsenal_core: arsenal_core::A) -> mine::arsenal_core::B {
                crate::arsenal_core::g(::arsenal_core_extras::C, "::arsenal_core")
            }
        };
        assert_eq!(reroot(own.clone()).to_string(), own.to_string());
    }
}
