//! `#[param(…)]`: the keys of one argument.

use proc_macro2::{Ident, Span};
use syn::{
    Attribute, Expr, LitStr, Meta, Path, Type,
    parse::{Parse, ParseStream, Parser as _},
    spanned::Spanned,
};

use crate::{errors::Errors, expected, keys};

/// The part of a request that contains a parameter. The names are those of `Location` in core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    Path,
    Query,
    Header,
    /// A header to core, with a mark.
    Cookie,
    Body,
    WholeBody,
    RawBody,
}

/// The content of `#[param(…)]`.
#[derive(Default)]
pub(crate) struct Param {
    pub(crate) place: Option<(Place, Span)>,
    pub(crate) name: Option<LitStr>,
    pub(crate) default: Option<Expr>,
    pub(crate) range: Option<Bounds>,
    pub(crate) length: Option<Bounds>,
    pub(crate) pattern: Option<LitStr>,
    pub(crate) items: Option<Items>,
    pub(crate) example: Option<Expr>,
    pub(crate) deprecated: Option<Ident>,
    pub(crate) secret: Option<Ident>,
    pub(crate) flatten: Option<Ident>,
    pub(crate) content_type: Option<LitStr>,
    pub(crate) values: Option<LitStr>,
    pub(crate) format: Option<LitStr>,
    pub(crate) schema: Option<Type>,
    pub(crate) with: Option<Path>,
}

/// `(range(…), length(…), pattern = …)`: the rules of each item, at least one of them.
pub(crate) struct Items {
    pub(crate) key: Ident,
    pub(crate) range: Option<Bounds>,
    pub(crate) length: Option<Bounds>,
    pub(crate) pattern: Option<LitStr>,
}

/// `(min = …, max = …)`, at least one of them.
pub(crate) struct Bounds {
    pub(crate) key: Ident,
    pub(crate) min: Option<Expr>,
    pub(crate) max: Option<Expr>,
}

const PLACES: &[(&str, Place)] = &[
    ("path", Place::Path),
    ("query", Place::Query),
    ("header", Place::Header),
    ("cookie", Place::Cookie),
    ("body", Place::WholeBody),
];

const KEYS: &[&str] = &[
    "name",
    "default",
    "range",
    "length",
    "pattern",
    "items",
    "example",
    "values",
    "deprecated",
    "secret",
    "flatten",
    "format",
    "schema",
    "with",
];

/// A key that exists only if there is a request.
const CONTENT_TYPE: &str = "content_type";

const ITEM_KEYS: &[&str] = &["range", "length", "pattern"];

/// Reads all `#[param(…)]` of an argument. `has_places` is false if there is no request in which a
/// place could be chosen.
pub(crate) fn read(attributes: &[Attribute], has_places: bool, errors: &mut Errors) -> Param {
    let mut param = Param::default();
    for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("param")) {
        let Meta::List(list) = &attribute.meta else {
            errors.push(syn::Error::new_spanned(attribute, "expected `#[param(key = value, …)]`"));
            continue;
        };
        let parser = |input: ParseStream<'_>| {
            keys::each(input, errors, |key, input, errors| {
                param.read_key(key, input, has_places, errors)
            });
            Ok(())
        };
        let result = parser.parse2(list.tokens.clone());
        errors.keep(result);
    }
    param
}

impl Param {
    fn read_key(
        &mut self,
        key: &Ident,
        input: ParseStream<'_>,
        has_places: bool,
        errors: &mut Errors,
    ) -> syn::Result<()> {
        let places = if has_places { PLACES } else { &[] };
        if let Some((_, place)) = places.iter().find(|(word, _)| key == word) {
            return keys::set(&mut self.place, key, (*place, key.span()));
        }
        match key.to_string().as_str() {
            "name" => keys::set(&mut self.name, key, keys::value(input)?),
            "default" => keys::set(&mut self.default, key, keys::value(input)?),
            "example" => keys::set(&mut self.example, key, keys::value(input)?),
            "pattern" => keys::set(&mut self.pattern, key, keys::value(input)?),
            "values" => keys::set(&mut self.values, key, keys::value(input)?),
            "format" => keys::set(&mut self.format, key, keys::value(input)?),
            "schema" => keys::set(&mut self.schema, key, maybe_quoted(input)?),
            "with" => keys::set(&mut self.with, key, maybe_quoted(input)?),
            "range" => keys::set(&mut self.range, key, Bounds::read(key, input, errors)?),
            "length" => keys::set(&mut self.length, key, Bounds::read(key, input, errors)?),
            "items" => keys::set(&mut self.items, key, Items::read(key, input, errors)?),
            "deprecated" => keys::set(&mut self.deprecated, key, key.clone()),
            "secret" => keys::set(&mut self.secret, key, key.clone()),
            "flatten" => keys::set(&mut self.flatten, key, key.clone()),
            CONTENT_TYPE if has_places => {
                keys::set(&mut self.content_type, key, media_type(input)?)
            }
            _ => {
                let known: Vec<&str> = places
                    .iter()
                    .map(|(word, _)| *word)
                    .chain(KEYS.iter().copied())
                    .chain(has_places.then_some(CONTENT_TYPE))
                    .collect();
                Err(expected::unknown("key", key, &known))
            }
        }
    }
}

