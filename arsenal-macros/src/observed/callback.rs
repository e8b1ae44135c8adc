//! Wraps the body of one callback. Its signature stays, as other attributes name its arguments.

use proc_macro2::{Ident, Span, TokenStream};
use quote::{format_ident, quote};
use syn::{Block, Expr, FnArg, ImplItemFn, Pat, ReturnType, Signature, Stmt, parse_quote};

use super::variants;
use crate::errors::Errors;

/// The trait that is implemented.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// `Actor` or `ThreadLocalActor`.
    Actor,
    Worker,
}

/// The way in which a callback is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Async,
    /// As `#[async_trait]` leaves it, if that stands above.
    Boxed,
    /// It returns `impl Future`.
    Opaque,
}

impl Form {
    pub(super) fn of(signature: &Signature) -> Self {
        if signature.asyncness.is_some() {
            Self::Async
        } else if signature.generics.lifetimes().any(|it| it.lifetime.ident == "async_trait") {
            Self::Boxed
        } else {
            Self::Opaque
        }
    }
}

/// Wraps a function if it is a callback.
pub(super) fn wrap(function: &mut ImplItemFn, kind: Kind, errors: &mut Errors) {
    let name = function.sig.ident.to_string();
    let expected: &[&str] = match (name.as_str(), kind) {
        ("pre_start", Kind::Actor) => &["myself", "arguments"],
        ("post_start" | "post_stop", Kind::Actor) => &["myself", "state"],
        ("handle", Kind::Actor) => &["myself", "message", "state"],
        ("handle_supervisor_evt", _) => &["myself", "event", "state"],
        ("pre_start", Kind::Worker) => &["wid", "factory", "arguments"],
        ("post_start" | "post_stop", Kind::Worker) => &["wid", "factory", "state"],
        ("handle", Kind::Worker) => &["wid", "factory", "job", "state"],
        _ => return,
    };
    if function.sig.inputs.len() != expected.len() + 1 {
        let message = format!("`{name}` takes `(&self, {})`", expected.join(", "));
        return errors.at(function.sig.ident.span(), message);
    }
    // The wrapper looks at all arguments but the last.
    let mut patterns = TokenStream::new();
    let inputs = function.sig.inputs.iter_mut().skip(1).take(expected.len() - 1).enumerate();
    let names: Vec<Ident> =
        inputs.filter_map(|(place, input)| name_of(input, place, &mut patterns)).collect();
    let form = Form::of(&function.sig);
    let inner = inner_block(function, form);
    let begin = begin(&name, kind, &names, inner.unwrap_or(&function.block));
    let body = body(function, inner, &patterns);
    let [call, outcome] = ["__call", "__outcome"].map(|it| Ident::new(it, Span::mixed_site()));
    let run = match (name.as_str(), kind) {
        ("handle", Kind::Actor) => quote!(#call.run(#body).await),
        ("handle", Kind::Worker) => quote! {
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

/// Returns the name of an argument. If it has a pattern instead, gives it one, and adds the pattern to the body.
fn name_of(input: &mut FnArg, place: usize, patterns: &mut TokenStream) -> Option<Ident> {
    let FnArg::Typed(typed) = input else { return None };
    if let Pat::Ident(named) = &*typed.pat
        && named.by_ref.is_none()
        && named.subpat.is_none()
    {
        return Some(named.ident.clone());
    }
    let name = format_ident!("__argument_{place}", span = Span::mixed_site());
    // In parentheses, because `#[tracing::instrument]` would record a plain name.
    let pattern = std::mem::replace(&mut *typed.pat, parse_quote!((#name)));
    if !matches!(pattern, Pat::Wild(_)) {
        patterns.extend(quote!(let #pattern = #name;));
    }
    Some(name)
}

/// Returns the block of `Box::pin(async move { … })`, so that it is not boxed a second time.
fn inner_block(function: &ImplItemFn, form: Form) -> Option<&Block> {
    let [Stmt::Expr(Expr::Call(call), None)] = function.block.stmts.as_slice() else { return None };
    match (form, call.args.first()) {
        (Form::Boxed, Some(Expr::Async(inner))) => Some(&inner.block),
        _ => None,
    }
}

/// Returns the code of the program as a future that does nothing before it is polled.
fn body(function: &ImplItemFn, inner: Option<&Block>, patterns: &TokenStream) -> TokenStream {
    let statements = &inner.unwrap_or(&function.block).stmts;
    match (Form::of(&function.sig), &function.sig.output) {
        (Form::Async, ReturnType::Type(_, output)) => {
            // An `async` block has no place for its type, which `?` and coercions need.
            let never = Ident::new("__never", Span::mixed_site());
            let block = &function.block;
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

/// Returns the expression that finds the record, before the body runs.
fn begin(name: &str, kind: Kind, arguments: &[Ident], body: &Block) -> TokenStream {
    let callback = match name {
        "post_start" => quote!(__arsenal::Callback::PostStart),
        "post_stop" => quote!(__arsenal::Callback::PostStop),
        _ => quote!(__arsenal::Callback::HandleSupervisorEvt),
    };
    match (kind, name, arguments) {
        (Kind::Actor, "pre_start", [myself, ..]) => {
            quote!(__arsenal::Call::pre_start::<__Ractor, Self, Self::Msg, Self::State>(&#myself))
        }
        (Kind::Actor, "handle", [myself, message]) => {
            let name = variants::namer(body, message, false);
            quote!(__arsenal::Receipt::of::<__Ractor, _>(&#myself, &#message, #name))
        }
        (Kind::Actor, _, [myself, ..]) | (_, "handle_supervisor_evt", [myself, ..]) => {
            quote!(__arsenal::Call::later::<__Ractor>(&#myself, #callback))
        }
        (_, _, [wid, factory, rest @ ..]) => {
            let worker = quote!(__arsenal::Worker::<__Ractor> { factory: #factory, number: #wid });
            match (name, rest) {
                ("pre_start", _) => quote!(#worker.pre_start::<Self, Self::Message, Self::State>(
                    ::core::any::TypeId::of::<__factory::WorkerMessage<Self::Key, Self::Message>>(),
                )),
                ("handle", [job]) => {
                    let name = variants::namer(body, job, true);
                    quote!(#worker.receipt(&#job.msg, #name))
                }
                _ => quote!(#worker.later(#callback)),
            }
        }
        // Only a second `self` has no name, and the compiler refuses that.
        _ => quote!(()),
    }
}
