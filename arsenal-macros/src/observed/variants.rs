//! Generates the closure that names the variant of a message, for the statistics of an actor.
//!
//! The macro cannot see the enum of the messages. So it copies the patterns from the `match` or `let` with
//! which the handler takes its message apart. A message that no pattern names is named by its `Debug`, if it
//! has one.

use proc_macro2::{Ident, Span, TokenStream, TokenTree};
use quote::{ToTokens as _, quote};
use syn::{Attribute, Block, Expr, Item, ItemUse, Local, Pat, Path, Stmt, ext::IdentExt as _};

/// The argument of a handler through which the message arrives.
#[derive(Clone, Copy)]
pub(super) enum Argument<'a> {
    /// The message itself, in an actor.
    Message(&'a Ident),
    /// A job with the message in its field `msg`, in a worker.
    Job(&'a Ident),
}

impl<'a> Argument<'a> {
    const fn name(self) -> &'a Ident {
        match self {
            Self::Message(name) | Self::Job(name) => name,
        }
    }
}

/// Returns a closure from a message to the name of its variant, for the handler with this body.
///
/// A limit applies by the name of its variant. So those in `limited` that the handler does not match are added, and the compiler
/// refuses one that does not exist.
pub(super) fn namer(body: &Block, argument: Argument<'_>, limited: &[&Ident]) -> TokenStream {
    let mut search = Search { argument, imports: Vec::new() };
    let mut arms = Vec::new();
    let mut unmatched = limited.to_vec();
    for Arm { attributes, pattern, .. } in search.in_block(body).unwrap_or_default() {
        for VariantPattern { path, fields } in variants(pattern) {
            let Some(name) = variant_name(&path) else { continue };
            unmatched.retain(|variant| variant.unraw() != name);
            // A variant may exist only under the `cfg` of its arm.
            let conditions = attributes.iter().filter(|attribute| is_cfg(attribute));
            arms.push(quote!(#(#conditions)* #path #fields => ::core::option::Option::Some(#name.into()),));
        }
    }
    let imports = if arms.is_empty() { Vec::new() } else { search.imports };
    let message_type = match argument {
        Argument::Message(_) => quote!(Self::Msg),
        Argument::Job(_) => quote!(Self::Message),
    };
    for variant in unmatched {
        let name = variant.unraw().to_string();
        arms.push(
            quote!(#message_type::#variant { .. } => ::core::option::Option::Some(#name.into()),),
        );
    }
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

/// Returns the bodies of the arms with which a handler matches its message.
pub(super) fn arm_bodies<'a>(body: &'a Block, message: &'a Ident) -> Vec<&'a Expr> {
    let mut search = Search { argument: Argument::Message(message), imports: Vec::new() };
    search.in_block(body).unwrap_or_default().iter().filter_map(|arm| arm.body).collect()
}

/// A pattern with which the handler takes its message apart.
struct Arm<'a> {
    attributes: &'a [Attribute],
    pattern: &'a Pat,
    /// `None` for the pattern of a `let`.
    body: Option<&'a Expr>,
}

/// A pattern that matches one variant, whatever its fields hold.
struct VariantPattern {
    path: Path,
    /// Nothing, `(..)` or `{ .. }`.
    fields: TokenStream,
}

/// A search for a `match` or a `let` on the message, among the statements of a handler that always run.
struct Search<'a> {
    argument: Argument<'a>,
    /// The imports of the blocks around the current statement, which the patterns may need.
    imports: Vec<&'a ItemUse>,
}

impl<'a> Search<'a> {
    /// Returns the patterns of the first statement of a block that takes the message apart.
    fn in_block(&mut self, block: &'a Block) -> Option<Vec<Arm<'a>>> {
        // The closure stands outside of the block, where the names that the block declares are unknown.
        let declares_name = |statement: &Stmt| {
            matches!(statement, Stmt::Item(Item::Type(_) | Item::Const(_) | Item::Mod(_)))
        };
        if block.stmts.iter().any(declares_name) {
            return None;
        }
        let outer_imports = self.imports.len();
        self.imports.extend(block.stmts.iter().filter_map(|statement| match statement {
            Stmt::Item(Item::Use(import)) => Some(import),
            _ => None,
        }));
        for statement in &block.stmts {
            let value = match statement {
                Stmt::Expr(value, _) => Some(value),
                Stmt::Local(local) if local.attrs.iter().any(is_cfg) => None,
                Stmt::Local(local) if self.takes_apart(local) => {
                    return Some(vec![Arm { attributes: &[], pattern: &local.pat, body: None }]);
                }
                Stmt::Local(local) => local.init.as_ref().map(|init| &*init.expr),
                Stmt::Item(_) | Stmt::Macro(_) => None,
            };
            if let Some(arms) = value.and_then(|value| self.in_value(value)) {
                return Some(arms);
            }
            if matches!(statement, Stmt::Local(local) if self.shadows(local)) {
                break;
            }
        }
        self.imports.truncate(outer_imports);
        None
    }

    /// Returns the arms of an expression that is a `match` on the message, or a block with such a statement.
    fn in_value(&mut self, value: &'a Expr) -> Option<Vec<Arm<'a>>> {
        match value {
            Expr::Match(matching) if self.is_message(&matching.expr) => {
                if matching.attrs.iter().any(is_cfg) {
                    return None;
                }
                let arms = matching.arms.iter();
                Some(
                    arms.map(|arm| Arm {
                        attributes: &arm.attrs,
                        pattern: &arm.pat,
                        body: Some(&arm.body),
                    })
                    .collect(),
                )
            }
            Expr::Block(inner) if inner.attrs.is_empty() => self.in_block(&inner.block),
            Expr::Async(inner) => self.in_block(&inner.block),
            Expr::Try(inner) => self.in_value(&inner.expr),
            _ => None,
        }
    }

    /// Returns true if an expression is the message, or a reference to the message.
    fn is_message(&self, value: &Expr) -> bool {
        match (value, self.argument) {
            (Expr::Reference(inner), _) => self.is_message(&inner.expr),
            (_, Argument::Message(message)) => is_variable(value, message),
            (Expr::Field(field), Argument::Job(job)) => {
                is_variable(&field.base, job) && field.member.to_token_stream().to_string() == "msg"
            }
            _ => false,
        }
    }

    /// Returns true for `let Type::Variant(…) = message;`, the usual way with an enum of one variant.
    fn takes_apart(&self, local: &Local) -> bool {
        matches!(local.pat, Pat::TupleStruct(_) | Pat::Struct(_))
            && local
                .init
                .as_ref()
                .is_some_and(|init| init.diverge.is_none() && self.is_message(&init.expr))
    }

    /// Returns true if a `let` gives the name of the argument to another value.
    fn shadows(&self, local: &Local) -> bool {
        let name = self.argument.name();
        // `#[async_trait]` writes `let message = message;`, which changes nothing.
        let is_rebinding = matches!(local.pat, Pat::Ident(_))
            && local.init.as_ref().is_some_and(|init| is_variable(&init.expr, name));
        !is_rebinding && mentions(local.pat.to_token_stream(), name)
    }
}

fn is_cfg(attribute: &Attribute) -> bool {
    attribute.path().is_ident("cfg")
}

/// Returns true if an expression is nothing but the variable `name`.
fn is_variable(value: &Expr, name: &Ident) -> bool {
    matches!(value, Expr::Path(variable) if variable.path.is_ident(name))
}

/// Returns true if `name` occurs among the tokens, at any depth.
pub(super) fn mentions(tokens: TokenStream, name: &Ident) -> bool {
    tokens.into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == *name,
        TokenTree::Group(group) => mentions(group.stream(), name),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}

/// Returns the variants that a pattern names at its top level.
fn variants(pattern: &Pat) -> Vec<VariantPattern> {
    let single = |path: &Path, fields| vec![VariantPattern { path: path.clone(), fields }];
    match pattern {
        Pat::Path(unit) if unit.qself.is_none() => single(&unit.path, quote!()),
        Pat::TupleStruct(tuple) if tuple.qself.is_none() => single(&tuple.path, quote!((..))),
        Pat::Struct(fields) if fields.qself.is_none() => single(&fields.path, quote!({ .. })),
        Pat::Ident(named) => match &named.subpat {
            Some((_, inner)) => variants(inner),
            // An imported unit variant looks like a binding; `variant_name` tells them apart.
            None => single(&named.ident.clone().into(), quote!()),
        },
        Pat::Or(any) => any.cases.iter().flat_map(variants).collect(),
        Pat::Guard(guarded) => variants(&guarded.pat),
        Pat::Paren(inner) => variants(&inner.pat),
        Pat::Reference(inner) => variants(&inner.pat),
        _ => Vec::new(),
    }
}

/// Returns the last word of a path, unless it is spelled like a binding or a constant.
fn variant_name(path: &Path) -> Option<String> {
    let name = path.segments.last()?.ident.unraw().to_string();
    (name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase)).then_some(name)
}

#[cfg(test)]
mod tests {
    use syn::parse_quote;

    use super::*;

    #[test]
    fn a_let_on_the_argument_names_its_variant() {
        let message = parse_quote!(message);
        let names = |body: Block| {
            namer(&body, Argument::Message(&message), &[]).to_string().contains("\"Reserve\"")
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
