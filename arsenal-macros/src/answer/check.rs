//! Reads the attributes `#[answer(…)]`, and checks that each case can be a response.

use proc_macro2::{Ident, Span};
use syn::{
    Attribute, Data, DeriveInput, Field, Fields, LitInt, LitStr, Member, Path, Type,
    ext::IdentExt as _, parse::ParseStream, spanned::Spanned as _,
};

use crate::{casing::capitalised, docs, errors::Errors, expected, keys, parameter::is_token};

/// The headers that Arsenal or hyper write themselves, each with the way to get what the user may have meant.
const RESERVED_HEADERS: [(&str, &str); 5] = [
    ("content-type", "use `#[answer(content_type = \"…\")]`, or a `Download`"),
    ("set-cookie", "use `#[answer(cookie)]`"),
    ("content-length", "it follows from the body"),
    ("transfer-encoding", "it follows from the body"),
    ("connection", "it belongs to the server"),
];

/// A valid type.
pub(super) struct AnswerType {
    pub(super) core: Option<Path>,
    pub(super) cases: Vec<Case>,
}

/// One variant of an enum, or a struct.
pub(super) struct Case {
    /// `None` for a struct.
    pub(super) variant: Option<Ident>,
    pub(super) status: Option<u16>,
    pub(super) content_type: Option<LitStr>,
    pub(super) description: String,
    pub(super) parts: Vec<Part>,
}

/// One field of a case.
pub(super) struct Part {
    pub(super) member: Member,
    pub(super) ty: Type,
    pub(super) role: Role,
    /// The name of the header or of the cookie.
    pub(super) name: String,
    pub(super) description: String,
}

/// The part of the response that a field becomes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Body,
    Header,
    Cookie,
}

/// The keys of all attributes of one item.
#[derive(Default)]
struct Keys {
    status: Option<(Span, u16)>,
    content_type: Option<LitStr>,
    core: Option<Path>,
    role: Option<Role>,
    name: Option<LitStr>,
}

pub(super) fn check(input: &DeriveInput, errors: &mut Errors) -> AnswerType {
    match &input.data {
        Data::Struct(data) => {
            let mut keys = Keys::read(&input.attrs, &["status", "content_type", "crate"], errors);
            let core = keys.core.take();
            AnswerType { core, cases: vec![case(None, keys, &input.attrs, &data.fields, errors)] }
        }
        Data::Enum(data) => {
            let core = Keys::read(&input.attrs, &["crate"], errors).core;
            if data.variants.is_empty() {
                errors.at(input.ident.span(), "an answer needs at least one variant");
            }
            let cases = data.variants.iter().map(|variant| {
                let keys = Keys::read(&variant.attrs, &["status", "content_type"], errors);
                case(Some(variant.ident.clone()), keys, &variant.attrs, &variant.fields, errors)
            });
            AnswerType { core, cases: cases.collect() }
        }
        Data::Union(data) => {
            errors.at(data.union_token.span, "an answer must be an enum or a struct, not a union");
            AnswerType { core: None, cases: Vec::new() }
        }
    }
}

fn case(
    variant: Option<Ident>,
    keys: Keys,
    attributes: &[Attribute],
    fields: &Fields,
    errors: &mut Errors,
) -> Case {
    let mut parts: Vec<Part> = Vec::new();
    for (member, field) in fields.members().zip(fields) {
        let Some(part) = part(member, field, fields.len() == 1, errors) else { continue };
        let is_same =
            |other: &Part| other.role == part.role && other.name.eq_ignore_ascii_case(&part.name);
        if parts.iter().any(is_same) {
            let message = match part.role {
                Role::Body => String::from(
                    "a response has one body; put these fields into a struct that derives `Serialize`",
                ),
                Role::Header | Role::Cookie => {
                    format!("another field already sets `{}`", part.name)
                }
            };
            errors.at(field.ty.span(), message);
        }
        parts.push(part);
    }
    let has_body = parts.iter().any(|part| part.role == Role::Body);
    if let Some((span, status @ (204 | 304))) = keys.status
        && has_body
    {
        errors.at(span, format!("a response with the status {status} has no body"));
    }
    if let Some(content_type) = keys.content_type.as_ref().filter(|_| !has_body) {
        errors.at(
            content_type.span(),
            "`content_type` is that of a body, and no field is `#[answer(body)]`",
        );
    }
    let status = keys.status.map(|(_, status)| status);
    Case {
        variant,
        status,
        content_type: keys.content_type,
        description: docs::text(attributes),
        parts,
    }
}

