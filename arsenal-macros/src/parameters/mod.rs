//! `#[derive(Parameters)]`: turns the fields of a struct into parameters, by the rules of
//! arguments.

mod check;
mod expand;
mod generics;
mod newtype;
mod schema_attributes;
mod serde_attributes;

use proc_macro2::{Span, TokenStream};
use syn::{DeriveInput, Expr, Generics, Ident, LitStr, Path, Visibility};

use crate::{errors::Errors, parameter::Parameter};

/// A valid struct.
struct Struct {
    ident: Ident,
    /// The generic parameters, with the bounds that the fields need.
    generics: Generics,
    shape: Shape,
    /// The place of `#[param(rename_all = …)]`, if serde is not told the same.
    rename_without_serde: Option<Span>,
    visibility: Visibility,
    core: Option<Path>,
    description: String,
    /// Further keywords of the schema, with their values.
    extensions: Vec<(LitStr, Expr)>,
    parameters: Vec<Parameter>,
    /// The fields that serde may leave out of an answer.
    skipped: Vec<Ident>,
}

/// The JSON that a struct stands for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    /// An object with the fields.
    Object,
    /// The value of the only field.
    Newtype { is_secret: bool },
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
