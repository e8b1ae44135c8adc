//! `#[observed]`: wraps the callbacks of an actor where they stand, so that they keep the record of the actor.
//!
//! [`defaults`] first adds the callbacks that the actor lacks. [`callback`] then wraps each body, and
//! [`variants`] finds names for the messages. Only the expansion names ractor, so a program may use any version
//! of it.

#![expect(clippy::wildcard_enum_match_arm, reason = "of all syntax, only a few kinds matter")]

mod callback;
mod defaults;
mod limits;
mod own_loop;
mod variants;

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::{
    Attribute, ImplItem, ItemImpl, Path,
    parse::{ParseStream, Parser as _},
    spanned::Spanned as _,
};

use self::{callback::ActorTrait, limits::Limits};
use crate::{errors::Errors, expected, keys};

/// The keys that the attribute accepts.
const KEYS: &[&str] = &["handling", "silence", "backlog", "actors", "ractor", "crate"];

/// The paths of the crates that the expansion names.
struct CratePaths {
    /// The crate that exports the macro, or the value of the key `crate`.
    arsenal: TokenStream,
    /// `::ractor`, or the value of the key `ractor`.
    ractor: TokenStream,
}

/// Returns the `impl` with its callbacks wrapped. After an error, returns the unchanged `impl` and all errors.
///
/// `arsenal` is the path of the crate that exports the macro.
pub(crate) fn expand(
    attribute: &TokenStream,
    item: &TokenStream,
    arsenal: TokenStream,
) -> TokenStream {
    let mut errors = Errors::new();
    let (crate_paths, limits) = read_keys(attribute, arsenal, &mut errors);
    let block = syn::parse2::<ItemImpl>(item.clone()).map_err(|error| {
        syn::Error::new(error.span(), "`#[observed]` belongs on the `impl Actor` of a type")
    });
    let expanded = errors.keep(block).map(|block| match block.trait_ {
        Some(_) => expand_trait_impl(block, &crate_paths, &limits, &mut errors),
        None => expand_inherent_impl(block, attribute, &crate_paths),
    });
    match errors.finish() {
        Ok(()) => quote!(#expanded),
        Err(errors) => quote!(#item #errors),
    }
}

/// Reads the keys of the attribute. `arsenal` is the default for the key `crate`.
fn read_keys(
    attribute: &TokenStream,
    arsenal: TokenStream,
    errors: &mut Errors,
) -> (CratePaths, Limits) {
    let mut limits = Limits::default();
    let mut renamed: Option<Path> = None;
    let mut ractor: Option<Path> = None;
    let parser = |input: ParseStream<'_>| {
        keys::each(input, errors, |key, input, errors| match key.to_string().as_str() {
            "crate" => keys::set(&mut renamed, key, keys::value(input)?),
            "ractor" => keys::set(&mut ractor, key, keys::value(input)?),
            _ => limits
                .read(key, input, errors)
                .unwrap_or_else(|| Err(expected::unknown("key", key, KEYS))),
        });
        Ok(())
    };
    let parsed = parser.parse2(attribute.clone());
    errors.keep(parsed);
    let crate_paths = CratePaths {
        arsenal: renamed.map_or(arsenal, |path| quote!(#path)),
        ractor: ractor.map_or_else(|| quote!(::ractor), |path| quote!(#path)),
    };
    (crate_paths, limits)
}

/// Expands the attribute on an `impl` of `Actor`, `ThreadLocalActor` or `Worker`.
fn expand_trait_impl(
    mut block: ItemImpl,
    crate_paths: &CratePaths,
    limits: &Limits,
    errors: &mut Errors,
) -> TokenStream {
    if let Some(second) = block.attrs.iter().find(|attribute| is_named(attribute, "observed")) {
        errors.at(second.path().span(), "`#[observed]` is given more than once");
    }
    let Some(actor_trait) = implemented_trait(&block) else {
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
    let supervises = block.items.iter().any(handles_child_exits);
    let is_own_loop =
        actor_trait == ActorTrait::Actor && block.items.iter().any(own_loop::is_own_loop);
    defaults::add(&mut block, actor_trait, &crate_paths.ractor);
    for item in &mut block.items {
        if let ImplItem::Fn(function) = item {
            callback::wrap(function, actor_trait, &limits.variants(), errors);
        }
    }
    let limits = limits.constant();
    let CratePaths { arsenal, ractor } = crate_paths;
    let is_in_library = arsenal.to_string().ends_with("arsenal_actors");
    let factory =
        (actor_trait == ActorTrait::Worker).then(|| quote!(use #ractor::factory as __factory;));
    let actor = &block.self_ty;
    let (generics, _, bounds) = block.generics.split_for_impl();
    quote! {
        const _: () = {
            use #arsenal::__private::observed as __arsenal;
            #factory
            __arsenal::ractor_library!(__Ractor, #ractor);
            impl #generics __arsenal::Observed for #actor #bounds {
                const SUPERVISES: bool = #supervises;
                const IS_OWN_LOOP: bool = #is_own_loop;
                const IS_IN_LIBRARY: bool = #is_in_library;
                #limits
            }
            #block
        };
    }
}

/// Returns true if `item` is a `handle_supervisor_evt` that deals with the exit of a child.
fn handles_child_exits(item: &ImplItem) -> bool {
    let ImplItem::Fn(function) = item else { return false };
    if function.sig.ident != "handle_supervisor_evt" {
        return false;
    }
    // `#[ractor::actor]` writes this callback itself, and ends it with an arm that stops the actor.
    // Only the arms before that one are the user's.
    let source = quote!(#function).to_string();
    match source.split_once("__ractor_unhandled_event") {
        Some((arms_of_user, _)) => arms_of_user.contains("ActorTerminated"),
        None => true,
    }
}

/// Returns the trait that a block implements. The associated types decide, because the trait may be imported
/// under another name.
fn implemented_trait(block: &ItemImpl) -> Option<ActorTrait> {
    block.items.iter().find_map(|item| match item {
        ImplItem::Type(named) if named.ident == "Msg" => Some(ActorTrait::Actor),
        ImplItem::Type(named) if named.ident == "Key" => Some(ActorTrait::Worker),
        _ => None,
    })
}

/// Expands the attribute on an `impl` without a trait.
///
/// Such a block is meant for `#[ractor::actor]`, which turns it into an inherent `impl` and an `impl Actor`,
/// and gives the remaining attributes to both.
fn expand_inherent_impl(
    mut block: ItemImpl,
    attribute: &TokenStream,
    crate_paths: &CratePaths,
) -> TokenStream {
    let arsenal = &crate_paths.arsenal;
    if block.attrs.iter().any(|attribute| is_named(attribute, "actor")) {
        // ractor's macro has yet to run. The attribute moves below it, and so reaches the `impl Actor`.
        block.attrs.push(syn::parse_quote!(#[#arsenal::observed(#attribute)]));
        return quote!(#block);
    }
    // Nothing here can be wrapped. The check fails to compile unless an `impl Actor` was wrapped, too.
    let actor = &block.self_ty;
    let (generics, _, bounds) = block.generics.split_for_impl();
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

/// Returns true if the path of an attribute ends with `name`, as `#[ractor::actor]` ends with `actor`.
fn is_named(attribute: &Attribute, name: &str) -> bool {
    attribute.path().segments.last().is_some_and(|last| last.ident == name)
}
