//! Checks that the fields of a struct can be parameters.

use proc_macro2::{Group, Ident, Span, TokenStream, TokenTree};
use quote::{ToTokens as _, quote};
use syn::{
    Attribute, Data, DeriveInput, Field, Fields, Generics, LitStr, Path, parse::ParseStream,
    parse::Parser as _, spanned::Spanned as _,
};

use super::{Shape, Struct, generics, newtype, schema_attributes, serde_attributes};
use crate::{
    casing::Casing,
    docs,
    errors::Errors,
    expected, keys, param,
    parameter::{self, Parameter, Place},
    signature::unowned,
};

/// The content of `#[param(…)]` on the struct.
#[derive(Default)]
struct StructKeys {
    core: Option<Path>,
    rename_all: Option<LitStr>,
}

/// The struct, as its fields see it.
struct Subject<'a> {
    ident: &'a Ident,
    generics: &'a Generics,
    casing: Option<Casing>,
}

/// Returns `None` only after an error was reported.
pub(super) fn check(input: DeriveInput, errors: &mut Errors) -> Option<Struct> {
    let DeriveInput { attrs, vis, ident, mut generics, data, .. } = input;
    if let Some(lifetime) = generics.lifetimes().next() {
        errors
            .at(lifetime.span(), "a struct of parameters owns its data: it cannot have a lifetime");
        return None;
    }
    let StructKeys { core, rename_all } = struct_keys(&attrs, errors);
    let fields = fields(data, &ident, errors)?;
    let is_newtype = matches!(fields, Fields::Unnamed(_));
    let of_serde = serde_attributes::check_struct(&attrs, is_newtype, errors);
    let casing = casing(rename_all.as_ref(), of_serde.as_ref(), errors);
    let skipped = fields.iter().filter(|field| serde_attributes::may_skip(&field.attrs));
    let skipped = skipped.filter_map(|field| field.ident.clone()).collect();
    let subject = Subject { ident: &ident, generics: &generics, casing };
    let fields = fields.into_iter().filter_map(|field| parameter(field, &subject, errors));
    let mut parameters: Vec<Parameter> = fields.collect();
    parameter::check_names(&parameters, errors);
    parameter::check_rules(&parameters, errors);
    let description = docs::text(&attrs);
    let shape = match parameters.first_mut().filter(|_| is_newtype) {
        Some(field) => into_newtype(field, &description, errors),
        None => Shape::Object,
    };
    generics::add_bounds(&mut generics, &parameters);
    for parameter in &mut parameters {
        parameter.owner = generics::owner(&ident, &generics);
    }
    let is_known_to_serde =
        attrs.iter().any(|attribute| keys::has_word(attribute, "serde", "rename_all"));
    Some(Struct {
        ident,
        generics,
        shape,
        rename_without_serde: rename_all.filter(|_| !is_known_to_serde).map(|word| word.span()),
        visibility: vis,
        core,
        description,
        extensions: schema_attributes::extensions(&attrs, errors),
        parameters,
        skipped,
    })
}

/// Checks the only field of a struct, and moves to the type what the field says about it.
fn into_newtype(field: &mut Parameter, description: &str, errors: &mut Errors) -> Shape {
    newtype::check_keys(field, errors);
    if !description.is_empty() {
        description.clone_into(&mut field.description);
    }
    // A newtype does not know its pointer. So its messages name the items of a list, as those for a query do.
    field.place = Place::Query;
    Shape::Newtype { is_secret: field.param.secret.take().is_some() }
}

