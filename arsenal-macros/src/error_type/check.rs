//! Checks that a type can be an error of operations, and reads its cases.

use proc_macro2::{Ident, Span};
use syn::{
    Attribute, Data, DeriveInput, Fields, LitStr, Member, Path, Type, ext::IdentExt as _,
    spanned::Spanned as _,
};

use super::problem::{Place, Problem};
use crate::{docs, errors::Errors, snake_case::snake_case};

/// A valid error type.
pub(super) struct ErrorType {
    pub(super) ident: Ident,
    pub(super) core: Option<Path>,
    pub(super) cases: Vec<Case>,
}

/// One variant of an enum, or a struct.
pub(super) struct Case {
    /// `None` for a struct.
    pub(super) variant: Option<Ident>,
    pub(super) kind: Kind,
}

/// The problem that a case becomes.
pub(super) enum Kind {
    /// A separate problem.
    Own(Own),
    /// The problem of the only field.
    Transparent { member: Member, ty: Box<Type> },
}

/// A problem with a code of the error type.
pub(super) struct Own {
    pub(super) status: u16,
    pub(super) code: String,
    pub(super) description: String,
    pub(super) suggestion: Option<LitStr>,
    /// The fields that clients get.
    pub(super) fields: Vec<SentField>,
    /// The span at which a second case with the same code is reported.
    span: Span,
}

/// A field of a case with `#[problem(fields)]`.
pub(super) struct SentField {
    pub(super) ident: Ident,
    pub(super) ty: Type,
    pub(super) description: String,
}

/// The members that a problem document has itself. Core has the same list.
const RESERVED: [&str; 13] = [
    "type",
    "title",
    "status",
    "detail",
    "instance",
    "code",
    "request_id",
    "violations",
    "failures",
    "failures_omitted",
    "cluster",
    "suggestion",
    "course",
];

/// Returns `None` only after an error was reported.
pub(super) fn check(input: &DeriveInput, errors: &mut Errors) -> Option<ErrorType> {
    if let Some(parameter) = input.generics.params.first() {
        let message = "an operation error cannot have generic parameters: \
                       its codes are listed in the catalogue";
        errors.at(parameter.span(), message);
    }
    let (core, cases) = match &input.data {
        Data::Union(data) => {
            let message = "an operation error must be an enum or a struct, not a union";
            errors.at(data.union_token.span, message);
            return None;
        }
        Data::Struct(data) => {
            let problem = Problem::read(&input.attrs, Place::Struct, errors);
            let core = problem.core.clone();
            let one = case(&input.ident, &input.attrs, &data.fields, problem, errors);
            (core, one.map(|kind| Case { variant: None, kind }).into_iter().collect())
        }
        Data::Enum(data) => {
            let core = Problem::read(&input.attrs, Place::Enum, errors).core;
            let mut cases = Vec::new();
            for variant in &data.variants {
                let problem = Problem::read(&variant.attrs, Place::Variant, errors);
                let kind = case(&variant.ident, &variant.attrs, &variant.fields, problem, errors);
                let variant = Some(variant.ident.clone());
                cases.extend(kind.map(|kind| Case { variant, kind }));
            }
            (core, cases)
        }
    };
    check_codes(&cases, errors);
    Some(ErrorType { ident: input.ident.clone(), core, cases })
}

/// Returns `None` only after an error was reported.
fn case(
    ident: &Ident,
    attributes: &[Attribute],
    fields: &Fields,
    problem: Problem,
    errors: &mut Errors,
) -> Option<Kind> {
    if problem.is_broken {
        return None;
    }
    if let Some(word) = &problem.transparent {
        return transparent(word, fields, &problem, errors);
    }
    let Some(status) = problem.status else {
        let message = format!(
            "`{ident}` has no status; set it as in `#[problem(status = 409)]`, \
             or use `#[problem(transparent)]` if its field already is an operation error"
        );
        errors.at(ident.span(), message);
        return None;
    };
    let span = problem.code.as_ref().map_or_else(|| ident.span(), LitStr::span);
    let own_name = || snake_case(&ident.unraw().to_string());
    Some(Kind::Own(Own {
        status,
        code: problem.code.as_ref().map_or_else(own_name, LitStr::value),
        description: docs::text(attributes),
        suggestion: problem.suggestion,
        fields: problem.fields.map_or_default(|key| sent_fields(&key, fields, errors)),
        span,
    }))
}

