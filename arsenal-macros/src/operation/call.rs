//! `call`: a typed function that calls the operation from Rust.
//!
//! It is generated on request only: its name could be taken in the user's module, and it needs traits of the parameters
//! and of the answer that an operation does not.

use proc_macro2::{Ident, Span, TokenStream};
use quote::{format_ident, quote, quote_spanned};
use syn::{Token, Type, Visibility, ext::IdentExt as _, parse::ParseStream, spanned::Spanned as _};

use super::{
    check::{Gather, Operation},
    expand::{core, name},
};
use crate::{
    errors::Errors,
    parameter::{Parameter, Place},
};

/// The key as written.
pub(super) struct Call {
    span: Span,
    /// The result of the gather function, which a macro cannot see.
    gathered: Option<Type>,
}

impl Call {
    pub(super) fn read(key: &Ident, input: ParseStream<'_>) -> syn::Result<Self> {
        let arrow: Option<Token![->]> = input.parse()?;
        Ok(Self { span: key.span(), gathered: arrow.map(|_| input.parse()).transpose()? })
    }

    pub(super) fn check(&self, gather: &Gather, parameters: &[Parameter], errors: &mut Errors) {
        if let Some(gathered) = &self.gathered
            && !matches!(gather, Gather::With(_))
        {
            errors.at(gathered.span(), "`call -> TYPE` names the result of a `gather` function");
        }
        if parameters.iter().any(|parameter| parameter.place == Place::RawBody) {
            errors.at(self.span, "`call` is not for an operation whose body is `Bytes`");
        }
    }
}

/// Generates the function, if the operation asks for it.
pub(super) fn expand(operation: &Operation, visibility: &Visibility) -> Option<TokenStream> {
    let call = operation.call.as_ref()?;
    let core = core(operation);
    let private = quote!(#core::__private);
    let function = format_ident!("call_{}", operation.function.unraw(), span = call.span);
    let documentation =
        format!("Calls the operation `{}` on the nodes of its target.", operation.function);
    let [context, arguments, last_event_id] =
        ["context", "arguments", "last_event_id"].map(|name| Ident::new(name, Span::mixed_site()));

    let parameters =
        operation.parameters.iter().map(|Parameter { ident, ty, .. }| quote!(#ident: #ty));
    let added = operation.parameters.iter().map(|parameter @ Parameter { ident, name, .. }| {
        if parameter.is_flat() {
            quote!(#arguments.flatten(&#ident)?;)
        } else {
            quote!(#arguments.add(#name, &#ident)?;)
        }
    });
    let (last, send) = match operation.returned.stream {
        None => (None, quote!(invoke(#context, __NAME))),
        Some(_) => (
            Some(quote!(#last_event_id: ::core::option::Option<::std::string::String>)),
            quote!(follow(#context, __NAME, #last_event_id)),
        ),
    };
    let (name, answer) = (name(operation), answer(operation, call, &private));
    let gather_check = gather_check(operation, call);
    Some(quote! {
        #[doc = #documentation]
        #[allow(clippy::too_many_arguments, clippy::implicit_hasher, reason = "those of the operation")]
        #visibility async fn #function(
            #context: &#private::NodeContext,
            #(#parameters,)*
            #last
        ) -> ::core::result::Result<#answer, #private::OperationError> {
            use #private as __arsenal;
            #name
            let _ = __TAG;
            #gather_check
            #[allow(unused_mut, reason = "an operation may have no parameters")]
            let mut #arguments = __arsenal::CallArguments::default();
            #(#added)*
            #arguments.#send.await
        }
    })
}

/// Generates the type that the caller gets.
fn answer(operation: &Operation, call: &Call, private: &TokenStream) -> TokenStream {
    let answer = call.gathered.as_ref().unwrap_or(&operation.returned.answer);
    match (operation.target.is_all_nodes(), operation.returned.stream, &operation.gather) {
        (false, None, _) => quote!(#answer),
        (false, Some(_), _) => quote!(#private::FollowedStream<#answer>),
        (true, Some(_), _) => quote!(#private::FollowedStream<#private::NodeEvent<#answer>>),
        (true, None, Gather::PerNode) => quote!(#private::FanOut<#private::ByNode<#answer>>),
        (true, None, Gather::Pages | Gather::With(_)) => quote!(#private::FanOut<#answer>),
    }
}

/// Generates a statement that compiles only if the gather function returns what the caller gets.
fn gather_check(operation: &Operation, call: &Call) -> Option<TokenStream> {
    let Gather::With(function) = &operation.gather else { return None };
    let answer = &operation.returned.answer;
    let gathered = call.gathered.as_ref().unwrap_or(answer);
    Some(
        quote_spanned!(call.span => __arsenal::gathers_into::<#answer, #gathered, _, _>(#function);),
    )
}
