//! The callbacks that an actor leaves at their defaults, and that its record needs.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{ImplItem, ImplItemFn, ItemImpl, parse_quote};

use super::callback::{Form, Kind};

/// Adds them as ractor has them, in the form of the others. The default of `handle_supervisor_evt` can neither hang nor
/// fail, and stays ractor's.
pub(super) fn add(block: &mut ItemImpl, kind: Kind, ractor: &TokenStream) {
    let functions = || {
        block.items.iter().filter_map(|item| match item {
            ImplItem::Fn(function) => Some(function),
            _ => None,
        })
    };
    let is_boxed = functions().any(|function| Form::of(&function.sig) == Form::Boxed);
    let missing: Vec<ImplItem> = ["post_start", "handle", "post_stop"]
        .into_iter()
        .filter_map(|name| {
            let own = functions().filter(|function| function.sig.ident == name);
            let conditions: Vec<_> = own.map(condition).collect::<Option<_>>()?;
            let default = default(name, kind, is_boxed, ractor);
            let unless =
                (!conditions.is_empty()).then(|| quote!(#[cfg(not(any(#(#conditions),*)))]));
            Some(parse_quote!(#unless #default))
        })
        .collect();
    block.items.extend(missing);
}

/// Returns the condition under which a function is compiled; `None` if it always is.
fn condition(function: &ImplItemFn) -> Option<TokenStream> {
    let lists = function.attrs.iter().filter_map(|attribute| attribute.meta.require_list().ok());
    let all: Vec<_> =
        lists.filter(|list| list.path.is_ident("cfg")).map(|list| &list.tokens).collect();
    (!all.is_empty()).then(|| quote!(all(#(#all),*)))
}

fn default(name: &str, kind: Kind, is_boxed: bool, ractor: &TokenStream) -> ImplItem {
    // The lifetimes that `#[async_trait]` gives to the references, in their order.
    let lifetimes = [quote!('life0), quote!('life1), quote!('life2)];
    let lifetimes = lifetimes.get(..if kind == Kind::Worker { 3 } else { 2 }).unwrap_or_default();
    let named = |lifetime: Option<&TokenStream>| lifetime.filter(|_| is_boxed).cloned();
    let (of_self, of_factory, of_state) =
        (named(lifetimes.first()), named(lifetimes.get(1)), named(lifetimes.last()));
    let first = match kind {
        Kind::Actor => quote!(_: #ractor::ActorRef<Self::Msg>),
        Kind::Worker => quote! {
            _: #ractor::factory::WorkerId,
            _: &#of_factory #ractor::ActorRef<#ractor::factory::FactoryMessage<Self::Key, Self::Message>>
        },
    };
    let (message, output, value) = match (name, kind) {
        ("handle", Kind::Actor) => (quote!(_: Self::Msg,), quote!(()), quote!(())),
        ("handle", Kind::Worker) => (
            quote!(job: #ractor::factory::Job<Self::Key, Self::Message>,),
            quote!(Self::Key),
            quote!(job.key),
        ),
        _ => (quote!(), quote!(()), quote!(())),
    };
    let name = format_ident!("{name}");
    let inputs = quote!(&#of_self self, #first, #message _: &#of_state mut Self::State);
    let output = quote!(::core::result::Result<#output, #ractor::ActorProcessingErr>);
    let body = quote!(::core::result::Result::Ok(#value));
    if !is_boxed {
        return parse_quote!(async fn #name(#inputs) -> #output { #body });
    }
    parse_quote! {
        fn #name<#(#lifetimes,)* 'async_trait>(#inputs) -> ::core::pin::Pin<::std::boxed::Box<
            dyn ::core::future::Future<Output = #output> + ::core::marker::Send + 'async_trait,
        >>
        where
            #(#lifetimes: 'async_trait,)*
            Self: 'async_trait,
        {
            ::std::boxed::Box::pin(async move { #body })
        }
    }
}