/// Returns the fields that `#[problem(fields)]` sends: all but the cause of the error, and those that are skipped.
fn sent_fields(key: &Ident, fields: &Fields, errors: &mut Errors) -> Vec<SentField> {
    if !matches!(fields, Fields::Named(_)) {
        errors.at(key.span(), "`fields` sends fields by their names: write `Case { name: Type }`");
    }
    let mut sent = Vec::new();
    for field in fields {
        let Some(ident) = field.ident.clone() else { continue };
        let is_marked =
            |word: &&str| field.attrs.iter().any(|attribute| attribute.path().is_ident(word));
        let is_cause = ident == "source" || ["source", "from", "backtrace"].iter().any(is_marked);
        if Problem::read(&field.attrs, Place::Field, errors).skip.is_some() || is_cause {
            continue;
        }
        let name = ident.unraw().to_string();
        if RESERVED.contains(&name.as_str()) {
            errors.at(ident.span(), format!("every problem has a member `{name}`: rename the field, or add `#[problem(skip)]`"));
        }
        sent.push(SentField { ident, ty: field.ty.clone(), description: docs::text(&field.attrs) });
    }
    sent
}

fn transparent(
    word: &Ident,
    fields: &Fields,
    problem: &Problem,
    errors: &mut Errors,
) -> Option<Kind> {
    let has_others = problem.status.is_some()
        || problem.code.is_some()
        || problem.suggestion.is_some()
        || problem.fields.is_some();
    if has_others {
        let message = "`transparent` must stand alone: status, code and suggestion are those of \
                       the field";
        errors.at(word.span(), message);
        return None;
    }
    let mut members = fields.members().zip(fields.iter());
    if let (Some((member, field)), None) = (members.next(), members.next()) {
        return Some(Kind::Transparent { member, ty: Box::new(field.ty.clone()) });
    }
    errors.at(word.span(), "`transparent` needs exactly one field: the inner error");
    None
}

/// Reports duplicate codes, because clients distinguish cases by their codes.
fn check_codes(cases: &[Case], errors: &mut Errors) {
    let mut known: Vec<&str> = Vec::new();
    for case in cases {
        let Kind::Own(own) = &case.kind else { continue };
        if known.contains(&own.code.as_str()) {
            let message = format!("another case already has the code `{}`", own.code);
            errors.at(own.span, message);
        } else {
            known.push(&own.code);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syn::parse_quote;

    fn mistakes(input: &DeriveInput) -> String {
        let mut errors = Errors::new();
        check(input, &mut errors);
        errors.finish().err().map_or_default(|tokens| tokens.to_string())
    }

    #[test]
    fn every_mistake_is_found_in_one_go() {
        let text = mistakes(&parse_quote! {
            #[problem(status = 400)]
            enum Error<T> {
                NoStatus,
                #[problem(status = 200)] Success,
                #[problem(status = 409, colour = "red")] Unknown,
                #[problem(status = 409, code = "Sold Out")] Word,
                #[problem(status = 404)] Gone,
                #[problem(status = 410, code = "gone")] GoneToo,
                #[problem(transparent, status = 500)] Both(T),
                #[problem(transparent)] Two(T, T),
                #[problem] Bare,
            }
        });
        for expected in [
            "cannot have generic parameters",
            "unknown key `status`; expected one of `crate`",
            "`NoStatus` has no status",
            "from 400 to 599",
            "unknown key `colour`",
            "a code is one word",
            "another case already has the code `gone`",
            "`transparent` must stand alone",
            "exactly one field",
            "expected keys",
        ] {
            assert!(text.contains(expected), "{expected}: {text}");
        }
        assert_eq!(text.matches("compile_error").count(), 10);
    }
}
