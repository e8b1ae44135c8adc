//! A struct with one field that has no name: its rules belong to the type.

use proc_macro2::TokenStream;
use quote::quote;
use syn::parse_quote;

use super::{Struct, expand::slots_type};
use crate::{
    errors::Errors,
    parameter::{Parameter, is_last_segment},
    parameter_tokens::{entry, marker_type},
};

/// Reports the keys that depend on the place at which a value is used.
pub(super) fn check_keys(Parameter { param, .. }: &Parameter, errors: &mut Errors) {
    let flatten = param.flatten.as_ref().map(|key| ("flatten", key.span()));
    for (key, span) in param.given().chain(flatten) {
        if ["name", "default", "deprecated", "flatten"].contains(&key) {
            errors.at(span, format!("`{key}` belongs on the arguments and fields of this type"));
        }
    }
}

/// Generates the implementation of `Newtype`, and those that allow further rules at the place of use.
pub(super) fn expand(subject: &Struct, field: &Parameter, is_secret: bool) -> TokenStream {
    let Struct { ident, generics, .. } = subject;
    let (params, arguments, bounds) = generics.split_for_impl();
    let slots = slots_type(subject, &quote!(__arsenal::Field));
    let entry = entry(field);
    let is_placeholder = (is_secret && is_last_segment(&field.ty, "String")).then(|| {
        quote! {
            fn is_placeholder(&self) -> bool {
                self.0 == __arsenal::HIDDEN
            }
        }
    });
    let rule_traits = rule_traits(subject, field);
    quote! {
        impl #params __arsenal::Newtype for #ident #arguments #bounds {
            type Slots = #slots;
            const FIELD: &'static __arsenal::Parameter = &#entry;
            const IS_SECRET: bool = #is_secret;
            #is_placeholder
        }
        #rule_traits
    }
}

/// Generates each trait of a rule for the newtype, on the condition that its content has that trait.
fn rule_traits(subject: &Struct, field: &Parameter) -> TokenStream {
    let ty = &field.ty;
    let option = quote!(::core::option::Option);
    let implement = |name: TokenStream, is_conditional: bool, items: TokenStream| {
        let mut generics = subject.generics.clone();
        if is_conditional {
            // Without the lifetime, a condition that does not hold would be an error here.
            let condition = parse_quote!(for<'__any> #ty: __arsenal::#name);
            generics.make_where_clause().predicates.push(condition);
        }
        let ident = &subject.ident;
        let (params, arguments, bounds) = generics.split_for_impl();
        quote! {
            #[allow(private_bounds, unused_lifetimes, single_use_lifetimes)]
            impl #params __arsenal::#name for #ident #arguments #bounds { #items }
        }
    };
    // The marker also knows the numbers of other crates.
    let has_range = field.param.range.is_some();
    let marker = marker_type(field);
    let number = if has_range {
        quote!(<#marker as __arsenal::RangeOf>)
    } else {
        quote!(__arsenal::RangeValue)
    };
    let range =
        quote!(fn numeric(&self) -> #option<__arsenal::Numeric> { #number::numeric(&self.0) });
    let length =
        quote!(fn length(&self) -> #option<usize> { __arsenal::LengthValue::length(&self.0) });
    let pattern =
        quote!(fn text(&self) -> #option<&str> { __arsenal::PatternValue::text(&self.0) });
    let is_list =
        ["Vec", "VecDeque", "BTreeSet", "HashSet"].iter().any(|name| is_last_segment(ty, name));
    let items = quote! {
        type Item = <#ty as __arsenal::ItemsValue>::Item;
        const HAS_PLACES: bool = <#ty as __arsenal::ItemsValue>::HAS_PLACES;
        fn items(&self) -> impl ::core::iter::Iterator<Item = &Self::Item> {
            __arsenal::ItemsValue::items(&self.0)
        }
    };
    let implementations = [
        Some(implement(quote!(RangeValue), !has_range, range)),
        Some(implement(quote!(LengthValue), true, length)),
        Some(implement(quote!(PatternValue), true, pattern)),
        is_list.then(|| implement(quote!(ItemsValue), false, items)),
    ];
    implementations.into_iter().flatten().collect()
}
