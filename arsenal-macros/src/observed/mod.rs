//! `#[observed]`: wraps the callbacks of an actor in their places. ractor is named only in the crate of the program.

#![expect(clippy::wildcard_enum_match_arm, reason = "of all syntax, only a few kinds matter")]

mod callback;
mod defaults;
mod variants;

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::{
    Attribute, ImplItem, ItemImpl, Path,
    parse::{ParseStream, Parser as _},
    spanned::Spanned as _,
};

use self::callback::Kind;
use crate::{errors::Errors, expected, keys};

const KEYS: &[&str] = &["ractor", "crate"];

/// The paths of the crates that the expansion names.
struct Crates {
    arsenal: TokenStream,
    ractor: TokenStream,
}

/// Returns the `impl` with its callbacks wrapped, or as it is and with all errors. `arsenal` is the crate that exports
/// the macro.
pub(crate) fn expand(
    attribute: &TokenStream,
    item: &TokenStream,
    arsenal: TokenStream,
) -> TokenStream {
    let mut errors = Errors::new();
    let crates = crates(attribute, arsenal, &mut errors);
    let block = syn::parse2::<ItemImpl>(item.clone()).map_err(|error| {
        syn::Error::new(error.span(), "`#[observed]` belongs on the `impl Actor` of a type")
    });
    let expanded = errors.keep(block).map(|block| match block.trait_ {
        Some(_) => of_trait(block, &crates, &mut errors),
        None => of_type(block, attribute, &crates),
    });
    errors.finish().map_or_else(|errors| quote!(#item #errors), |()| quote!(#expanded))
}

fn crates(attribute: &TokenStream, arsenal: TokenStream, errors: &mut Errors) -> Crates {
    let (mut renamed, mut ractor): (Option<Path>, Option<Path>) = (None, None);
    let parser = |input: ParseStream<'_>| {
        keys::each(input, errors, |key, input, _| match key.to_string().as_str() {
            "crate" => keys::set(&mut renamed, key, keys::value(input)?),
            "ractor" => keys::set(&mut ractor, key, keys::value(input)?),
            _ => Err(expected::unknown("key", key, KEYS)),
        });
        Ok(())
    };
    let parsed = parser.parse2(attribute.clone());
    errors.keep(parsed);
    Crates {
        arsenal: renamed.map_or(arsenal, |path| quote!(#path)),
        ractor: ractor.map_or_else(|| quote!(::ractor), |path| quote!(#path)),
    }
}

fn of_trait(mut block: ItemImpl, crates: &Crates, errors: &mut Errors) -> TokenStream {
    if let Some(second) = block.attrs.iter().find(|attribute| is_called(attribute, "observed")) {
        errors.at(second.path().span(), "`#[observed]` is given more than once");
    }
    let Some(kind) = kind_of(&block) else {
        let message = "`#[observed]` is for an `impl` of ractor's `Actor`, `ThreadLocalActor` or `Worker`, \
                       with its `type Msg` or `type Key`";
        errors.at(block.self_ty.span(), message);
        return TokenStream::new();
    };
    if let Some(item) = block.items.iter().find(|item| matches!(item, ImplItem::Macro(_))) {
        let message = "`#[observed]` cannot see the callbacks that a macro writes; let the macro write the whole \
                       `impl`, with the attribute";
        errors.at(item.span(), message);
    }
    let supervises = block.items.iter().any(handles_ends);
    defaults::add(&mut block, kind, &crates.ractor);
    for item in &mut block.items {
        if let ImplItem::Fn(function) = item {
            callback::wrap(function, kind, errors);
        }
    }
    let Crates { arsenal, ractor } = crates;
    let factory = (kind == Kind::Worker).then(|| quote!(use #ractor::factory as __factory;));
    let (actor, (generics, _, bounds)) = (&block.self_ty, block.generics.split_for_impl());
    quote! {
        const _: () = {
            use #arsenal::__private::observed as __arsenal;
            #factory
            __arsenal::ractor_library!(__Ractor, #ractor);
            impl #generics __arsenal::Observed for #actor #bounds {
                const SUPERVISES: bool = #supervises;
            }
            #block
        };
    }
}

/// Returns true for a callback that takes the end of a child. The one that `#[ractor::actor]` writes ends with an arm
/// that stops the actor, so only the arms before it count.
fn handles_ends(item: &ImplItem) -> bool {
    let ImplItem::Fn(function) = item else { return false };
    function.sig.ident == "handle_supervisor_evt"
        && (quote!(#function).to_string().split_once("__ractor_unhandled_event"))
            .is_none_or(|(own, _)| own.contains("ActorTerminated"))
}

/// Decides by the associated types, because the trait may be imported under another name.
fn kind_of(block: &ItemImpl) -> Option<Kind> {
    block.items.iter().find_map(|item| match item {
        ImplItem::Type(named) if named.ident == "Msg" => Some(Kind::Actor),
        ImplItem::Type(named) if named.ident == "Key" => Some(Kind::Worker),
        _ => None,
    })
}

/// Expands on an `impl` without a trait. `#[ractor::actor]` turns that into two, and gives its attributes to both.
fn of_type(mut block: ItemImpl, attribute: &TokenStream, crates: &Crates) -> TokenStream {
    let arsenal = &crates.arsenal;
    if block.attrs.iter().any(|attribute| is_called(attribute, "actor")) {
        block.attrs.push(syn::parse_quote!(#[#arsenal::observed(#attribute)]));
        return quote!(#block);
    }
    let (actor, (generics, _, bounds)) = (&block.self_ty, block.generics.split_for_impl());
    let assertion = quote_spanned!(actor.span() => assert_observed::<#actor>());
    quote! {
        #block
        const _: () = {
            #[allow(dead_code)]
            fn check #generics () #bounds {
                #arsenal::__private::observed::#assertion;
            }
        };
    }
}

fn is_called(attribute: &Attribute, name: &str) -> bool {
    attribute.path().segments.last().is_some_and(|last| last.ident == name)
}
