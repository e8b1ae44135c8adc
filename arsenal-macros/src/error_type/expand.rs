//! Generates the implementations for an error type: its cases as a constant, and the conversion to
//! an `OperationError`.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote, quote_spanned};
use syn::{ext::IdentExt as _, spanned::Spanned as _};

use super::check::{Case, ErrorType, Kind, Own, SentField};
use crate::parameter_tokens::{optional, own};

/// Generates both implementations.
pub(super) fn expand(error: &ErrorType) -> TokenStream {
    let ErrorType { ident, core, cases } = error;
    let core = core.as_ref().map_or_else(|| quote!(::arsenal_core), |core| quote!(#core));
    let codes = own_cases(cases).enumerate().map(|(index, own)| code(index, own));
    let entries = own_cases(cases).enumerate().map(|(index, own)| entry(index, own));
    let passed = cases.iter().filter_map(passed_type).map(|inner| quote!(#inner::CASES));
    let conversion = conversion(error);
    let fields = fields_items(cases);
    quote! {
        const _: () = {
            use #core::__private as __arsenal;
            const __PACKAGE: &str = ::core::env!("CARGO_PKG_NAME");
            #(#codes)*
            #[automatically_derived]
            impl __arsenal::ErrorCases for #ident {
                const CASES: &'static [__arsenal::ErrorCase] = {
                    const LISTS: &[&[__arsenal::ErrorCase]] = &[&[#(#entries),*], #(#passed),*];
                    const ALL: [__arsenal::ErrorCase; __arsenal::count_cases(LISTS)] =
                        __arsenal::join_cases(LISTS);
                    &ALL
                };
                #fields
                fn into_error(self) -> __arsenal::OperationError {
                    #conversion
                }
            }
            #[automatically_derived]
            impl ::core::convert::From<#ident> for __arsenal::OperationError {
                fn from(__error: #ident) -> Self {
                    __arsenal::ErrorCases::into_error(__error)
                }
            }
        };
    }
}

fn own_cases(cases: &[Case]) -> impl Iterator<Item = &Own> {
    cases.iter().filter_map(|case| if let Kind::Own(own) = &case.kind { Some(own) } else { None })
}

fn code_name(index: usize) -> proc_macro2::Ident {
    own(&format!("__CODE_{index}"))
}

/// Generates `<crate>.<code>`. The compiler joins the parts, because only it knows the package.
fn code(index: usize, own: &Own) -> TokenStream {
    let name = code_name(index);
    let code = &own.code;
    quote! {
        const #name: &str = {
            const BUFFER: __arsenal::CodeBuffer<{ __PACKAGE.len() + 1 + #code.len() }> =
                __arsenal::CodeBuffer::new(__PACKAGE, #code);
            BUFFER.as_str()
        };
    }
}

fn entry(index: usize, own: &Own) -> TokenStream {
    let name = code_name(index);
    let Own { status, description, .. } = own;
    quote!(__arsenal::ErrorCase { code: #name, status: #status, description: #description })
}

/// Generates `<Inner as ErrorCases>` for a transparent case.
fn passed_type(case: &Case) -> Option<TokenStream> {
    let Kind::Transparent { ty, .. } = &case.kind else { return None };
    let cases = quote_spanned!(ty.span() => __arsenal::ErrorCases);
    Some(quote!(<#ty as #cases>))
}

/// Generates the conversion. The type is used as an error in one place only, so that rustc reports
/// only once if it is not one.
fn conversion(error: &ErrorType) -> TokenStream {
    let ErrorType { ident, cases, .. } = error;
    let has_own = own_cases(cases).next().is_some();
    let mut codes = (0..).map(code_name);
    let arms: TokenStream = cases
        .iter()
        .map(|Case { variant, kind }| {
            let variant = variant.iter();
            let case = quote!(#ident #(::#variant)*);
            match kind {
                Kind::Transparent { member, ty } => {
                    let cases = quote_spanned!(ty.span() => __arsenal::ErrorCases);
                    let passed = quote!(<#ty as #cases>::into_error(__inner));
                    let passed = if has_own { quote!(return #passed) } else { passed };
                    quote!(#case { #member: __inner } => #passed,)
                }
                Kind::Own(Own { status, suggestion, .. }) => {
                    let code = codes.next();
                    let suggestion = optional(suggestion.as_ref().map(ToTokens::to_token_stream));
                    quote!(#case { .. } => (#code, #status, #suggestion),)
                }
            }
        })
        .collect();
    if !has_own {
        return quote!(match self { #arms });
    }
    let own_error = quote_spanned!(ident.span() => __arsenal::own_error::<#ident>);
    let encoded_fields = encoded_fields(error);
    let add_fields = encoded_fields.as_ref().map(|_| quote!(.with_encoded_fields(__fields)));
    quote! {
        #encoded_fields
        let (__code, __status, __suggestion) = match self { #arms };
        #own_error(self, __code, __status, __suggestion) #add_fields
    }
}

/// Generates `let __fields`, the names and the JSON of the fields that are sent; `None` if no case sends any.
fn encoded_fields(ErrorType { ident, cases, .. }: &ErrorType) -> Option<TokenStream> {
    let arms = cases.iter().filter_map(|Case { variant, kind }| {
        let Kind::Own(Own { fields, .. }) = kind else { return None };
        let variant = variant.iter();
        let idents = fields.iter().map(|field| &field.ident);
        let entries = fields.iter().map(|SentField { ident, ty, .. }| {
            let name = ident.unraw().to_string();
            quote!((#name, <#ty as __arsenal::ErrorField>::encoded(#ident)))
        });
        (!fields.is_empty()).then(
            || quote!(#ident #(::#variant)* { #(#idents,)* .. } => __arsenal::vec![#(#entries),*],),
        )
    });
    let arms: Vec<TokenStream> = arms.collect();
    (!arms.is_empty()).then(|| {
        quote! {
            #[allow(unreachable_patterns, reason = "every case may have fields")]
            let __fields = match &self { #(#arms)* _ => __arsenal::vec![] };
        }
    })
}

/// Generates the description of the fields, which includes those of transparent cases; `None` if there can be none.
fn fields_items(cases: &[Case]) -> Option<TokenStream> {
    let with_fields = own_cases(cases).enumerate().filter(|(_, own)| !own.fields.is_empty());
    let own_schemas: Vec<TokenStream> = with_fields
        .map(|(index, own)| {
            let code = code_name(index);
            let specs = own.fields.iter().map(|SentField { ident, ty, description }| {
                let name = ident.unraw().to_string();
                quote!(__arsenal::FieldSpec::new(#name, #description, <#ty as __arsenal::ErrorField>::SCHEMA))
            });
            quote! {
                if __code == #code {
                    return ::core::option::Option::Some(__arsenal::fields_schema(&[#(#specs),*], __generator));
                }
            }
        })
        .collect();
    let inner_types: Vec<TokenStream> = cases.iter().filter_map(passed_type).collect();
    let has_own = !own_schemas.is_empty();
    (has_own || !inner_types.is_empty()).then(|| {
        quote! {
            const HAS_FIELDS: bool = #has_own #(|| #inner_types::HAS_FIELDS)*;
            fn fields_schema(
                __code: &str,
                __generator: &mut __arsenal::SchemaGenerator,
            ) -> ::core::option::Option<__arsenal::Schema> {
                #(#own_schemas)*
                ::core::option::Option::None #(.or_else(|| #inner_types::fields_schema(__code, __generator)))*
            }
        }
    })
}
