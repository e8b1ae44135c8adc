//! Wraps the body of one callback: the wrapper finds the record of the actor, and runs the body through it.
//!
//! The signature stays, because other attributes, such as `#[tracing::instrument]`, name the arguments.

use proc_macro2::{Ident, Span, TokenStream};
use quote::{format_ident, quote, quote_spanned};
use syn::{Block, Expr, FnArg, ImplItemFn, Pat, ReturnType, Signature, Stmt, parse_quote};

use super::variants::{self, Argument};
use crate::errors::Errors;

/// The trait of ractor that an `impl` implements.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ActorTrait {
    /// `Actor` or `ThreadLocalActor`.
    Actor,
    /// The `Worker` of a factory.
    Worker,
}

/// The way in which a callback is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// An `async fn`.
    Async,
    /// A function that returns a boxed future, as `#[async_trait]` leaves it if that attribute stands above.
    Boxed,
    /// A function that returns `impl Future`.
    Opaque,
}

impl Form {
    /// Recognises the form of a callback. `#[async_trait]` is known by the lifetime that it adds.
    pub(super) fn of(signature: &Signature) -> Self {
        if signature.asyncness.is_some() {
            Self::Async
        } else if signature
            .generics
            .lifetimes()
            .any(|parameter| parameter.lifetime.ident == "async_trait")
        {
            Self::Boxed
        } else {
            Self::Opaque
        }
    }
}

/// Returns the arguments that a callback takes after `&self`; `None` if the trait has no such callback.
fn expected_arguments(name: &str, actor_trait: ActorTrait) -> Option<&'static [&'static str]> {
    Some(match (name, actor_trait) {
        ("pre_start", ActorTrait::Actor) => &["myself", "arguments"],
        ("post_start" | "post_stop", ActorTrait::Actor) => &["myself", "state"],
        ("handle", ActorTrait::Actor) => &["myself", "message", "state"],
        ("handle_supervisor_evt", _) => &["myself", "event", "state"],
        ("pre_start", ActorTrait::Worker) => &["wid", "factory", "arguments"],
        ("post_start" | "post_stop", ActorTrait::Worker) => &["wid", "factory", "state"],
        ("handle", ActorTrait::Worker) => &["wid", "factory", "job", "state"],
        _ => return None,
    })
}

