//! Assertions about arguments that would compile, but not do what their author means: a caller that clients could send, and a
//! file in a place that cannot hold one. Only the compiler knows what a type is.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::{Type, spanned::Spanned as _};

use super::check::Operation;
use crate::parameter::{
    Parameter, Place, inside_option, is_last_segment, is_spelled_single, is_spelled_upload,
};

const SENT_CALLER: &str = "this type is an `Identity`, but clients could send any value here: mark the argument \
     `#[caller]`; if clients do send it, say so with `#[param(name = \"…\")]`";

const SHARED_CALLER: &str =
    "this type is an `Identity`, which differs for each request: write `#[caller]`, not `#[state]`";

const FILE_OUTSIDE_BODY: &str =
    "an `Upload` is a part of the body: use `post`, `put` or `patch`, and name no other place";

const FILES_AS_BODY: &str =
    "a body is one file: remove `body`, and the files are parts of a multipart form";

/// Generates the assertions.
pub(super) fn assertions(operation: &Operation) -> TokenStream {
    let of_states =
        operation.states.iter().map(|ty| refusal(ty, &quote!(IS_CALLER), SHARED_CALLER));
    of_states.chain(operation.parameters.iter().filter_map(of_parameter)).collect()
}

fn of_parameter(Parameter { ty, place, param, .. }: &Parameter) -> Option<TokenStream> {
    let required = inside_option(ty).unwrap_or(ty);
    let is_list = is_last_segment(required, "Vec");
    if is_spelled_upload(ty) {
        let message = match place {
            Place::Path | Place::Query | Place::Header | Place::Cookie => FILE_OUTSIDE_BODY,
            Place::WholeBody if is_list => FILES_AS_BODY,
            Place::Body | Place::WholeBody | Place::RawBody => return None,
        };
        return Some(refusal(ty, &quote!(IS_UPLOAD), message));
    }
    let is_declared =
        param.place.is_some() || param.flatten.is_some() || param.given().next().is_some();
    let may_be_caller = !is_declared && !is_list && !is_spelled_single(required);
    may_be_caller.then(|| refusal(required, &quote!(IS_SENDABLE_CALLER), SENT_CALLER))
}

/// Generates a constant that fails to compile if a constant of `TypeProbe` is true for a type.
fn refusal(ty: &Type, question: &TokenStream, message: &str) -> TokenStream {
    let answer = quote!(<__arsenal::TypeProbe<#ty>>::#question);
    let assertion = quote_spanned!(ty.span() => ::core::assert!(!#answer, #message));
    quote! {
        const _: () = {
            use __arsenal::OrdinaryType as _;
            #assertion
        };
    }
}
