//! The properties of an operation that core keeps in its `Supplement`: checks them, and generates that constant.
//!
//! Some rules depend on types, which a macro cannot see. They become assertions that the compiler evaluates.

use proc_macro2::{Span, TokenStream};
use quote::{quote, quote_spanned};
use syn::spanned::Spanned as _;

use super::{
    amounts::RateScope,
    attribute::{Attribute, Method},
    check::Operation,
    contract::{Accepts, OpenApi},
    target::Target,
};
use crate::{
    errors::Errors,
    parameter::{Parameter, Place, is_spelled_upload},
    parameter_tokens::own,
    provided::{self, Caller, Provided},
};

/// The checked keys.
pub(super) struct Supplement {
    /// The variant of `Audience`; `None` for a closed operation.
    audience: Option<&'static str>,
    /// The variant of `Effect`.
    effect: Option<&'static str>,
    is_audited: Option<bool>,
    pub(super) ignores_unknown: bool,
    accepts: Option<Accepts>,
    openapi: Option<OpenApi>,
    /// The variant of `Access`. For an open operation, it only says which operators may see its runs.
    pub(super) access: &'static str,
}

/// Checks the keys against each other and against the arguments, and takes them from the attribute.
pub(super) fn check(
    attribute: &mut Attribute,
    provided: &[Provided],
    parameters: &[Parameter],
    errors: &mut Errors,
) -> Supplement {
    let mut callers = provided.iter().filter_map(Provided::as_caller);
    let caller = callers.next();
    for second in callers {
        errors.at(
            second.span,
            "an operation has one `#[caller]`; an `Identity` may have several `SCHEMES`",
        );
    }
    let audience = audience(attribute, caller, errors);
    check_owner(attribute, audience, errors);
    check_accepts(attribute.accepts.as_ref(), parameters, errors);
    let effect = attribute.effect.as_ref().map(|(_, variant)| *variant);
    Supplement {
        access: access(attribute, audience.is_some(), errors),
        audience: audience.or_else(|| attribute.for_run_owners.as_ref().map(|_| "RunOwners")),
        effect,
        is_audited: attribute.audit,
        ignores_unknown: attribute
            .unknown
            .as_ref()
            .is_some_and(|(_, variant)| *variant == "Ignored"),
        accepts: attribute.accepts.take(),
        openapi: attribute.openapi.take(),
    }
}

/// Returns the variant of `Audience` for an open operation.
fn audience(
    attribute: &Attribute,
    caller: Option<&Caller>,
    errors: &mut Errors,
) -> Option<&'static str> {
    let is_public = attribute.access.as_ref().is_some_and(|(_, variant)| *variant == "Public");
    match (caller, &attribute.access) {
        (Some(caller), Some((key, _))) if !caller.is_optional => {
            let message = if is_public {
                "this operation needs its `#[caller]`, so it is not public: remove `access`, or make the caller an `Option`"
            } else {
                "`access` names a role of Arsenal's tokens, but the `#[caller]` decides who may call: remove `access`"
            };
            errors.at(key.span(), message);
        }
        (Some(caller), _) if caller.is_optional && !is_public => {
            errors.at(caller.span, "an optional caller lets everybody call the operation: say so with `access = public`");
        }
        _ => {}
    }
    match caller {
        Some(caller) if !caller.is_optional => Some("Callers"),
        _ => is_public.then_some("Public"),
    }
}

/// Returns the variant of `Access`.
fn access(attribute: &Attribute, is_open: bool, errors: &mut Errors) -> &'static str {
    let is_get = attribute.method == Some(Method::Get);
    let declares_change = attribute.effect.as_ref().is_some_and(|(_, variant)| *variant != "Reads");
    match &attribute.access {
        Some((key, "Read")) if declares_change && !is_open => {
            errors.at(
                key.span(),
                "an operation whose `effect` is a change needs more than the role `read`",
            );
            "Read"
        }
        Some((_, role)) if !is_open => role,
        _ if is_get && !declares_change => "Read",
        _ => "Operate",
    }
}

/// Reports what would let the callers of an open operation see or use up what is another's.
fn check_owner(attribute: &Attribute, audience: Option<&str>, errors: &mut Errors) {
    if let (Some(long), Some("Public")) = (&attribute.long, audience) {
        errors.at(long.span(), "a run belongs to its caller: a public operation can only be `long` with a required `#[caller]`, in place of `access`");
    }
    match (&attribute.rate, audience) {
        (Some((key, rate)), Some(_)) if rate.scope.is_none() => {
            let message = "say who shares this rate: end it with `per caller`, `per address` or `in total`, as in `\"5/m per address\"`";
            errors.at(key.span(), message);
        }
        // Other nodes learn the address of a client only if that is no operator.
        (Some((key, rate)), None) if rate.scope == Some(RateScope::Address) => {
            errors.at(key.span(), "`per address` is for operations that are public or have a `#[caller]`; use `per caller`");
        }
        _ => {}
    }
}

fn check_accepts(accepts: Option<&Accepts>, parameters: &[Parameter], errors: &mut Errors) {
    let Some(accepts) = accepts else { return };
    let has_fields = |parameter: &Parameter| match parameter.place {
        Place::Body => true,
        Place::WholeBody => !is_spelled_upload(&parameter.ty),
        Place::Path | Place::Query | Place::Header | Place::Cookie | Place::RawBody => false,
    };
    if !parameters.iter().any(has_fields) {
        errors.at(
            accepts.key.span(),
            "`accepts` is for a body with fields, and this operation has none",
        );
    }
}

