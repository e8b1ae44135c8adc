//! A parameter whose place and name are known.

use proc_macro2::{Ident, Span, TokenStream};
use syn::{
    Expr, ExprLit, ExprUnary, GenericArgument, Lit, PathArguments, Type, UnOp, ext::IdentExt as _,
    spanned::Spanned as _,
};

pub(crate) use crate::param::Place;
use crate::{casing::Casing, errors::Errors, param::Param};

/// One argument that is a parameter.
pub(crate) struct Parameter {
    /// The identifier of the argument.
    pub(crate) ident: Ident,
    pub(crate) ty: Type,
    /// The name in requests.
    pub(crate) name: String,
    pub(crate) place: Place,
    pub(crate) description: String,
    pub(crate) param: Param,
    /// Set for a field of a generic struct.
    pub(crate) owner: Option<GenericOwner>,
}

/// A generic struct, as the header of an `impl` names it.
#[derive(Clone)]
pub(crate) struct GenericOwner {
    /// `<T: Clone>`.
    pub(crate) params: TokenStream,
    /// `Page<T>`.
    pub(crate) ty: TokenStream,
    /// The `where` clause.
    pub(crate) bounds: TokenStream,
}

/// Prefix of the framework's own headers, which no parameter may use.
const RESERVED: &str = "arsenal";

impl Parameter {
    /// Returns the span of the name.
    pub(crate) fn name_span(&self) -> Span {
        self.param.name.as_ref().map_or_else(|| self.ident.span(), syn::LitStr::span)
    }

    /// Returns the span at which the place was chosen, otherwise that of the argument.
    pub(crate) fn place_span(&self) -> Span {
        self.param.place.map_or_else(|| self.ident.span(), |(_, span)| span)
    }

    /// Returns true if the parameter contributes the fields of its struct, instead of being a
    /// parameter itself.
    pub(crate) fn is_flat(&self) -> bool {
        self.param.flatten.is_some()
    }

    /// Returns true if two parameters have one name. A cookie travels as a header, whose case does not count.
    fn has_name_of(&self, other: &Self) -> bool {
        let places = [self.place, other.place];
        let share_a_header = places.contains(&Place::Cookie)
            && places.iter().all(|place| matches!(place, Place::Header | Place::Cookie));
        self.name == other.name || (share_a_header && self.name.eq_ignore_ascii_case(&other.name))
    }

    /// Returns true if a request may omit the parameter, judging by the spelling of its type.
    pub(crate) fn is_spelled_optional(&self) -> bool {
        is_last_segment(&self.ty, "Option")
    }
}

/// Returns the name of an argument in requests.
pub(crate) fn wire_name(ident: &Ident, param: &Param, casing: Option<Casing>) -> String {
    let plain = || ident.unraw().to_string();
    match (&param.name, param.place) {
        (Some(name), _) => name.value(),
        (None, Some((Place::Header, _))) => plain().replace('_', "-"),
        (None, Some((Place::Cookie, _))) => plain(),
        (None, _) => casing.map_or_else(plain, |casing| casing.apply(&plain())),
    }
}

/// Reports errors in the names of parameters.
pub(crate) fn check_names(parameters: &[Parameter], errors: &mut Errors) {
    for (index, parameter) in
        parameters.iter().enumerate().filter(|(_, parameter)| !parameter.is_flat())
    {
        let name = &parameter.name;
        if name.to_lowercase().starts_with(RESERVED) {
            let message =
                format!("a parameter's name cannot start with `{RESERVED}`: it is reserved");
            errors.at(parameter.name_span(), message);
        } else if !is_good_name(name, parameter.place) {
            let message = format!("`{name}` cannot be the name of a parameter");
            errors.at(parameter.name_span(), message);
        } else if parameters
            .iter()
            .take(index)
            .any(|earlier| earlier.has_name_of(parameter) && !earlier.is_flat())
        {
            errors.at(parameter.name_span(), format!("two parameters are called `{name}`"));
        }
    }
}

/// Reports errors in the rules of parameters.
pub(crate) fn check_rules(parameters: &[Parameter], errors: &mut Errors) {
    for parameter in parameters {
        check_keys(parameter, errors);
    }
    let all = parameters.iter().map(|parameter| &parameter.param);
    let items = all.clone().filter_map(|param| param.items.as_ref());
    let items = items.flat_map(|items| [&items.range, &items.length]);
    let bounds = all.flat_map(|param| [&param.range, &param.length]).chain(items);
    for bounds in bounds.flatten() {
        let (Some(min), Some(max)) = (&bounds.min, &bounds.max) else { continue };
        if let (Some(low), Some(high)) = (whole_number(min), whole_number(max))
            && low > high
        {
            let message = format!("`max` is less than `min`, which is {low}");
            errors.push(syn::Error::new_spanned(max, message));
        }
    }
}

