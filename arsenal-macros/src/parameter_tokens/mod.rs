//! Generates the code for a parameter: a marker type, a slot in the type list, an entry in the
//! table.

mod adapter;

use proc_macro2::{Ident, Span, TokenStream};
use quote::{ToTokens as _, format_ident, quote, quote_spanned};
use syn::{Expr, ExprLit, Lit, ext::IdentExt as _, spanned::Spanned as _};

use crate::{
    extractors,
    param::{Bounds, Items, Param},
    parameter::{GenericOwner, Parameter, Place, inside_option, whole_number},
};

/// Returns an identifier of the expansion, which user code cannot refer to.
pub(crate) fn own(name: &str) -> Ident {
    Ident::new(name, Span::mixed_site())
}

/// Returns the marker type of an argument. It is an `enum`, because a unit struct is also a value
/// and would capture the patterns of closures.
fn marker(ident: &Ident) -> Ident {
    format_ident!("__{}", ident.unraw(), span = Span::mixed_site())
}

/// Generates the marker type of an argument. That of a field of a generic struct has the struct as its argument.
pub(crate) fn marker_type(parameter: &Parameter) -> TokenStream {
    with_owner(parameter, &marker(&parameter.ident))
}

fn with_owner(parameter: &Parameter, marker: &Ident) -> TokenStream {
    match &parameter.owner {
        Some(GenericOwner { ty, .. }) => quote!(#marker<#ty>),
        None => quote!(#marker),
    }
}

/// Generates the declaration of a marker type.
fn declare(parameter: &Parameter, marker: &Ident) -> TokenStream {
    match parameter.owner {
        Some(_) => {
            quote!(struct #marker<__Owner> { _owner: ::core::marker::PhantomData<fn(__Owner)> })
        }
        None => quote!(enum #marker {}),
    }
}

/// Generates the implementation of the trait `name` of core for a marker type.
pub(crate) fn implement(
    parameter: &Parameter,
    name: &str,
    marker: &TokenStream,
    items: &TokenStream,
) -> TokenStream {
    let name = own(name);
    let params = parameter.owner.as_ref().map(|owner| &owner.params);
    let bounds = parameter.owner.as_ref().map(|owner| &owner.bounds);
    quote!(impl #params __arsenal::#name for #marker #bounds { #items })
}

/// Generates a nested list of types or patterns: `(a, (b, ()))`.
pub(crate) fn nested(items: impl DoubleEndedIterator<Item = TokenStream>) -> TokenStream {
    items.rev().fold(quote!(()), |rest, item| quote!((#item, #rest)))
}

/// Generates the list of the parameters' slots, as a type.
pub(crate) fn slots(parameters: &[Parameter]) -> TokenStream {
    slots_in(parameters, |parameter| slot_place(parameter.place))
}

/// Like [`slots`], but `place` determines the place of each parameter.
pub(crate) fn slots_in(
    parameters: &[Parameter],
    place: impl Fn(&Parameter) -> TokenStream,
) -> TokenStream {
    parameters.iter().rev().fold(quote!(()), |rest, parameter| {
        let place = place(parameter);
        if parameter.is_flat() {
            let marker = marker_type(parameter);
            quote!(__arsenal::Flat<#marker, #place, #rest>)
        } else {
            let slot = slot(parameter, &place);
            quote!((#slot, #rest))
        }
    })
}

/// Generates `static __PARAMETERS`, the table.
pub(crate) fn table(parameters: &[Parameter]) -> TokenStream {
    if parameters.iter().any(Parameter::is_flat) {
        let rows = rows(parameters);
        return quote! {
            #rows
            static __PARAMETERS: [__arsenal::Parameter; __arsenal::count(__ROWS)] =
                __arsenal::table(__ROWS);
        };
    }
    let count = parameters.len();
    let entries = parameters.iter().map(entry);
    quote!(static __PARAMETERS: [__arsenal::Parameter; #count] = [#(#entries),*];)
}

/// Generates `const __ROWS`, the parts of a table, and the assertion that no name occurs in two of
/// them.
pub(crate) fn rows(parameters: &[Parameter]) -> TokenStream {
    let rows = row_list(parameters);
    // The assertion is reported at the argument that added the names.
    let flat = parameters.iter().rfind(|parameter| parameter.is_flat());
    let span = flat.map_or_else(Span::mixed_site, |flat| flat.ident.span());
    let assertion = quote_spanned!(span => __arsenal::assert_names_differ(__ROWS));
    quote! {
        const __ROWS: &[__arsenal::Rows] = #rows;
        const _: () = #assertion;
    }
}

/// Generates the parts of a table, as a slice.
pub(crate) fn row_list(parameters: &[Parameter]) -> TokenStream {
    let rows = parameters.iter().map(|parameter| {
        if parameter.is_flat() {
            let marker = marker_type(parameter);
            let location = location(parameter.place);
            quote!(__arsenal::Rows::of::<#marker>(__arsenal::Location::#location))
        } else {
            let entry = entry(parameter);
            quote!(__arsenal::Rows::Own(&[#entry]))
        }
    });
    quote!(&[#(#rows),*])
}

/// Generates the marker type, with all requirements for the argument's type. The type consists of
/// the user's tokens, so that rustc reports errors there.
pub(crate) fn marker_items(parameter: &Parameter) -> TokenStream {
    let Parameter { ty, param, .. } = parameter;
    let declaration = declare(parameter, &marker(&parameter.ident));
    let marker = marker_type(parameter);
    let with_value = |name: &str, ty: &TokenStream| {
        implement(parameter, name, &marker, &quote!(type Value = #ty;))
    };
    let ty = ty.to_token_stream();
    if parameter.is_flat() {
        let flattened = with_value("Flattened", &ty);
        return quote!(#declaration #flattened);
    }
    let named =
        if parameter.place == Place::RawBody { with_value("RawOf", &ty) } else { named(parameter) };
    let asked = [
        param.is_adapted().then(|| adapter::items(parameter)),
        param.default.as_ref().map(|_| with_value("Defaulted", &read_type(parameter))),
        param.range.as_ref().map(|_| implement(parameter, "RangeOf", &marker, &range_items(&ty))),
        param.length.as_ref().map(|_| with_value("LengthOf", &ty)),
        param.pattern.as_ref().map(|_| with_value("PatternOf", &ty)),
        param.items.as_ref().map(|_| with_value("ItemsOf", &ty)),
    ];
    let pattern = param.pattern.as_ref().map(|pattern| {
        let name = pattern_name(parameter, "");
        quote!(static #name: __arsenal::Pattern = __arsenal::Pattern::new(#pattern);)
    });
    let items = param.items.as_ref().map(|items| item_items(parameter, items));
    quote! {
        #declaration
        #named
        #(#asked)*
        #pattern
        #items
    }
}

/// Generates the items of `RangeOf`. The compiler chooses how the type yields its number.
fn range_items(ty: &TokenStream) -> TokenStream {
    // rustc points at the call, too.
    let method = Ident::new("numeric", ty.span());
    quote! {
        type Value = #ty;
        #[inline]
        fn numeric(__number: &Self::Value) -> ::core::option::Option<__arsenal::Numeric> {
            use __arsenal::{ByDigits as _, ByNoNumber as _, ByRangeValue as _};
            (&&&__arsenal::Probe::<Self::Value>::new()).#method::<#ty>(__number)
        }
    }
}

/// Generates the type that serde reads for an argument.
fn read_type(parameter: &Parameter) -> TokenStream {
    if parameter.param.is_adapted() {
        let marker = marker_type(parameter);
        quote!(__arsenal::Adapted<#marker>)
    } else if parameter.owner.is_none() {
        extractors::guarded(&parameter.ty)
    } else {
        parameter.ty.to_token_stream()
    }
}

/// Generates the argument's type, its default, and the inspector that finds its errors.
fn named(parameter: &Parameter) -> TokenStream {
    let ty = &parameter.ty;
    let read_type = read_type(parameter);
    let is_adapted = parameter.param.is_adapted();
    let wrap =
        |value: TokenStream| if is_adapted { quote!(__arsenal::Adapted(#value)) } else { value };
    let default = parameter.param.default.as_ref().map(|default| {
        let default = literal(default);
        let value = wrap(quote!(value));
        quote! {
            fn default() -> ::core::option::Option<#read_type> {
                let value: #ty = #default;
                ::core::option::Option::Some(#value)
            }
        }
    });
    // Texts contain nothing to inspect.
    let is_json = matches!(parameter.place, Place::Body | Place::WholeBody);
    let inspector = (is_json && !is_adapted).then(|| {
        quote! {
            fn inspector() -> ::core::option::Option<__arsenal::Inspector> {
                use __arsenal::{ByItself as _, ByNothing as _};
                (&&__arsenal::Probe::<#ty>::new()).inspector()
            }
        }
    });
    // serde reads `null` as the outer `None`, which stands for a field that was left out.
    let given = inside_option(ty).and_then(inside_option).map(|_| {
        let options = if is_adapted { quote!(value.0) } else { quote!(value) };
        let value = wrap(quote!(::core::option::Option::Some(#options.flatten())));
        quote!(fn given(value: Self::Value) -> Self::Value { #value })
    });
    let items = quote!(type Value = #read_type; #default #given #inspector);
    implement(parameter, "Named", &marker_type(parameter), &items)
}

/// Generates the marker type of a list's items.
fn item_items(parameter: &Parameter, items: &Items) -> TokenStream {
    let marker = marker_type(parameter);
    let declaration = declare(parameter, &item_marker(&parameter.ident));
    let item = with_owner(parameter, &item_marker(&parameter.ident));
    // The type of the items is not written anywhere, so rustc reports errors at the rule.
    let item_type = |span: Span| quote_spanned!(span => __arsenal::ItemOf<#marker>);
    let with_value = |name: &str, span: Span| {
        let ty = item_type(span);
        implement(parameter, name, &item, &quote!(type Value = #ty;))
    };
    let range = items.range.as_ref().map(|bounds| range_items(&item_type(bounds.key.span())));
    let asked = [
        range.map(|range| implement(parameter, "RangeOf", &item, &range)),
        items.length.as_ref().map(|bounds| with_value("LengthOf", bounds.key.span())),
        items.pattern.as_ref().map(|pattern| with_value("PatternOf", pattern.span())),
    ];
    let pattern = items.pattern.as_ref().map(|pattern| {
        let name = pattern_name(parameter, "ITEMS_");
        quote!(static #name: __arsenal::Pattern = __arsenal::Pattern::new(#pattern);)
    });
    quote! {
        #declaration
        #(#asked)*
        #pattern
    }
}

fn item_marker(ident: &Ident) -> Ident {
    format_ident!("__ITEM_{}", ident.unraw(), span = Span::mixed_site())
}

/// Returns the place that a slot reads from.
fn slot_place(place: Place) -> TokenStream {
    let place = own(match place {
        Place::Path | Place::Query | Place::Header | Place::Cookie => "Text",
        Place::Body => "Field",
        Place::WholeBody | Place::RawBody => "Whole",
    });
    quote!(__arsenal::#place)
}

/// Returns the type of the argument's slot.
fn slot(parameter: &Parameter, place: &TokenStream) -> TokenStream {
    let marker = marker_type(parameter);
    let param = &parameter.param;
    let held = if parameter.place == Place::RawBody {
        quote!(__arsenal::Raw<#marker>)
    } else if param.secret.is_some() {
        quote!(__arsenal::HeldSecret<#marker, #place>)
    } else {
        quote!(__arsenal::Held<#marker, #place>)
    };
    let held =
        if param.is_adapted() { quote!(__arsenal::Unwrapping<#marker, #held>) } else { held };
    let tests = [
        ("InRange", param.range.is_some()),
        ("OfLength", param.length.is_some()),
        ("Matching", param.pattern.is_some()),
    ];
    let slot = asked(&tests)
        .fold(held, |slot, test| quote!(__arsenal::Checked<__arsenal::#test<#marker>, #slot>));
    let Some(items) = &param.items else { return slot };
    let item = with_owner(parameter, &item_marker(&parameter.ident));
    let tests = [
        ("InRange", items.range.is_some()),
        ("OfLength", items.length.is_some()),
        ("Matching", items.pattern.is_some()),
    ];
    asked(&tests)
        .fold(slot, |slot, test| quote!(__arsenal::Each<#marker, __arsenal::#test<#item>, #slot>))
}

fn asked(tests: &[(&str, bool)]) -> impl Iterator<Item = Ident> {
    tests.iter().filter(|(_, is_asked)| *is_asked).map(|(test, _)| own(test))
}

fn location(place: Place) -> Ident {
    own(match place {
        Place::Path => "Path",
        Place::Query => "Query",
        Place::Header | Place::Cookie => "Header",
        Place::Body => "Body",
        Place::WholeBody => "WholeBody",
        Place::RawBody => "RawBody",
    })
}

/// Generates the argument's entry in the table of parameters.
pub(crate) fn entry(parameter: &Parameter) -> TokenStream {
    let Parameter { name, description, param, .. } = parameter;
    let marker = marker_type(parameter);
    let location = location(parameter.place);
    let rules = rules(parameter);
    let default =
        optional(param.default.as_ref().map(|_| quote!(__arsenal::default_value::<#marker>)));
    let example = optional(
        param.example.as_ref().map(|example| quote!(|| __arsenal::example_value(&#example))),
    );
    let (schema, is_optional) = if parameter.place == Place::RawBody {
        (quote!(__arsenal::raw_schema), quote!(__arsenal::is_optional_raw::<#marker>))
    } else {
        (quote!(__arsenal::parameter_schema::<#marker>), quote!(__arsenal::is_optional::<#marker>))
    };
    let schema = with_keywords(param, schema);
    let is_deprecated = param.deprecated.is_some();
    let values = optional(param.values.as_ref().map(|values| quote!(#values)));
    let cookie_mark =
        (parameter.place == Place::Cookie).then(|| quote!(__arsenal::Parameter::COOKIE));
    let media_type =
        optional(param.content_type.as_ref().map(|media_type| quote!(#media_type)).or(cookie_mark));
    quote! {
        __arsenal::Parameter {
            name: #name,
            location: __arsenal::Location::#location,
            description: #description,
            schema: #schema,
            is_optional: #is_optional,
            rules: &[#(#rules),*],
            default: #default,
            example: #example,
            is_deprecated: #is_deprecated,
            media_type: #media_type,
            values: #values,
        }
    }
}

/// Generates a function that adds the format and the mark of a secret to the schema of another one.
fn with_keywords(param: &Param, schema: TokenStream) -> TokenStream {
    let formatted = |format| quote!(__arsenal::with_format(#schema(__generator), #format));
    match (param.format.as_ref().map(formatted), &param.secret) {
        (Some(formatted), Some(_)) => quote!(|__generator| __arsenal::marked_secret(#formatted)),
        (Some(formatted), None) => quote!(|__generator| #formatted),
        (None, Some(_)) => secret_schema(&schema),
        (None, None) => schema,
    }
}

/// Generates a function that adds the mark of a secret to the schema of another one.
pub(crate) fn secret_schema(schema: &TokenStream) -> TokenStream {
    quote!(|__generator| __arsenal::marked_secret(#schema(__generator)))
}

/// Generates `Some(…)` or `None`, independent of the user's scope.
pub(crate) fn optional(tokens: Option<TokenStream>) -> TokenStream {
    match tokens {
        Some(tokens) => quote!(::core::option::Option::Some(#tokens)),
        None => quote!(::core::option::Option::None),
    }
}

fn rules(parameter: &Parameter) -> Vec<TokenStream> {
    let param = &parameter.param;
    let pattern = param.pattern.as_ref().map(|_| pattern_name(parameter, ""));
    let mut rules = rules_of(param.range.as_ref(), param.length.as_ref(), pattern.as_ref());
    if let Some(items) = &param.items {
        let pattern = items.pattern.as_ref().map(|_| pattern_name(parameter, "ITEMS_"));
        let each = rules_of(items.range.as_ref(), items.length.as_ref(), pattern.as_ref());
        rules.push(quote!(__arsenal::Rule::Items { 0: &[#(#each),*] }));
    }
    rules
}

fn rules_of(
    range: Option<&Bounds>,
    length: Option<&Bounds>,
    pattern: Option<&Ident>,
) -> Vec<TokenStream> {
    let mut rules = Vec::new();
    if let Some(Bounds { min, max, .. }) = range {
        let min = min.as_ref().map(number);
        let max = max.as_ref().map(number);
        let min = optional(min);
        let max = optional(max);
        rules.push(quote!(__arsenal::Rule::Range { min: #min, max: #max }));
    }
    if let Some(Bounds { min, max, .. }) = length {
        let bound = |bound: &Option<Expr>| optional(bound.as_ref().map(|bound| quote!(#bound)));
        let min = bound(min);
        let max = bound(max);
        rules.push(quote!(__arsenal::Rule::Length { min: #min, max: #max }));
    }
    if let Some(name) = pattern {
        rules.push(quote!(__arsenal::Rule::Pattern(&#name)));
    }
    rules
}

fn pattern_name(parameter: &Parameter, prefix: &str) -> Ident {
    let name = parameter.ident.unraw().to_string().to_uppercase();
    format_ident!("__PATTERN_{}{}", prefix, name, span = Span::mixed_site())
}

/// Generates a bound. A literal keeps its type; a constant becomes a whole number if it is one.
fn number(bound: &Expr) -> TokenStream {
    if let Some(value) = whole_number(bound) {
        // The literal's suffix, if any, is dropped.
        return quote!(__arsenal::Number::Integer(#value));
    }
    match unsigned_literal(bound) {
        Some(Lit::Float(_)) => quote!(__arsenal::Number::Float(#bound)),
        // The user did not write the casts, so their lints are allowed. Core decides which of the
        // two values applies.
        _ => quote_spanned!(bound.span() => {
            #[allow(clippy::cast_precision_loss, clippy::cast_lossless)]
            #[allow(clippy::cast_possible_truncation, clippy::unnecessary_cast)]
            let bound = __arsenal::Number::of_constant((#bound) as i128, (#bound) as f64);
            bound
        }),
    }
}

fn unsigned_literal(expression: &Expr) -> Option<&Lit> {
    if let Expr::Unary(unary) = expression {
        return unsigned_literal(&unary.expr);
    }
    let Expr::Lit(ExprLit { lit, .. }) = expression else { return None };
    Some(lit)
}

/// Generates a default. A text is converted to the text type of the argument.
fn literal(expression: &Expr) -> TokenStream {
    match unsigned_literal(expression) {
        Some(Lit::Str(_)) => quote!(::core::convert::Into::into(#expression)),
        _ => quote!(#expression),
    }
}
