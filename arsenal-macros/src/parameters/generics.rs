//! The generic parameters of a struct, with the bounds that its fields need.

use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{ToTokens as _, quote};
use syn::{GenericParam, Generics, WherePredicate, parse_quote};

use crate::parameter::{GenericOwner, Parameter};

/// Adds the bounds. As serde does, it bounds the parameters and not the types of the fields, which may contain the struct itself.
pub(super) fn add_bounds(generics: &mut Generics, fields: &[Parameter]) {
    let names: Vec<Ident> = generics.type_params().map(|param| param.ident.clone()).collect();
    let of_params = names.iter().map(|name| parse_quote!(#name: __arsenal::Argument));
    let generic_fields = fields.iter().filter(|field| mentions(field.ty.to_token_stream(), &names));
    let bounds: Vec<WherePredicate> = of_params.chain(generic_fields.flat_map(of_keys)).collect();
    generics.make_where_clause().predicates.extend(bounds);
}

/// Returns the bounds that the keys of a field put on its type.
fn of_keys(Parameter { ty, param, .. }: &Parameter) -> Vec<WherePredicate> {
    let item = quote!(<#ty as __arsenal::ItemsValue>::Item);
    let items = param.items.as_ref();
    let bounds = [
        param.flatten.as_ref().map(|_| quote!(#ty: __arsenal::Parameters)),
        param.default.as_ref().map(|_| quote!(#ty: __arsenal::serde::Serialize)),
        param.range.as_ref().map(|_| quote!(#ty: __arsenal::RangeValue)),
        param.length.as_ref().map(|_| quote!(#ty: __arsenal::LengthValue)),
        param.pattern.as_ref().map(|_| quote!(#ty: __arsenal::PatternValue)),
        items.map(|_| quote!(#ty: __arsenal::ItemsValue)),
        items.and_then(|items| items.range.as_ref()).map(|_| quote!(#item: __arsenal::RangeValue)),
        items
            .and_then(|items| items.length.as_ref())
            .map(|_| quote!(#item: __arsenal::LengthValue)),
        items
            .and_then(|items| items.pattern.as_ref())
            .map(|_| quote!(#item: __arsenal::PatternValue)),
    ];
    bounds.into_iter().flatten().map(|bound| parse_quote!(#bound)).collect()
}

fn mentions(tokens: TokenStream, names: &[Ident]) -> bool {
    tokens.into_iter().any(|token| match token {
        TokenTree::Ident(word) => names.contains(&word),
        TokenTree::Group(group) => mentions(group.stream(), names),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}

/// Describes a struct to the marker types of its fields; `None` if it is not generic.
pub(super) fn owner(ident: &Ident, generics: &Generics) -> Option<GenericOwner> {
    let (params, arguments, bounds) = generics.split_for_impl();
    (!generics.params.is_empty()).then(|| GenericOwner {
        params: params.to_token_stream(),
        ty: quote!(#ident #arguments),
        bounds: bounds.to_token_stream(),
    })
}

/// Generates the id of the schema. It has the generic arguments, by which the document tells `Page<Pet>` from `Page<User>`.
pub(super) fn schema_id(name: &str, generics: &Generics) -> TokenStream {
    let path = quote!(::core::concat!(::core::module_path!(), "::", #name));
    let arguments = generics.params.iter().filter_map(|param| match param {
        GenericParam::Type(param) => {
            let ty = &param.ident;
            Some(quote!(<#ty as __arsenal::schemars::JsonSchema>::schema_id()))
        }
        GenericParam::Const(param) => Some(param.ident.to_token_stream()),
        GenericParam::Lifetime(_) => None,
    });
    let arguments: Vec<TokenStream> = arguments.collect();
    if arguments.is_empty() {
        return quote!(__arsenal::Cow::Borrowed(#path));
    }
    let template = format!("{{}}<{}>", vec!["{}"; arguments.len()].join(","));
    quote!(__arsenal::Cow::Owned(__arsenal::format!(#template, #path, #(#arguments),*)))
}
