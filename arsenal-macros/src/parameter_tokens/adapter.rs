//! `#[param(schema = Type, with = module)]`: generates the adapter of an argument whose type lacks a schema, or that serde reads in
//! another format.

use proc_macro2::{Span, TokenStream};
use quote::{ToTokens as _, quote, quote_spanned};
use syn::spanned::Spanned;

use super::{implement, marker_type};
use crate::parameter::{Parameter, inside_option};

/// Generates the implementations for the marker type of the argument.
pub(super) fn items(parameter: &Parameter) -> TokenStream {
    let Parameter { ty, param, .. } = parameter;
    let marker = marker_type(parameter);
    let schema = match &param.schema {
        Some(schema) if inside_option(ty).is_some() && inside_option(schema).is_none() => {
            quote!(::core::option::Option<#schema>)
        }
        Some(schema) => schema.to_token_stream(),
        None => ty.to_token_stream(),
    };
    let (read, write) = match &param.with {
        Some(module) => (
            quote_spanned!(module.span() => #module::deserialize(__deserializer)),
            quote_spanned!(module.span() => #module::serialize(__value, __serializer)),
        ),
        None => (
            quote!(<#ty as __arsenal::serde::Deserialize>::deserialize(__deserializer)),
            quote!(<#ty as __arsenal::serde::Serialize>::serialize(__value, __serializer)),
        ),
    };
    // With the span of the calls, so that these names are found even inside of a macro of the user.
    let span = param.with.as_ref().map_or_else(Span::call_site, Spanned::span);
    let [deserializer, serializer, value] =
        ["__deserializer", "__serializer", "__value"].map(|name| syn::Ident::new(name, span));
    let reading = quote! {
        type Value = #ty;
        type Schema = #schema;
        fn read<'de, __D: __arsenal::serde::Deserializer<'de>>(
            #deserializer: __D,
        ) -> ::core::result::Result<Self::Value, __D::Error> {
            #read
        }
    };
    let writing = quote! {
        fn write<__S: __arsenal::serde::Serializer>(
            #value: &Self::Value,
            #serializer: __S,
        ) -> ::core::result::Result<__S::Ok, __S::Error> {
            #write
        }
    };
    let reading = implement(parameter, "Adapter", &marker, &reading);
    let writing =
        param.default.as_ref().map(|_| implement(parameter, "WritingAdapter", &marker, &writing));
    quote!(#reading #writing)
}