impl Param {
    /// Returns true if the type is read or described by other means than its own traits.
    pub(crate) const fn is_adapted(&self) -> bool {
        self.schema.is_some() || self.with.is_some()
    }

    /// Returns every key that was set, except the place, with its span.
    pub(crate) fn given(&self) -> impl Iterator<Item = (&'static str, Span)> {
        let bounds = |bounds: &Option<Bounds>| bounds.as_ref().map(|bounds| bounds.key.span());
        let text = |text: &Option<LitStr>| text.as_ref().map(LitStr::span);
        let value = |value: &Option<Expr>| value.as_ref().map(Spanned::span);
        [
            ("name", text(&self.name)),
            ("default", value(&self.default)),
            ("range", bounds(&self.range)),
            ("length", bounds(&self.length)),
            ("pattern", text(&self.pattern)),
            ("items", self.items.as_ref().map(|items| items.key.span())),
            ("example", value(&self.example)),
            ("values", text(&self.values)),
            ("deprecated", self.deprecated.as_ref().map(Ident::span)),
            ("secret", self.secret.as_ref().map(Ident::span)),
            ("format", text(&self.format)),
            ("schema", self.schema.as_ref().map(Spanned::span)),
            ("with", self.with.as_ref().map(Spanned::span)),
            (CONTENT_TYPE, text(&self.content_type)),
        ]
        .into_iter()
        .filter_map(|(key, span)| Some((key, span?)))
    }
}

/// Reads `= path`, or `= "path"` as serde and schemars write it.
fn maybe_quoted<T: Parse>(input: ParseStream<'_>) -> syn::Result<T> {
    if input.peek2(LitStr) { keys::value::<LitStr>(input)?.parse() } else { keys::value(input) }
}

/// Reads `= "type/subtype"`.
fn media_type(input: ParseStream<'_>) -> syn::Result<LitStr> {
    let literal: LitStr = keys::value(input)?;
    let text = literal.value();
    let is_token = |part: &str| {
        let is_letter =
            |letter: char| letter.is_ascii_alphanumeric() || "!#$&^_.+-".contains(letter);
        !part.is_empty() && part.chars().all(is_letter)
    };
    if text.split_once('/').is_some_and(|(kind, of)| is_token(kind) && is_token(of)) {
        return Ok(literal);
    }
    let message = "a content type is `type/subtype`, as in `\"image/png\"`";
    Err(syn::Error::new(literal.span(), message))
}

impl Items {
    fn read(key: &Ident, input: ParseStream<'_>, errors: &mut Errors) -> syn::Result<Self> {
        let content = keys::list(key, input, "length(max = 9)")?;
        let mut items = Self { key: key.clone(), range: None, length: None, pattern: None };
        let mut read = 0;
        let mut failed = false;
        keys::each(&content, errors, |rule, input, errors| {
            read += 1;
            let result = match rule.to_string().as_str() {
                "range" => Bounds::read(rule, input, errors)
                    .and_then(|bounds| keys::set(&mut items.range, rule, bounds)),
                "length" => Bounds::read(rule, input, errors)
                    .and_then(|bounds| keys::set(&mut items.length, rule, bounds)),
                "pattern" => keys::value(input)
                    .and_then(|pattern| keys::set(&mut items.pattern, rule, pattern)),
                _ => Err(expected::unknown("key", rule, ITEM_KEYS)),
            };
            failed |= result.is_err();
            result
        });
        if read == 0 && !failed {
            let message = "`items` needs a `range`, a `length` or a `pattern`";
            return Err(syn::Error::new(key.span(), message));
        }
        Ok(items)
    }
}

impl Bounds {
    fn read(key: &Ident, input: ParseStream<'_>, errors: &mut Errors) -> syn::Result<Self> {
        let content = keys::list(key, input, "min = 1, max = 9")?;
        let mut bounds = Self { key: key.clone(), min: None, max: None };
        let mut read = 0;
        let mut failed = false;
        keys::each(&content, errors, |bound, input, _| {
            read += 1;
            let result =
                match bound.to_string().as_str() {
                    "min" => keys::value(input)
                        .and_then(|value| keys::set(&mut bounds.min, bound, value)),
                    "max" => keys::value(input)
                        .and_then(|value| keys::set(&mut bounds.max, bound, value)),
                    _ => Err(expected::unknown("key", bound, &["min", "max"])),
                };
            failed |= result.is_err();
            result
        });
        if read == 0 && !failed {
            return Err(syn::Error::new(
                key.span(),
                format!("`{key}` needs a `min`, a `max` or both"),
            ));
        }
        Ok(bounds)
    }
}