/// Returns `None` only after an error was reported.
fn part(member: Member, field: &Field, is_alone: bool, errors: &mut Errors) -> Option<Part> {
    let mut own_errors = Errors::new();
    let keys = Keys::read(&field.attrs, &["body", "header", "cookie", "name"], &mut own_errors);
    if errors.take_over(own_errors) {
        return None;
    }
    let span = field.ident.as_ref().map_or_else(|| field.ty.span(), Ident::span);
    let is_only_value = is_alone && field.ident.is_none();
    let Some(role) = keys.role.or_else(|| is_only_value.then_some(Role::Body)) else {
        errors.at(
            span,
            "say what this field is: `#[answer(body)]`, `#[answer(header)]` or `#[answer(cookie)]`",
        );
        return None;
    };
    let own_name = field.ident.as_ref().map(|ident| ident.unraw().to_string());
    let name = match (role, &keys.name, own_name) {
        (Role::Body, None, _) => Ok(String::new()),
        (Role::Body, Some(_), _) => Err(String::from("a body has no `name`")),
        (_, Some(name), _) => check_name(role, name.value()),
        (Role::Header, None, Some(name)) => check_name(role, header_name(&name)),
        (Role::Cookie, None, Some(name)) => check_name(role, name),
        (_, None, None) => Err(String::from("a field without a name needs `name = \"…\"`")),
    };
    let name = errors.keep(name.map_err(|message| {
        syn::Error::new(keys.name.as_ref().map_or(span, LitStr::span), message)
    }))?;
    Some(Part { member, ty: field.ty.clone(), role, name, description: docs::text(&field.attrs) })
}

/// Returns the name of a header as documents spell it: `x_rate_limit` becomes `X-Rate-Limit`.
fn header_name(field: &str) -> String {
    if field == "etag" {
        return String::from("ETag");
    }
    field.split('_').map(capitalised).collect::<Vec<_>>().join("-")
}

fn check_name(role: Role, name: String) -> Result<String, String> {
    let lower_case = name.to_ascii_lowercase();
    let reserved =
        RESERVED_HEADERS.iter().find(|(header, _)| role == Role::Header && *header == lower_case);
    match reserved {
        _ if !is_token(&name) => {
            Err(format!("`{name}` cannot be the name of a header or a cookie"))
        }
        _ if lower_case.starts_with("arsenal") => {
            Err(String::from("a name cannot start with `arsenal`: it is reserved"))
        }
        Some((_, advice)) => Err(format!("a field cannot set `{name}`: {advice}")),
        None => Ok(name),
    }
}

impl Keys {
    /// Reads the attributes of an item that may have the keys `allowed`.
    fn read(attributes: &[Attribute], allowed: &[&str], errors: &mut Errors) -> Self {
        let mut keys = Self::default();
        for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("answer")) {
            let read = |input: ParseStream<'_>| {
                keys::each(input, errors, |key, input, _| keys.read_key(key, allowed, input));
                Ok(())
            };
            let outcome = attribute.parse_args_with(read);
            errors.keep(outcome);
        }
        keys
    }

    fn read_key(
        &mut self,
        key: &Ident,
        allowed: &[&str],
        input: ParseStream<'_>,
    ) -> syn::Result<()> {
        let role = match key.to_string().as_str() {
            word if !allowed.contains(&word) => return Err(expected::unknown("key", key, allowed)),
            "status" => return keys::set(&mut self.status, key, status(input)?),
            "content_type" => return keys::set(&mut self.content_type, key, media_type(input)?),
            "crate" => return keys::set(&mut self.core, key, keys::value(input)?),
            "name" => return keys::set(&mut self.name, key, keys::value(input)?),
            "header" => Role::Header,
            "cookie" => Role::Cookie,
            _ => Role::Body,
        };
        match self.role.replace(role) {
            Some(_) => {
                Err(syn::Error::new(key.span(), "a field is one of `body`, `header` and `cookie`"))
            }
            None => Ok(()),
        }
    }
}

/// Reads `= 201`.
fn status(input: ParseStream<'_>) -> syn::Result<(Span, u16)> {
    let literal: LitInt = keys::value(input)?;
    match literal.base10_parse() {
        Ok(status @ 200..400) => Ok((literal.span(), status)),
        _ => Err(syn::Error::new(
            literal.span(),
            "the status of an answer must be from 200 to 399; errors have their own",
        )),
    }
}

/// Reads `= "type/subtype"`, which may have parameters.
fn media_type(input: ParseStream<'_>) -> syn::Result<LitStr> {
    let literal: LitStr = keys::value(input)?;
    let text = literal.value();
    let essence = text.split(';').next().unwrap_or_default().trim_end();
    let is_valid =
        essence.split_once('/').is_some_and(|(kind, subtype)| is_token(kind) && is_token(subtype));
    if is_valid && !essence.contains('*') && text.chars().all(|letter| matches!(letter, ' '..='~'))
    {
        return Ok(literal);
    }
    Err(syn::Error::new(literal.span(), "a content type is `type/subtype`, as in `\"text/csv\"`"))
}