fn fields(data: Data, ident: &Ident, errors: &mut Errors) -> Option<Fields> {
    let (span, found) = match data {
        Data::Struct(data) => match data.fields {
            Fields::Unnamed(fields) if fields.unnamed.len() > 1 => {
                (fields.span(), "several fields without names")
            }
            Fields::Unnamed(fields) if fields.unnamed.is_empty() => (fields.span(), "no fields"),
            Fields::Unit => (ident.span(), "no fields"),
            fields @ (Fields::Named(_) | Fields::Unnamed(_)) => return Some(fields),
        },
        Data::Enum(data) => (data.enum_token.span(), "variants"),
        Data::Union(data) => (data.union_token.span(), "overlapping fields"),
    };
    let message = format!(
        "`Parameters` is for structs with named fields and for newtypes, but `{ident}` has {found}; \
         derive `serde::Deserialize` and `schemars::JsonSchema` instead"
    );
    errors.at(span, message);
    None
}

/// Returns the spelling of the fields, which either attribute may choose.
fn casing(own: Option<&LitStr>, of_serde: Option<&LitStr>, errors: &mut Errors) -> Option<Casing> {
    if let (Some(own), Some(of_serde)) = (own, of_serde)
        && own.value() != of_serde.value()
    {
        let message =
            "serde's `rename_all` differs, and holds for both directions: remove this one";
        errors.at(own.span(), message);
    }
    errors.keep(Casing::of(of_serde.or(own)?))
}

fn parameter(field: Field, subject: &Subject<'_>, errors: &mut Errors) -> Option<Parameter> {
    let Field { attrs, ident, ty, .. } = field;
    let ident = ident.unwrap_or_else(|| Ident::new("value", Span::mixed_site()));
    // The tokens of a field move to another type, where `Self` would be that type.
    let ty = errors.keep(syn::parse2(named(subject, ty.to_token_stream())))?;
    if let Some((span, message)) = unowned(&ty, "a struct of parameters") {
        errors.at(span, message);
    }
    let mut param = param::read(&attrs, false, errors);
    for value in [&mut param.default, &mut param.example].into_iter().flatten() {
        *value = errors.keep(syn::parse2(named(subject, value.to_token_stream())))?;
    }
    let name = parameter::wire_name(&ident, &param, subject.casing);
    schema_attributes::refuse(&attrs, errors);
    let description = docs::text(&attrs);
    let mut field =
        Parameter { ident, ty, name, place: Place::Body, description, param, owner: None };
    serde_attributes::check_field(&attrs, &mut field, errors);
    Some(field)
}

/// Replaces `Self` by the name of the struct.
fn named(subject: &Subject<'_>, tokens: TokenStream) -> TokenStream {
    let tokens = tokens.into_iter().map(|token| match token {
        TokenTree::Ident(word) if word == "Self" => {
            let mut ident = subject.ident.clone();
            ident.set_span(word.span());
            let (_, arguments, _) = subject.generics.split_for_impl();
            let arguments = arguments.as_turbofish();
            quote!(#ident #arguments)
        }
        TokenTree::Group(group) => {
            let inner = named(subject, group.stream());
            let mut new = Group::new(group.delimiter(), inner);
            new.set_span(group.span());
            new.into_token_stream()
        }
        other @ (TokenTree::Ident(_) | TokenTree::Punct(_) | TokenTree::Literal(_)) => other.into(),
    });
    tokens.collect()
}

fn struct_keys(attributes: &[Attribute], errors: &mut Errors) -> StructKeys {
    let mut found = StructKeys::default();
    for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("param")) {
        let Some(list) = errors.keep(attribute.meta.require_list().cloned()) else { continue };
        let parser = |input: ParseStream<'_>| {
            keys::each(input, errors, |key, input, _| match key.to_string().as_str() {
                "crate" => keys::set(&mut found.core, key, keys::value(input)?),
                "rename_all" => keys::set(&mut found.rename_all, key, keys::value(input)?),
                "range" | "length" | "pattern" | "items" | "secret" => {
                    let message = format!(
                        "`{key}` belongs on a field, also in a newtype: `struct Name(#[param(…)] String);`"
                    );
                    Err(syn::Error::new(key.span(), message))
                }
                _ => Err(expected::unknown("key", key, &["rename_all", "crate"])),
            });
            Ok(())
        };
        let result = parser.parse2(list.tokens);
        errors.keep(result);
    }
    found
}