/// Reports keys that cannot be combined.
fn check_keys(parameter: &Parameter, errors: &mut Errors) {
    /// The keys that apply to bytes.
    const OF_BYTES: [&str; 4] = ["length", "content_type", "deprecated", "name"];
    let Parameter { param, place, .. } = parameter;
    if parameter.is_flat() {
        for (key, span) in param.given() {
            errors.at(span, format!("`{key}` belongs on a field of the flattened struct"));
        }
        if !matches!(place, Place::Query | Place::Body) {
            errors.at(parameter.place_span(), "flattened fields must be in the query or the body");
        }
        return;
    }
    if *place == Place::RawBody {
        for (key, span) in param.given().filter(|(key, _)| !OF_BYTES.contains(key)) {
            errors.at(span, format!("`{key}` does not apply to bytes; `length` counts them"));
        }
        return;
    }
    check_secret(parameter, errors);
    if param.items.is_some() && is_spelled_single(&parameter.ty) {
        errors.at(parameter.ty.span(), "`items(…)` is for lists, sets and options of them");
    }
    let is_file = *place == Place::WholeBody && is_spelled_upload(&parameter.ty);
    if let Some(content_type) = param.content_type.as_ref().filter(|_| !is_file) {
        let message = "`content_type` is for a raw body: `#[param(body)] data: Bytes`, or `Upload`";
        errors.at(content_type.span(), message);
    }
}

/// Reports what would give a secret away.
fn check_secret(Parameter { param, place, .. }: &Parameter, errors: &mut Errors) {
    let Some(secret) = &param.secret else { return };
    if *place == Place::Path {
        let message = "a secret cannot be in the path: addresses are logged; \
                       put it into the body or a `header`";
        errors.at(secret.span(), message);
    } else if *place == Place::Query && param.place.is_none() {
        let message = "this secret would be in the query, which proxies and browsers record: put it \
                       into a `header`, or accept that with `#[param(query, secret)]`";
        errors.at(secret.span(), message);
    }
    for (key, span) in param.given() {
        if ["default", "example", "values"].contains(&key) {
            errors.at(span, format!("a secret cannot have `{key}`: every reader would see it"));
        }
    }
}

/// Returns true if the type is spelled like a well-known type that is not a list.
pub(crate) fn is_spelled_single(ty: &Type) -> bool {
    const SINGLE: [&str; 17] = [
        "bool", "char", "String", "f32", "f64", "u8", "u16", "u32", "u64", "u128", "usize", "i8",
        "i16", "i32", "i64", "i128", "isize",
    ];
    SINGLE.into_iter().any(|name| is_last_segment(ty, name))
}

/// Returns true if the type is spelled like the bytes of a body.
pub(crate) fn is_bytes(ty: &Type) -> bool {
    is_last_segment(ty, "Bytes")
        || is_last_segment(ty, "Option") && first_argument(ty).is_some_and(is_bytes)
}

/// Returns true if the type is spelled like one or more files.
pub(crate) fn is_spelled_upload(ty: &Type) -> bool {
    let is_wrapper = ["Option", "Vec", "Patch"].iter().any(|name| is_last_segment(ty, name));
    is_last_segment(ty, "Upload") || is_wrapper && first_argument(ty).is_some_and(is_spelled_upload)
}

/// Returns `T` if the type is spelled `Option<T>`.
pub(crate) fn inside_option(ty: &Type) -> Option<&Type> {
    first_argument(ty).filter(|_| is_last_segment(ty, "Option"))
}

pub(crate) fn first_argument(ty: &Type) -> Option<&Type> {
    let Type::Path(path) = ty else { return None };
    let PathArguments::AngleBracketed(arguments) = &path.path.segments.last()?.arguments else {
        return None;
    };
    let GenericArgument::Type(ty) = arguments.args.first()? else { return None };
    Some(ty)
}

/// Returns true if the last segment of a type has this name, regardless of its path and its
/// arguments.
pub(crate) fn is_last_segment(ty: &Type, name: &str) -> bool {
    let Type::Path(path) = ty else { return false };
    path.path.segments.last().is_some_and(|segment| segment.ident == name)
}

/// Returns the value of a literal, with its sign.
pub(crate) fn whole_number(expression: &Expr) -> Option<i128> {
    if let Expr::Unary(ExprUnary { op: UnOp::Neg(_), expr, .. }) = expression {
        return whole_number(expr)?.checked_neg();
    }
    let Expr::Lit(ExprLit { lit: Lit::Int(number), .. }) = expression else { return None };
    number.base10_parse().ok()
}

fn is_good_name(name: &str, place: Place) -> bool {
    !name.is_empty()
        && !name.contains(char::is_control)
        && (!matches!(place, Place::Header | Place::Cookie) || is_token(name))
}

/// Returns true for a text that can be the name of a header or of a cookie (RFC 9110, section 5.6.2).
pub(crate) fn is_token(text: &str) -> bool {
    let is_letter =
        |letter: char| letter.is_ascii_alphanumeric() || "!#$%&'*+-.^_`|~".contains(letter);
    !text.is_empty() && text.chars().all(is_letter)
}