/// Generates `const __SUPPLEMENT`, and the assertions about it.
pub(super) fn items(operation: &Operation) -> TokenStream {
    let Supplement { audience, effect, is_audited, openapi, .. } = &operation.supplement;
    let some = quote!(::core::option::Option::Some);
    let caller = operation
        .provided
        .iter()
        .position(|argument| argument.as_caller().is_some())
        .map(provided::marker);
    let rate_scope =
        operation.rate.and_then(|rate| rate.scope).map(|scope| own(&format!("{scope:?}")));
    let fields = [
        audience.map(own).map(|variant| quote!(audience: __arsenal::Audience::#variant)),
        caller.map(|marker| quote!(caller: #some(<#marker as __arsenal::CallerOf>::ARGUMENT))),
        effect.map(own).map(|variant| quote!(effect: #some(__arsenal::Effect::#variant))),
        is_audited.map(|is_audited| quote!(is_audited: #some(#is_audited))),
        rate_scope.map(|variant| quote!(rate_scope: __arsenal::RateScope::#variant)),
        body_formats(operation).map(|formats| quote!(body_formats: #formats)),
        openapi.as_ref().map(OpenApi::tokens).map(|entry| quote!(openapi: #entry)),
    ];
    let fields: Vec<TokenStream> = fields.into_iter().flatten().collect();
    let of_types = quote!(__arsenal::Supplement::of::<__Operation>());
    let value = if fields.is_empty() {
        of_types
    } else {
        quote!(__arsenal::Supplement { #(#fields,)* ..#of_types })
    };
    let assertions = upload_assertions(operation).into_iter().chain(answer_assertions(operation));
    quote! {
        const __SUPPLEMENT: __arsenal::Supplement = #value;
        #(#assertions)*
    }
}

/// Returns the parameters that may be files. A type of the program may have the same name, so the compiler decides.
fn upload_candidates(operation: &Operation) -> impl Iterator<Item = &Parameter> {
    let in_body = operation
        .parameters
        .iter()
        .filter(|parameter| matches!(parameter.place, Place::Body | Place::WholeBody));
    in_body.filter(|parameter| is_spelled_upload(&parameter.ty))
}

/// Generates the `BodyFormats`; `None` for those of every operation.
fn body_formats(operation: &Operation) -> Option<TokenStream> {
    let is_any_upload = |place: Place| {
        let types = upload_candidates(operation)
            .filter(|parameter| parameter.place == place)
            .map(|parameter| &parameter.ty);
        quote!(false #(|| <__arsenal::TypeProbe<#types>>::IS_UPLOAD)*)
    };
    let formats = match &operation.supplement.accepts {
        Some(Accepts { json, form, multipart, .. }) => {
            let has_files = is_any_upload(Place::Body);
            quote!(__arsenal::BodyFormats { json: #json, form: #form, multipart: #multipart || #has_files, upload: false })
        }
        None => {
            upload_candidates(operation).next()?;
            let has_files = is_any_upload(Place::Body);
            let is_file = is_any_upload(Place::WholeBody);
            quote!(__arsenal::BodyFormats::with_files(#has_files, #is_file))
        }
    };
    Some(quote!({
        #[allow(unused_imports, reason = "only types that are no files need it")]
        use __arsenal::OrdinaryType as _;
        #formats
    }))
}

fn upload_assertions(operation: &Operation) -> Vec<TokenStream> {
    let by_key = operation
        .supplement
        .accepts
        .as_ref()
        .filter(|accepts| accepts.multipart)
        .map(|accepts| accepts.key.span());
    let Some(span) =
        upload_candidates(operation).next().map(|parameter| parameter.ty.span()).or(by_key)
    else {
        return Vec::new();
    };
    let has_no_files = quote!(!__SUPPLEMENT.body_formats.has_uploads());
    let mut assertions = vec![assertion(
        span,
        &quote!(__arsenal::HAS_MULTIPART || !__SUPPLEMENT.body_formats.multipart),
        "a form with files needs the feature `multipart` of `arsenal`",
    )];
    if !matches!(operation.target, Target::Here) {
        let message =
            "an upload is on the disk of the node that receives it: it needs `target = here`";
        assertions.push(assertion(span, &has_no_files, message));
    }
    if operation.is_idempotent {
        assertions.push(assertion(
            span,
            &has_no_files,
            "an operation with uploads cannot be `idempotent`",
        ));
    }
    assertions
}

fn answer_assertions(operation: &Operation) -> Option<TokenStream> {
    let span = operation.returned.answer.span();
    let needs_json = [
        (operation.returned.stream.is_some(), "the events of a `stream`"),
        (operation.run_timeout_ms.is_some(), "the result of a `long` operation"),
        (operation.target.is_all_nodes(), "the answers of all nodes"),
        (operation.call.is_some(), "the answer of an operation with `call`"),
    ];
    if let Some((_, what)) = needs_json.into_iter().find(|(applies, _)| *applies) {
        let message = format!("{what} must be plain JSON, without statuses, headers or files");
        return Some(assertion(span, &quote!(__SUPPLEMENT.answer.is_none()), &message));
    }
    let message = match (&operation.target, operation.is_idempotent) {
        (Target::Here, false) => return None,
        (Target::Here, true) => {
            "a `Download` is read only once, so its operation cannot be `idempotent`"
        }
        _ => {
            "a `Download` is read on the node that sends it: it needs `target = here`; text and bytes with a `content_type` can come from any node"
        }
    };
    Some(assertion(span, &quote!(!__SUPPLEMENT.has_download()), message))
}

/// Generates a constant that fails to compile, at `span`, unless the condition holds.
fn assertion(span: Span, condition: &TokenStream, message: &str) -> TokenStream {
    quote_spanned!(span => const _: () = ::core::assert!(#condition, #message);)
}
