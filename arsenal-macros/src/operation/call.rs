//! The key `call` of `#[operation]`: generates `call_NAME`, a typed function that calls the operation from
//! Rust.
//!
//! The function is generated on request only. Its name could be taken in the user's module, and it needs traits
//! that an operation does not: `Serialize` for the parameters, and `Deserialize` for the answer.

use proc_macro2::{Ident, Span, TokenStream};
use quote::{format_ident, quote, quote_spanned};
use syn::{Token, Type, Visibility, ext::IdentExt as _, parse::ParseStream, spanned::Spanned as _};

use super::{
    check::{Gather, Operation},
    expand::{core, name},
};
use crate::{
    errors::Errors,
    parameter::{Parameter, Place, inside_option, is_last_segment},
};

/// The key `call` or `call -> TYPE`, as the user wrote it.
pub(super) struct Call {
    /// The place of the key, at which errors point.
    span: Span,
    /// The type that the gather function returns. The user has to name it, because a macro cannot see that
    /// function.
    gathered: Option<Type>,
}

impl Call {
    /// Reads what follows the key: nothing, or `-> TYPE`.
    pub(super) fn read(key: &Ident, input: ParseStream<'_>) -> syn::Result<Self> {
        let arrow: Option<Token![->]> = input.parse()?;
        let gathered = if arrow.is_some() { Some(input.parse()?) } else { None };
        Ok(Self { span: key.span(), gathered })
    }

    /// Reports the parts of the operation that cannot be combined with this key.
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

/// Generates the function `call_NAME`; `None` if the operation does not have the key `call`.
pub(super) fn expand(operation: &Operation, visibility: &Visibility) -> Option<TokenStream> {
    let call = operation.call.as_ref()?;
    let core = core(operation);
    let private = quote!(#core::__private);
    let function = format_ident!("call_{}", operation.function.unraw(), span = call.span);
    let documentation =
        format!("Calls the operation `{}` on the nodes of its target.", operation.function);
    // With mixed-site hygiene, these names cannot collide with parameters of the operation.
    let [context, arguments, last_event_id] =
        ["context", "arguments", "last_event_id"].map(|name| Ident::new(name, Span::mixed_site()));

    let parameters =
        operation.parameters.iter().map(|Parameter { ident, ty, .. }| quote!(#ident: #ty));
    let add_arguments =
        operation.parameters.iter().map(|parameter| add_argument(parameter, &arguments));
    let (last_parameter, send) = match operation.returned.stream {
        None => (None, quote!(invoke(#context, __NAME))),
        Some(_) => (
            Some(quote!(#last_event_id: ::core::option::Option<::std::string::String>)),
            quote!(follow(#context, __NAME, #last_event_id)),
        ),
    };
    let name = name(operation);
    let answer = answer_type(operation, call, &private);
    let gather_check = gather_check(operation, call);
    Some(quote! {
        #[doc = #documentation]
        #[allow(clippy::too_many_arguments, clippy::implicit_hasher, clippy::option_option, reason = "those of the operation")]
        #visibility async fn #function(
            #context: &#private::NodeContext,
            #(#parameters,)*
            #last_parameter
        ) -> ::core::result::Result<#answer, #private::OperationError> {
            use #private as __arsenal;
            #name
            let _ = __TAG;
            #gather_check
            #[allow(unused_mut, reason = "an operation may have no parameters")]
            let mut #arguments = __arsenal::CallArguments::default();
            #(#add_arguments)*
            #arguments.#send.await
        }
    })
}

/// Generates the statement that adds a parameter to the variable `arguments`, unless its value stands for none.
fn add_argument(parameter: &Parameter, arguments: &Ident) -> TokenStream {
    let Parameter { ident, name, ty, param, .. } = parameter;
    if parameter.is_flat() {
        return quote!(#arguments.flatten(&#ident)?;);
    }
    let add = match &param.with {
        Some(module) => quote! {
            #arguments.add_written(
                #name,
                #module::serialize(&#ident, __arsenal::CallArguments::SERIALIZER),
            )?;
        },
        None => quote!(#arguments.add(#name, &#ident)?;),
    };
    if is_last_segment(ty, "Patch") {
        quote!({
            #[allow(unused_imports, reason = "only a type of the program with this name needs it")]
            use __arsenal::OrdinaryType as _;
            if !<__arsenal::TypeProbe<#ty>>::is_left_out(&#ident) { #add }
        })
    } else if inside_option(ty).and_then(inside_option).is_some() {
        // `null` would arrive as `Some(None)`.
        quote!(if #ident.is_some() { #add })
    } else {
        add
    }
}

/// Generates the type that the caller gets, which depends on the target, on `stream` and on `gather`.
fn answer_type(operation: &Operation, call: &Call, private: &TokenStream) -> TokenStream {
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
