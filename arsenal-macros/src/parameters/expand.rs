//! Generates the implementations. They contain only data: all logic is in core, behind `__private`.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote, quote_spanned};
use syn::{GenericParam, Generics, Member, ext::IdentExt as _, parse_quote};

use super::{Shape, Struct, generics, newtype};
use crate::{
    parameter::Parameter,
    parameter_tokens::{marker_items, marker_type, nested, own, row_list, rows, slots_in},
};

pub(super) fn expand(subject: &Struct) -> TokenStream {
    let Struct { ident, generics, core, description, parameters, .. } = subject;
    let (params, arguments, bounds) = generics.split_for_impl();
    let core = core.as_ref().map_or_else(|| quote!(::arsenal_core), |core| quote!(#core));
    let markers = parameters.iter().map(marker_items);
    let slots = slots(subject);
    let (own_items, deserialize, schema) = match (subject.shape, parameters.as_slice()) {
        (Shape::Newtype { is_secret }, [field]) => (
            newtype::expand(subject, field, is_secret),
            quote!(deserialize_newtype),
            quote!(__arsenal::newtype_schema::<Self>(generator)),
        ),
        _ => (
            object_items(subject),
            quote!(deserialize),
            quote!(__arsenal::object_schema::<Self>(generator, #description)),
        ),
    };
    let schema_items = schema_items(subject, schema);
    let spelling_check = spelling_check(subject);
    let reading = with_first_param(generics, parse_quote!('de));
    let (reading_params, _, _) = reading.split_for_impl();
    quote! {
        #[automatically_derived]
        const _: () = {
            use #core::__private as __arsenal;
            #(#markers)*
            #slots
            #own_items
            #spelling_check
            impl #reading_params __arsenal::serde::Deserialize<'de> for #ident #arguments #bounds {
                fn deserialize<__D: __arsenal::serde::Deserializer<'de>>(
                    deserializer: __D,
                ) -> ::core::result::Result<Self, __D::Error> {
                    __arsenal::#deserialize::<Self, __D>(deserializer)
                }
            }
            impl #params __arsenal::schemars::JsonSchema for #ident #arguments #bounds {
                #schema_items
            }
        };
    }
}

/// Generates the implementations that only a struct with named fields has.
fn object_items(subject: &Struct) -> TokenStream {
    let Struct { ident, generics, .. } = subject;
    let (params, arguments, bounds) = generics.split_for_impl();
    let name = ident.unraw().to_string();
    let slots = slots_type(subject, &quote!(__P));
    let (table_items, table) = table(subject);
    let has_secrets = has_secrets(subject);
    let may_skip = may_skip(subject);
    quote! {
        #table_items
        impl #params __arsenal::Parameters for #ident #arguments #bounds {
            type Slots<__P: __arsenal::Place> = #slots;
            const NAME: &'static str = #name;
            const PARAMETERS: &'static [__arsenal::Parameter] = #table;
            #has_secrets
            #may_skip
        }
        impl #params __arsenal::Inspect for #ident #arguments #bounds {
            fn inspect(json: &__arsenal::RawValue, inspection: &mut __arsenal::Inspection) {
                __arsenal::inspect::<Self>(json, inspection)
            }
        }
    }
}

/// Generates the items that hold the table of the fields, and the expression that refers to it.
fn table(Struct { ident, generics, parameters, .. }: &Struct) -> (TokenStream, TokenStream) {
    if generics.params.is_empty() {
        let rows = rows(parameters);
        let items = quote! {
            #rows
            const __PARAMETERS: [__arsenal::Parameter; __arsenal::count(__ROWS)] =
                __arsenal::table(__ROWS);
        };
        return (items, quote!(&__PARAMETERS));
    }
    let (params, arguments, bounds) = generics.split_for_impl();
    let rows = row_list(parameters);
    let capacity = if parameters.iter().any(Parameter::is_flat) {
        quote!(__arsenal::GENERIC_FIELDS_MAX)
    } else {
        parameters.len().to_token_stream()
    };
    let items = quote! {
        struct __Table<__Owner> { _owner: ::core::marker::PhantomData<fn(__Owner)> }
        impl #params __Table<#ident #arguments> #bounds {
            const ROWS: &'static [__arsenal::Rows] = #rows;
            const PADDED: &'static [__arsenal::Parameter; #capacity] = &__arsenal::table(Self::ROWS);
        }
    };
    (items, quote!(__arsenal::filled(__Table::<Self>::PADDED, __Table::<Self>::ROWS)))
}

