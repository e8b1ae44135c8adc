//! Recognises a handler that sends its actor the next message, as loops that accept, read or poll do.
//!
//! Such an actor is never idle by design. At run time, ractor does not tell who has sent a message.

use proc_macro2::{Ident, Span, TokenStream, TokenTree};
use quote::ToTokens as _;
use syn::{Expr, FnArg, ImplItem, Pat, Signature};

use super::{
    callback::{Form, boxed_async_block},
    variants::{arm_bodies, mentions},
};

/// Returns true for a `handle` that sends to its own actor: outside of its `match`, or in each arm that awaits anything.
pub(super) fn is_own_loop(item: &ImplItem) -> bool {
    let ImplItem::Fn(function) = item else { return false };
    let Some(myself) = argument(&function.sig, 1).filter(|_| function.sig.ident == "handle") else {
        return false;
    };
    let body = boxed_async_block(function, Form::of(&function.sig)).unwrap_or(&function.block);
    let arms = argument(&function.sig, 2).map_or_default(|message| arm_bodies(body, message));

    let sends_of = |arm: &&Expr| count_sends(arm.to_token_stream(), myself);
    let awaits =
        |arm: &&Expr| mentions(arm.to_token_stream(), &Ident::new("await", Span::call_site()));
    let sends_in_arms: usize = arms.iter().map(sends_of).sum();
    if count_sends(body.to_token_stream(), myself) > sends_in_arms {
        return true;
    }
    arms.iter().any(awaits) && arms.iter().all(|arm| !awaits(arm) || sends_of(arm) > 0)
}

/// Returns the name of an argument, unless it is a pattern.
fn argument(signature: &Signature, position: usize) -> Option<&Ident> {
    let FnArg::Typed(typed) = signature.inputs.get(position)? else { return None };
    let Pat::Ident(named) = &*typed.pat else { return None };
    Some(&named.ident)
}

/// Counts `myself.cast`, `myself.send_message` and `cast!(myself, …)`, at any depth.
fn count_sends(tokens: TokenStream, myself: &Ident) -> usize {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    let is_myself = |token: &TokenTree| matches!(token, TokenTree::Ident(name) if name == myself);
    let is_send = |window: &&[TokenTree]| match window {
        [receiver, TokenTree::Punct(_), TokenTree::Ident(method)] => {
            is_myself(receiver) && (method == "cast" || method == "send_message")
        }
        [TokenTree::Ident(name), TokenTree::Punct(_), TokenTree::Group(arguments)] => {
            name == "cast" && arguments.stream().into_iter().next().as_ref().is_some_and(is_myself)
        }
        _ => false,
    };
    let nested = tokens.iter().map(|token| match token {
        TokenTree::Group(group) => count_sends(group.stream(), myself),
        _ => 0,
    });
    tokens.windows(3).filter(is_send).count() + nested.sum::<usize>()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_handler_that_always_goes_on_is_a_loop() {
        for (body, expected) in [
            ("accept().await; this.cast(Next)", true),
            ("match message { A => a().await, B => b().await }; cast!(this, A)", true),
            ("match message { A => { a().await; this.send_message(A) } Stop => stop() }", true),
            ("match message { Tick => this.cast(Tick), Store => store().await }", false),
            ("match message { Tick => this.cast(Tick), Add => compute() }", false),
            ("store().await; other.cast(this); this.send_after(PAUSE, next)", false),
        ] {
            let handler = format!("async fn handle(&self, this: R, message: M, _: S) {{ {body} }}");
            assert_eq!(is_own_loop(&syn::parse_str(&handler).unwrap()), expected, "{body}");
        }
    }
}
