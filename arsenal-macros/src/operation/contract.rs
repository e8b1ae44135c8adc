//! The keys with which an operation follows a foreign contract: `accepts(…)` and `openapi(…)`.

use proc_macro2::{Ident, TokenStream};
use quote::quote;
use syn::{LitInt, LitStr, Token, parse::ParseStream, punctuated::Punctuated};

use crate::{errors::Errors, expected, keys, parameter_tokens::optional};

/// `accepts(json, form, multipart)`: the encodings of the body.
pub(super) struct Accepts {
    pub(super) key: Ident,
    pub(super) json: bool,
    pub(super) form: bool,
    pub(super) multipart: bool,
}

/// `openapi(id = "…", tag = "…", errors(…))`: the entry of the operation in the document.
#[derive(Default)]
pub(super) struct OpenApi {
    id: Option<LitStr>,
    tags: Vec<LitStr>,
    errors: Option<Vec<u16>>,
}

impl Accepts {
    pub(super) fn read(key: &Ident, input: ParseStream<'_>) -> syn::Result<Self> {
        const FORMATS: &[&str] = &["json", "form", "multipart"];
        let content = keys::list(key, input, "json, form")?;
        let words = Punctuated::<Ident, Token![,]>::parse_terminated(&content)?;
        if let Some(unknown) =
            words.iter().find(|word| !FORMATS.iter().any(|format| *word == format))
        {
            return Err(expected::unknown("format", unknown, FORMATS));
        }
        if words.is_empty() {
            return Err(syn::Error::new(
                key.span(),
                "`accepts` needs `json`, `form` or `multipart`",
            ));
        }
        let has = |format: &str| words.iter().any(|word| word == format);
        Ok(Self {
            key: key.clone(),
            json: has("json"),
            form: has("form"),
            multipart: has("multipart"),
        })
    }
}

impl OpenApi {
    pub(super) fn read(
        key: &Ident,
        input: ParseStream<'_>,
        errors: &mut Errors,
    ) -> syn::Result<Self> {
        let content = keys::list(key, input, "id = \"ShowPet\"")?;
        let mut entry = Self::default();
        keys::each(&content, errors, |key, input, _| match key.to_string().as_str() {
            "id" => keys::set(&mut entry.id, key, name(input)?),
            "tag" => name(input).map(|tag| entry.tags.push(tag)),
            "errors" => keys::set(&mut entry.errors, key, statuses(key, input)?),
            _ => Err(expected::unknown("key", key, &["id", "tag", "errors"])),
        });
        Ok(entry)
    }

    /// Generates the `OpenApiEntry`.
    pub(super) fn tokens(&self) -> TokenStream {
        let Self { id, tags, errors } = self;
        let id = optional(id.as_ref().map(|id| quote!(#id)));
        let errors = optional(errors.as_ref().map(|statuses| quote!(&[#(#statuses),*])));
        quote!(__arsenal::OpenApiEntry { id: #id, tags: &[#(#tags),*], errors: #errors })
    }
}

/// Reads `= "…"`, which may be any text on one line.
fn name(input: ParseStream<'_>) -> syn::Result<LitStr> {
    let literal: LitStr = keys::value(input)?;
    let text = literal.value();
    if text.trim().is_empty() || text.contains(char::is_control) {
        return Err(syn::Error::new(literal.span(), "expected a name on one line"));
    }
    Ok(literal)
}

/// Reads `(401, 404)`.
fn statuses(key: &Ident, input: ParseStream<'_>) -> syn::Result<Vec<u16>> {
    let content = keys::list(key, input, "404, 422")?;
    let status = |literal: LitInt| {
        let status = literal.base10_parse().ok().filter(|status| (400..600).contains(status));
        status.ok_or_else(|| {
            syn::Error::new(literal.span(), "the status of an error must be from 400 to 599")
        })
    };
    Punctuated::<LitInt, Token![,]>::parse_terminated(&content)?.into_iter().map(status).collect()
}
