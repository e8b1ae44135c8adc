//! Names the variants of a message by the `match` or `let` of its handler, or else by its `Debug`.

use proc_macro2::{Ident, Span, TokenStream, TokenTree};
use quote::{ToTokens as _, quote};
use syn::{Attribute, Block, Expr, Item, ItemUse, Local, Pat, Path, Stmt, ext::IdentExt as _};

/// Returns a closure from a message to its name. `argument` is the message, or the job that has it.
pub(super) fn namer(body: &Block, argument: &Ident, is_job: bool) -> TokenStream {
    let mut search = Search { argument, is_job, imports: Vec::new() };
    let arms = search.in_block(body).into_iter().flatten();
    let arms: Vec<_> = arms
        .flat_map(|(attributes, pattern)| {
            let conditions = || attributes.iter().filter(|attribute| attribute.path().is_ident("cfg"));
            variants(pattern).into_iter().filter_map(move |(path, fields)| {
                let (name, conditions) = (name_of(&path)?, conditions());
                Some(quote!(#(#conditions)* #path #fields => ::core::option::Option::Some(#name.into()),))
            })
        })
        .collect();
    let imports = if arms.is_empty() { Vec::new() } else { search.imports };
    let message = Ident::new("__message", Span::mixed_site());
    quote! {
        |#message| {
            #(#[allow(unused_imports)] #imports)*
            #[allow(unused_imports)]
            use __arsenal::{ByDebug as _, Unnamed as _};
            #[allow(unreachable_patterns, deprecated, clippy::all, clippy::pedantic, clippy::restriction)]
            match #message {
                #(#arms)*
                _ => (&__arsenal::Variant(#message)).name(),
            }
        }
    }
}

/// The patterns that take a message apart, each with its attributes.
type Arms<'a> = Vec<(&'a [Attribute], &'a Pat)>;

/// Looks for a `match` or a `let` on the argument itself, among the statements that always run.
struct Search<'a> {
    argument: &'a Ident,
    is_job: bool,
    /// The imports before it, which its patterns may need.
    imports: Vec<&'a ItemUse>,
}

impl<'a> Search<'a> {
    fn in_block(&mut self, block: &'a Block) -> Option<Arms<'a>> {
        // Its patterns may name what only this block knows.
        let is_declared =
            |it: &Stmt| matches!(it, Stmt::Item(Item::Type(_) | Item::Const(_) | Item::Mod(_)));
        if block.stmts.iter().any(is_declared) {
            return None;
        }
        let before = self.imports.len();
        self.imports.extend(block.stmts.iter().filter_map(|statement| match statement {
            Stmt::Item(Item::Use(import)) => Some(import),
            _ => None,
        }));
        for statement in &block.stmts {
            let (value, is_shadowed) = match statement {
                Stmt::Expr(value, _) => (Some(value), false),
                Stmt::Local(local) if local.attrs.iter().any(|it| it.path().is_ident("cfg")) => {
                    (None, self.shadows(local))
                }
                Stmt::Local(local) if self.takes_apart(local) => {
                    return Some(vec![(&[], &local.pat)]);
                }
                Stmt::Local(local) => {
                    (local.init.as_ref().map(|it| &*it.expr), self.shadows(local))
                }
                Stmt::Item(_) | Stmt::Macro(_) => (None, false),
            };
            if let Some(found) = value.and_then(|value| self.in_value(value)) {
                return Some(found);
            }
            if is_shadowed {
                break;
            }
        }
        self.imports.truncate(before);
        None
    }

    fn in_value(&mut self, value: &'a Expr) -> Option<Arms<'a>> {
        match value {
            Expr::Match(found) if self.is_message(&found.expr) => {
                let arms = found.arms.iter().map(|arm| (arm.attrs.as_slice(), &arm.pat));
                found.attrs.iter().all(|it| !it.path().is_ident("cfg")).then(|| arms.collect())
            }
            Expr::Block(inner) if inner.attrs.is_empty() => self.in_block(&inner.block),
            Expr::Async(inner) => self.in_block(&inner.block),
            Expr::Try(inner) => self.in_value(&inner.expr),
            _ => None,
        }
    }

    fn is_message(&self, value: &Expr) -> bool {
        match value {
            Expr::Path(path) => !self.is_job && path.path.is_ident(self.argument),
            Expr::Field(field) => {
                let is_of_job =
                    matches!(&*field.base, Expr::Path(it) if it.path.is_ident(self.argument));
                self.is_job && is_of_job && field.member.to_token_stream().to_string() == "msg"
            }
            Expr::Reference(inner) => self.is_message(&inner.expr),
            _ => false,
        }
    }

    /// True for `let Type::Variant(…) = message;`, the usual way with an enum of one variant.
    fn takes_apart(&self, local: &Local) -> bool {
        matches!(local.pat, Pat::TupleStruct(_) | Pat::Struct(_))
            && local
                .init
                .as_ref()
                .is_some_and(|init| init.diverge.is_none() && self.is_message(&init.expr))
    }

    /// True if the name stands for something else after this. `#[async_trait]` writes `let message = message;`.
    fn shadows(&self, local: &Local) -> bool {
        let value = local.init.as_ref().map(|init| &*init.expr);
        let is_same = matches!(value, Some(Expr::Path(path)) if path.path.is_ident(self.argument));
        !(is_same && matches!(local.pat, Pat::Ident(_)))
            && mentions(local.pat.to_token_stream(), self.argument)
    }
}

fn mentions(tokens: TokenStream, name: &Ident) -> bool {
    tokens.into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == *name,
        TokenTree::Group(group) => mentions(group.stream(), name),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}

/// Returns the paths at the top of a pattern, each with a pattern for its fields.
fn variants(pattern: &Pat) -> Vec<(Path, TokenStream)> {
    match pattern {
        Pat::Path(unit) if unit.qself.is_none() => vec![(unit.path.clone(), quote!())],
        Pat::TupleStruct(tuple) if tuple.qself.is_none() => {
            vec![(tuple.path.clone(), quote!((..)))]
        }
        Pat::Struct(fields) if fields.qself.is_none() => {
            vec![(fields.path.clone(), quote!({ .. }))]
        }
        Pat::Ident(named) => match &named.subpat {
            Some((_, inner)) => variants(inner),
            None => vec![(named.ident.clone().into(), quote!())],
        },
        Pat::Or(any) => any.cases.iter().flat_map(variants).collect(),
        Pat::Guard(guarded) => variants(&guarded.pat),
        Pat::Paren(inner) => variants(&inner.pat),
        Pat::Reference(inner) => variants(&inner.pat),
        _ => Vec::new(),
    }
}

/// Returns the last word of a path, unless it is spelled like a binding or a constant.
fn name_of(path: &Path) -> Option<String> {
    let name = path.segments.last()?.ident.unraw().to_string();
    (name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase)).then_some(name)
}

#[cfg(test)]
mod tests {
    use syn::parse_quote;

    use super::*;

    #[test]
    fn a_let_on_the_argument_names_its_variant() {
        let names = |body: Block| {
            namer(&body, &parse_quote!(message), false).to_string().contains("\"Reserve\"")
        };
        assert!(names(parse_quote!({
            let Stock::Reserve(id, _) = message;
        })));
        assert!(!names(parse_quote!({
            let Stock::Reserve(id, _) = another;
        })));
        assert!(!names(parse_quote!({
            let message = decode(message);
            let Stock::Reserve(id, _) = message;
        })));
    }
}
