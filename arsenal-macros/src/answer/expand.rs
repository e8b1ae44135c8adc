//! Generates the implementation for a type of answer: its responses as a constant, and the conversion to a reply.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{DeriveInput, parse_quote, parse_quote_spanned};

use super::check::{AnswerType, Case, Part, Role};
use crate::{
    parameter::inside_option,
    parameter_tokens::{optional, own},
};

pub(super) fn expand(input: &DeriveInput, answer: &AnswerType) -> TokenStream {
    let ident = &input.ident;
    let core = answer.core.as_ref().map_or_else(|| quote!(::arsenal_core), |core| quote!(#core));
    let mut generics = input.generics.clone();
    if input.generics.type_params().next().is_some() {
        let predicates = &mut generics.make_where_clause().predicates;
        predicates.push(parse_quote!(Self: ::core::marker::Send + 'static));
        let bodies =
            answer.cases.iter().filter(|case| case.content_type.is_none()).filter_map(body);
        predicates.extend(bodies.map(|Part { ty, .. }| -> syn::WherePredicate {
            parse_quote!(#ty: __arsenal::IntoReply)
        }));
    } else if input.generics.params.is_empty() {
        let is_json = quote!({
            use __arsenal::OrdinaryType as _;
            <__arsenal::TypeProbe<#ident>>::IS_JSON
        });
        let bound = parse_quote_spanned!(ident.span() => #ident: __arsenal::TypedAnswer<#is_json>);
        generics.make_where_clause().predicates.push(bound);
    }
    let mark = input
        .generics
        .params
        .is_empty()
        .then(|| quote!(impl __arsenal::TypedAnswer<false> for #ident {}));
    let (parameters, arguments, conditions) = generics.split_for_impl();
    let cases = answer.cases.iter().map(description);
    let arms = answer.cases.iter().map(arm);
    quote! {
        const _: () = {
            use #core::__private as __arsenal;
            #mark
            #[automatically_derived]
            impl #parameters __arsenal::IntoReply for #ident #arguments #conditions {
                const SHAPE: &'static __arsenal::AnswerShape = &__arsenal::AnswerShape::Cases(&[#(#cases),*]);

                fn into_reply(self) -> ::core::result::Result<__arsenal::Reply, __arsenal::OperationError> {
                    match self { #(#arms)* }
                }
            }
        };
    }
}

fn body(case: &Case) -> Option<&Part> {
    case.parts.iter().find(|part| part.role == Role::Body)
}

/// Generates the `AnswerCase`.
fn description(case: &Case) -> TokenStream {
    let status = optional(case.status.map(|status| quote!(#status)));
    let text = &case.description;
    let headers = case.parts.iter().filter(|part| part.role != Role::Body).map(|Part { ty, role, name, description, .. }| {
        let schema = (*role == Role::Header).then(|| quote!(<#ty as __arsenal::HeaderField>::SCHEMA));
        let schema = optional(schema);
        let is_required = inside_option(ty).is_none();
        quote!(__arsenal::AnswerHeader { name: #name, description: #description, schema: #schema, is_required: #is_required })
    });
    let body = match (body(case), &case.content_type) {
        (None, _) => quote!(&__arsenal::AnswerShape::Empty),
        (Some(Part { ty, .. }), None) => quote!(<#ty as __arsenal::IntoReply>::SHAPE),
        (Some(Part { ty, .. }), Some(media_type)) => {
            quote!(&__arsenal::raw_shape(<#ty as __arsenal::RawContent>::IS_DOWNLOAD, #media_type))
        }
    };
    quote!(__arsenal::AnswerCase { status: #status, description: #text, headers: &[#(#headers),*], body: #body })
}

/// Generates the arm of `into_reply` for a case. The types are named as in [`description`], so that rustc reports each once.
fn arm(case: &Case) -> TokenStream {
    let reply = own("__reply");
    let mut encoded_body = quote!(__arsenal::IntoReply::into_reply(__arsenal::Empty));
    let mut bindings = Vec::new();
    let mut steps: Vec<TokenStream> =
        case.status.iter().map(|status| quote!(#reply.set_status(#status);)).collect();
    for (index, Part { member, ty, role, name, .. }) in case.parts.iter().enumerate() {
        let value = own(&format!("__value_{index}"));
        bindings.push(quote!(#member: #value));
        match (role, &case.content_type) {
            (Role::Body, None) => {
                encoded_body = quote!(<#ty as __arsenal::IntoReply>::into_reply(#value));
            }
            (Role::Body, Some(media_type)) => {
                encoded_body =
                    quote!(<#ty as __arsenal::RawContent>::into_reply_of(#value, #media_type));
            }
            (Role::Header, _) => steps.push(
                quote!(<#ty as __arsenal::HeaderField>::set_in(&#value, &mut #reply, #name)?;),
            ),
            (Role::Cookie, _) => steps.push(quote!(#reply.set_cookie::<#ty>(#name, #value);)),
        }
    }
    let variant = case.variant.iter();
    quote! {
        Self #(::#variant)* { #(#bindings),* } => {
            #[allow(unused_mut, reason = "a case may add nothing to its body")]
            let mut #reply = __arsenal::HttpReply::of(#encoded_body?)?;
            #(#steps)*
            ::core::result::Result::Ok(::core::convert::Into::into(#reply))
        }
    }
}
