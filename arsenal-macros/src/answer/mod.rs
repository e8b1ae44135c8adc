//! `#[derive(Answer)]`: a type whose variants and fields are the statuses, headers, cookies and bodies of responses.

mod check;
mod expand;

use proc_macro2::TokenStream;
use syn::DeriveInput;

use crate::errors::Errors;

/// Returns the implementation, or all errors.
pub(crate) fn expand(item: TokenStream) -> TokenStream {
    let input: DeriveInput = match syn::parse2(item) {
        Ok(input) => input,
        Err(error) => return error.to_compile_error(),
    };
    let mut errors = Errors::new();
    let answer = check::check(&input, &mut errors);
    match errors.finish() {
        Ok(()) => expand::expand(&input, &answer),
        Err(errors) => errors,
    }
}