/// Wraps the body of a callback. Any other function stays unchanged. `limited` are the variants that have limits.
pub(super) fn wrap(
    function: &mut ImplItemFn,
    actor_trait: ActorTrait,
    limited: &[&Ident],
    errors: &mut Errors,
) {
    let name = function.sig.ident.to_string();
    let Some(expected) = expected_arguments(&name, actor_trait) else { return };
    if function.sig.inputs.len() != expected.len() + 1 {
        let message = format!("`{name}` takes `(&self, {})`", expected.join(", "));
        return errors.at(function.sig.ident.span(), message);
    }
    // The wrapper refers to all arguments but the last, so these need names.
    let mut patterns = TokenStream::new();
    let inputs = function.sig.inputs.iter_mut().skip(1).take(expected.len() - 1).enumerate();
    let names: Vec<Ident> = inputs
        .filter_map(|(position, input)| ensure_named(input, position, &mut patterns))
        .collect();
    let form = Form::of(&function.sig);
    let inner = boxed_async_block(function, form);
    let begin = begin_call(&name, actor_trait, &names, inner.unwrap_or(&function.block), limited);
    let body = body_as_future(function, inner, &patterns);
    let call = Ident::new("__call", Span::mixed_site());
    let outcome = Ident::new("__outcome", Span::mixed_site());
    let run = match (name.as_str(), actor_trait) {
        ("handle", ActorTrait::Actor) => quote!(#call.run(#body).await),
        ("handle", ActorTrait::Worker) => quote! {
            let mut #outcome = ::core::option::Option::None;
            #call.run_job(&mut #outcome, #body).await?;
            __arsenal::Receipt::key_of_job(#outcome)
        },
        _ => quote!(let #outcome = #call.run(#body).await; #call.finish(#outcome)),
    };
    let wrapped = quote! {
        #[allow(clippy::used_underscore_binding)]
        let #call = #begin;
        #run
    };
    function.block = match form {
        Form::Async => parse_quote!({ #wrapped }),
        Form::Boxed => parse_quote!({ ::std::boxed::Box::pin(async move { #wrapped }) }),
        Form::Opaque => parse_quote!({ async move { #wrapped } }),
    };
}

/// Returns the name of an argument; `None` for `self`.
///
/// An argument that is a pattern gets a generated name, and `patterns` gets the `let` that takes it apart in
/// the body.
fn ensure_named(input: &mut FnArg, position: usize, patterns: &mut TokenStream) -> Option<Ident> {
    let FnArg::Typed(typed) = input else { return None };
    if let Pat::Ident(named) = &*typed.pat
        && named.by_ref.is_none()
        && named.subpat.is_none()
    {
        return Some(named.ident.clone());
    }
    let name = format_ident!("__argument_{position}", span = Span::mixed_site());
    // In parentheses, because `#[tracing::instrument]` would record a plain name.
    let pattern = std::mem::replace(&mut *typed.pat, parse_quote!((#name)));
    if !matches!(pattern, Pat::Wild(_)) {
        patterns.extend(quote!(let #pattern = #name;));
    }
    Some(name)
}

/// Returns the inner block if the body is `Box::pin(async move { … })`, so that the body is not boxed a second
/// time.
pub(super) fn boxed_async_block(function: &ImplItemFn, form: Form) -> Option<&Block> {
    let [Stmt::Expr(Expr::Call(call), None)] = function.block.stmts.as_slice() else { return None };
    match (form, call.args.first()) {
        (Form::Boxed, Some(Expr::Async(inner))) => Some(&inner.block),
        _ => None,
    }
}

/// Returns the user's code as a future that does nothing before it is polled.
///
/// `inner` is the result of [`boxed_async_block`]. `patterns` are the statements from [`ensure_named`].
fn body_as_future(
    function: &ImplItemFn,
    inner: Option<&Block>,
    patterns: &TokenStream,
) -> TokenStream {
    let statements = &inner.unwrap_or(&function.block).stmts;
    match (Form::of(&function.sig), &function.sig.output) {
        (Form::Async, ReturnType::Type(_, output)) => {
            // An `async` block has no place for its type, which `?` and coercions need. A `return` that is never reached
            // tells the compiler that type.
            let never = Ident::new("__never", Span::mixed_site());
            // The braces stay at their place for error messages, but count as the macro's. Otherwise the compiler would call
            // those of a body on one line unnecessary.
            let braces = function.block.brace_token.span.join().resolved_at(Span::mixed_site());
            let block = quote_spanned!(braces=> { #(#statements)* });
            quote!(async move {
                if let ::core::option::Option::Some(#never) = ::core::option::Option::None::<#output> {
                    return #never;
                }
                #patterns
                #block
            })
        }
        (Form::Async, ReturnType::Default) => quote!(async move { #patterns #(#statements)* }),
        (Form::Boxed, _) if inner.is_some() => quote!(async move { #patterns #(#statements)* }),
        (Form::Boxed, output) => {
            quote!(async move { __arsenal::once(move || #output { #patterns #(#statements)* }).await })
        }
        (Form::Opaque, _) => {
            quote!(async move { __arsenal::once(move || { #patterns #(#statements)* }).await })
        }
    }
}

/// Returns the expression that finds the record of the actor before the body of the callback `name` runs.
fn begin_call(
    name: &str,
    actor_trait: ActorTrait,
    arguments: &[Ident],
    body: &Block,
    limited: &[&Ident],
) -> TokenStream {
    let callback = match name {
        "post_start" => quote!(__arsenal::Callback::PostStart),
        "post_stop" => quote!(__arsenal::Callback::PostStop),
        _ => quote!(__arsenal::Callback::HandleSupervisorEvt),
    };
    match (actor_trait, name, arguments) {
        (ActorTrait::Actor, "pre_start", [myself, ..]) => {
            quote!(__arsenal::Call::pre_start::<__Ractor, Self, Self::Msg, Self::State>(&#myself))
        }
        (ActorTrait::Actor, "handle", [myself, message]) => {
            let namer = variants::namer(body, Argument::Message(message), limited);
            quote!(__arsenal::Receipt::of::<__Ractor, _>(&#myself, &#message, #namer))
        }
        (ActorTrait::Actor, _, [myself, ..]) | (_, "handle_supervisor_evt", [myself, ..]) => {
            quote!(__arsenal::Call::later::<__Ractor>(&#myself, #callback))
        }
        (_, _, [wid, factory, rest @ ..]) => {
            let worker = quote!(__arsenal::Worker::<__Ractor> { factory: #factory, number: #wid });
            match (name, rest) {
                ("pre_start", _) => quote!(#worker.pre_start::<Self, Self::Message, Self::State>(
                    ::core::any::TypeId::of::<__factory::WorkerMessage<Self::Key, Self::Message>>(),
                )),
                ("handle", [job]) => {
                    let namer = variants::namer(body, Argument::Job(job), limited);
                    quote!(#worker.receipt(&#job.msg, #namer))
                }
                _ => quote!(#worker.later(#callback)),
            }
        }
        // Only a second `self` has no name, and the compiler refuses that.
        _ => quote!(()),
    }
}
