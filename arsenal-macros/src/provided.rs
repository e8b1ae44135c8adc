//! The arguments that Arsenal creates for each request: `#[caller]` and `#[per_request]`.

use proc_macro2::{Ident, Span, TokenStream};
use quote::quote;
use syn::{
    Attribute, LitStr, Meta, Token, Type, parse::ParseStream, punctuated::Punctuated,
    spanned::Spanned as _,
};

use crate::{
    errors::Errors,
    expected, keys,
    parameter::inside_option,
    parameter_tokens::{nested, own},
};

/// One such argument.
pub(crate) enum Provided {
    Caller(Caller),
    PerRequest(Type),
}

/// The argument `#[caller]`.
pub(crate) struct Caller {
    /// The place of the attribute, at which errors point.
    pub(crate) span: Span,
    /// The type, without the `Option` around it.
    ty: Type,
    pub(crate) is_optional: bool,
    scopes: Vec<LitStr>,
}

impl Provided {
    /// Reads `#[caller]` or `#[caller(scopes("…"))]`.
    pub(crate) fn caller(attribute: &Attribute, ty: &Type, errors: &mut Errors) -> Self {
        let mut scopes = None;
        if !matches!(attribute.meta, Meta::Path(_)) {
            let read = |input: ParseStream<'_>| {
                keys::each(input, errors, |key, input, _| match key.to_string().as_str() {
                    "scopes" => keys::set(&mut scopes, key, read_scopes(key, input)?),
                    _ => Err(expected::unknown("key", key, &["scopes"])),
                });
                Ok(())
            };
            let outcome = attribute.parse_args_with(read);
            errors.keep(outcome);
        }
        let inner = inside_option(ty);
        Self::Caller(Caller {
            span: attribute.meta.span(),
            ty: inner.unwrap_or(ty).clone(),
            is_optional: inner.is_some(),
            scopes: scopes.unwrap_or_default(),
        })
    }

    pub(crate) const fn as_caller(&self) -> Option<&Caller> {
        match self {
            Self::Caller(caller) => Some(caller),
            Self::PerRequest(_) => None,
        }
    }
}

/// Reads `("read:pets", "write:pets")`.
fn read_scopes(key: &Ident, input: ParseStream<'_>) -> syn::Result<Vec<LitStr>> {
    let content = keys::list(key, input, "\"read:pets\"")?;
    Ok(Punctuated::<LitStr, Token![,]>::parse_terminated(&content)?.into_iter().collect())
}

/// Returns the marker type of the argument at this position among the provided arguments.
pub(crate) fn marker(index: usize) -> Ident {
    own(&format!("__Provided{index}"))
}

/// Generates the marker types, and `type __Provided`, the list of the arguments.
pub(crate) fn items(arguments: &[Provided]) -> TokenStream {
    if arguments.is_empty() {
        return TokenStream::new();
    }
    let mut markers = TokenStream::new();
    let mut list = Vec::new();
    for (index, argument) in arguments.iter().enumerate() {
        let marker = marker(index);
        markers.extend(quote!(enum #marker {}));
        match argument {
            Provided::PerRequest(ty) => {
                markers
                    .extend(quote!(impl __arsenal::PerRequestOf for #marker { type Value = #ty; }));
                list.push(quote!(__arsenal::Created<#marker>));
            }
            Provided::Caller(Caller { ty, is_optional, scopes, .. }) => {
                markers.extend(quote! {
                    impl __arsenal::CallerOf for #marker {
                        type Value = #ty;
                        const SCOPES: &'static [&'static str] = &[#(#scopes),*];
                    }
                });
                let kind = own(if *is_optional { "OptionalCaller" } else { "RequiredCaller" });
                list.push(quote!(__arsenal::#kind<#marker>));
            }
        }
    }
    let list = nested(list.into_iter());
    quote!(#markers type __Provided = #list;)
}
