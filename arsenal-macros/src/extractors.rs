//! The messages for those who write the extractors of axum by habit.

use proc_macro2::TokenStream;
use quote::{ToTokens as _, quote, quote_spanned};
use syn::{Type, spanned::Spanned as _};

use crate::parameter::{first_argument, is_last_segment};

/// The extractors without a generic argument, each with what to write instead.
const PLAIN: [(&str, &str); 3] = [
    ("HeaderMap", "write `#[param(header)] name: String` for each header"),
    ("CookieJar", "write `#[param(cookie)] name: String` for each cookie"),
    ("Multipart", "write `name: Upload` for each file, and a plain argument for each other field"),
];

/// The extractors with a generic argument.
const GENERIC: [(&str, &str); 7] = [
    ("Json", "write `#[param(body)] name: T`"),
    ("Form", "write `#[param(body)] name: T`, and add `accepts(form)` to the attribute"),
    ("Query", "write `#[param(flatten)] name: T`, or one argument for each parameter"),
    ("Path", "write one argument for each capture, with its name"),
    ("TypedHeader", "write `#[param(header)] name: String`"),
    ("State", "write `#[state] name: T`"),
    ("Extension", "write `#[state] name: T`, `#[caller] name: T` or `#[per_request] name: T`"),
];

/// Returns the message for a type that is spelled like an extractor.
pub(crate) fn advice(ty: &Type) -> Option<String> {
    let known: &[_] = if first_argument(ty).is_some() { &GENERIC } else { &PLAIN };
    let (_, instead) = known.iter().find(|(name, _)| is_last_segment(ty, name))?;
    Some(format!("Arsenal has no extractors: {instead}"))
}

/// Generates the type of a parameter. A program may have a type of its own with the name of an extractor, so the compiler gives
/// the advice only if the type cannot be a parameter.
pub(crate) fn guarded(ty: &Type) -> TokenStream {
    let Some(advice) = advice(ty) else { return ty.to_token_stream() };
    let message = format!("{advice}; a type of your own derives `Deserialize` and `JsonSchema`");
    let is_argument = quote!(<__arsenal::TypeProbe<#ty>>::IS_ARGUMENT);
    let assertion = quote_spanned!(ty.span() => ::core::assert!(#is_argument, #message));
    quote! {
        <#ty as __arsenal::Asserted<{
            use __arsenal::OrdinaryType as _;
            #assertion;
            true
        }>>::Itself
    }
}
