//! `#[derive(Parameters)]`: turns the fields of a struct into parameters, by the rules of
//! arguments.

mod check;
mod expand;
mod schema_attributes;
mod serde_attributes;

use proc_macro2::TokenStream;
use syn::{DeriveInput, Expr, Ident, LitStr, Path, Visibility};

use crate::{errors::Errors, parameter::Parameter};

/// A valid struct.
struct Struct {
    ident: Ident,
    visibility: Visibility,
    core: Option<Path>,
    description: String,
    /// Further keywords of the schema, with their values.
    extensions: Vec<(LitStr, Expr)>,
    parameters: Vec<Parameter>,
    /// The fields that serde may leave out of an answer.
    skipped: Vec<Ident>,
}

/// Returns the implementations, or all errors.
pub(crate) fn expand(item: TokenStream) -> TokenStream {
    let input: DeriveInput = match syn::parse2(item) {
        Ok(input) => input,
        Err(error) => return error.to_compile_error(),
    };
    let mut errors = Errors::new();
    let checked = check::check(input, &mut errors);
    match errors.finish() {
        Ok(()) => expand::expand(&checked.expect("a struct without mistakes is complete")),
        Err(errors) => errors,
    }
}