/// Generates the items of `JsonSchema`.
fn schema_items(subject: &Struct, schema: TokenStream) -> TokenStream {
    let name = subject.ident.unraw().to_string();
    let id = generics::schema_id(&name, &subject.generics);
    let schema = subject.extensions.iter().fold(schema, |schema, (key, value)| {
        quote!({
            let mut schema = #schema;
            schema.insert(::core::convert::Into::into(#key), ::core::convert::Into::into(#value));
            schema
        })
    });
    // The mark of a secret stands at the place of use, where every client looks for it.
    let inline = (subject.shape == Shape::Newtype { is_secret: true }).then(|| {
        quote! {
            fn inline_schema() -> bool {
                true
            }
        }
    });
    quote! {
        #inline
        fn schema_name() -> __arsenal::Cow<'static, str> {
            __arsenal::Cow::Borrowed(#name)
        }
        fn schema_id() -> __arsenal::Cow<'static, str> {
            #id
        }
        fn json_schema(generator: &mut __arsenal::SchemaGenerator) -> __arsenal::Schema {
            #schema
        }
    }
}

/// Generates a function that does not compile if serde writes the struct, whose fields it would spell differently.
fn spelling_check(subject: &Struct) -> Option<TokenStream> {
    let span = subject.rename_without_serde?;
    let mut generics = subject.generics.clone();
    for param in generics.type_params_mut() {
        param.bounds.push(parse_quote!(__arsenal::serde::Serialize));
    }
    let (params, arguments, bounds) = generics.split_for_impl();
    let ident = &subject.ident;
    let usage = quote_spanned!(span => <__arsenal::Probe<#ident #arguments>>::USAGE);
    Some(quote! {
        #[allow(clippy::multiple_bound_locations)]
        fn __check_spelling #params () #bounds {
            use __arsenal::Unwritten as _;
            __arsenal::require_one_spelling(#usage);
        }
    })
}

fn with_first_param(generics: &Generics, first: GenericParam) -> Generics {
    let mut extended = generics.clone();
    extended.params.insert(0, first);
    extended
}

/// Generates the type of the slots for the fields in a place.
pub(super) fn slots_type(subject: &Struct, place: &TokenStream) -> TokenStream {
    let types = subject.generics.params.iter().filter_map(|param| match param {
        GenericParam::Type(param) => Some(&param.ident),
        GenericParam::Const(param) => Some(&param.ident),
        GenericParam::Lifetime(_) => None,
    });
    quote!(__Slots<#place #(, #types)*>)
}

/// Generates `HAS_SECRETS`, unless its default holds.
fn has_secrets(Struct { parameters, .. }: &Struct) -> Option<TokenStream> {
    if parameters.iter().any(|parameter| parameter.param.secret.is_some()) {
        return Some(quote!(
            const HAS_SECRETS: bool = true;
        ));
    }
    let flat: Vec<_> =
        parameters.iter().filter(|parameter| parameter.is_flat()).map(marker_type).collect();
    (!flat.is_empty()).then(|| {
        quote! {
            const HAS_SECRETS: bool =
                #(<<#flat as __arsenal::Flattened>::Value as __arsenal::Parameters>::HAS_SECRETS)||*;
        }
    })
}

/// Generates `may_skip`, unless its default holds.
fn may_skip(Struct { parameters, skipped, .. }: &Struct) -> Option<TokenStream> {
    let conditions = parameters.iter().filter_map(|parameter| {
        let is_skipped = skipped.contains(&parameter.ident);
        if !parameter.is_flat() {
            let name = &parameter.name;
            return is_skipped.then(|| quote!(__name == #name));
        }
        let marker = marker_type(parameter);
        let inner = quote!(<<#marker as __arsenal::Flattened>::Value as __arsenal::Parameters>);
        Some(if is_skipped {
            quote!(#inner::PARAMETERS.iter().any(|__field| __field.name == __name))
        } else {
            quote!(#inner::may_skip(__name))
        })
    });
    let conditions: Vec<TokenStream> = conditions.collect();
    (!conditions.is_empty()).then(|| {
        quote! {
            fn may_skip(__name: &str) -> bool {
                #(#conditions)||*
            }
        }
    })
}

/// Generates the slots as a type with the visibility of the struct. It hides the markers and the
/// types of the fields, which may be private.
fn slots(subject: &Struct) -> TokenStream {
    let Struct { ident, generics, visibility, parameters, .. } = subject;
    let (_, arguments, bounds) = generics.split_for_impl();
    let placed = with_first_param(generics, parse_quote!(__P: __arsenal::Place));
    let (params, _, _) = placed.split_for_impl();
    let slots = slots_type(subject, &quote!(__P));
    let list = slots_in(parameters, |_| quote!(__P));
    let fields: Vec<Member> = match subject.shape {
        Shape::Object => parameters.iter().map(|field| field.ident.clone().into()).collect(),
        Shape::Newtype { .. } => vec![Member::from(0)],
    };
    let values: Vec<_> = (0..fields.len()).map(|index| own(&format!("__value_{index}"))).collect();
    let pattern = nested(values.iter().map(ToTokens::to_token_stream));
    let untyped = untyped_slot_methods();
    quote! {
        #visibility struct __Slots #params (#list, ::core::marker::PhantomData<fn(__P)>) #bounds;
        impl #params __arsenal::Slots for #slots #bounds {
            #untyped
        }
        impl #params __arsenal::Typed for #slots #bounds {
            type Values = #ident #arguments;
            const EMPTY: Self =
                Self(<#list as __arsenal::Typed>::EMPTY, ::core::marker::PhantomData);
            const COUNT: usize = <#list as __arsenal::Typed>::COUNT;
            #[inline]
            fn read_field<'de, __M: __arsenal::serde::de::MapAccess<'de>>(
                &mut self,
                index: usize,
                map: &mut __M,
            ) -> ::core::result::Result<(), __M::Error> {
                self.0.read_field(index, map)
            }
            #[inline]
            fn into_values(self) -> Self::Values {
                let #pattern = __arsenal::Typed::into_values(self.0);
                #ident { #(#fields: #values),* }
            }
        }
    }
}

/// Generates the methods of `Slots`, which pass each call on to the list.
fn untyped_slot_methods() -> TokenStream {
    quote! {
        #[inline]
        fn read_texts(
            &mut self,
            index: usize,
            texts: __arsenal::Texts<'_>,
        ) -> ::core::result::Result<(), __arsenal::TextError> {
            self.0.read_texts(index, texts)
        }
        fn read_body(
            &mut self,
            index: usize,
            body: &[u8],
        ) -> ::core::result::Result<(), __arsenal::JsonError> {
            self.0.read_body(index, body)
        }
        fn read_object(
            &mut self,
            fields: __arsenal::Fields<'_>,
            json: &[u8],
        ) -> ::core::result::Result<(), __arsenal::JsonError> {
            self.0.read_object(fields, json)
        }
        fn inspector(&self, index: usize) -> ::core::option::Option<__arsenal::Inspector> {
            self.0.inspector(index)
        }
        fn clear(&mut self) {
            self.0.clear()
        }
        #[inline]
        fn settle(
            &mut self,
            index: usize,
            parameters: &[__arsenal::Parameter],
            report: &mut __arsenal::Report,
        ) {
            self.0.settle(index, parameters, report)
        }
    }
}
