//! The keys of `#[observed]` that declare what is normal for a type: `handling`, `silence`, `backlog` and `actors`.

use proc_macro2::{Ident, TokenStream};
use quote::quote;
use syn::{LitInt, LitStr, ext::IdentExt as _, parse::ParseStream, token};

use crate::{errors::Errors, expected, keys, operation::milliseconds};

/// The callbacks that can have a limit of their own.
const CALLBACKS: &[&str] = &["pre_start", "post_start", "handle_supervisor_evt", "post_stop"];

/// The declared limits, each as the argument of a method of `ActorLimits`.
#[derive(Default)]
pub(super) struct Limits {
    handling: Option<TokenStream>,
    silence: Option<TokenStream>,
    backlog: Option<TokenStream>,
    actors: Option<u64>,
    messages: Vec<MessageLimit>,
}

/// The limit of one variant or callback.
struct MessageLimit {
    name: Ident,
    limit: TokenStream,
}

impl Limits {
    /// Reads the value of a key. Returns `None` if the key declares no limit.
    pub(super) fn read(
        &mut self,
        key: &Ident,
        input: ParseStream<'_>,
        errors: &mut Errors,
    ) -> Option<syn::Result<()>> {
        let set_time = |place| keys::set(place, key, time_limit(input)?);
        Some(match key.to_string().as_str() {
            "handling" if input.peek(token::Paren) => self.read_messages(key, input, errors),
            "handling" => set_time(&mut self.handling),
            "silence" => set_time(&mut self.silence),
            "backlog" => set_time(&mut self.backlog),
            "actors" => keys::value::<LitInt>(input)
                .and_then(|count| keys::set(&mut self.actors, key, count.base10_parse()?)),
            _ => return None,
        })
    }

    /// Reads `(Import = "1h", post_start = "endless")`.
    fn read_messages(
        &mut self,
        key: &Ident,
        input: ParseStream<'_>,
        errors: &mut Errors,
    ) -> syn::Result<()> {
        keys::each(&keys::list(key, input, "Import = \"1h\"")?, errors, |name, input, _| {
            if !is_variant(name) && !CALLBACKS.iter().any(|callback| name == callback) {
                return Err(expected::unknown("callback", name, CALLBACKS));
            }
            if self.messages.iter().any(|earlier| earlier.name == *name) {
                return Err(syn::Error::new(
                    name.span(),
                    format!("`{name}` is given more than once"),
                ));
            }
            self.messages.push(MessageLimit { name: name.clone(), limit: time_limit(input)? });
            Ok(())
        });
        Ok(())
    }

    /// Returns the variants of the messages that have limits of their own.
    pub(super) fn variants(&self) -> Vec<&Ident> {
        self.messages.iter().map(|message| &message.name).filter(|name| is_variant(name)).collect()
    }

    /// Returns the constant `LIMITS` of the trait `Observed`; nothing if no limit is declared.
    pub(super) fn constant(&self) -> TokenStream {
        let mut calls = TokenStream::new();
        calls.extend(self.handling.as_ref().map(|limit| quote!(.handling(#limit))));
        calls.extend(self.silence.as_ref().map(|limit| quote!(.silence(#limit))));
        calls.extend(self.backlog.as_ref().map(|limit| quote!(.backlog(#limit))));
        calls.extend(self.actors.map(|count| quote!(.actors(#count))));
        for MessageLimit { name, limit } in &self.messages {
            let name = name.unraw().to_string();
            calls.extend(quote!(.handling_of(#name, #limit)));
        }
        if calls.is_empty() {
            return calls;
        }
        quote! {
            const LIMITS: ::core::option::Option<fn() -> __arsenal::ActorLimits> =
                ::core::option::Option::Some(|| __arsenal::ActorLimits::new() #calls);
        }
    }
}

fn is_variant(name: &Ident) -> bool {
    name.unraw().to_string().starts_with(char::is_uppercase)
}

/// Reads `= "5m"` or `= "endless"`.
fn time_limit(input: ParseStream<'_>) -> syn::Result<TokenStream> {
    const MESSAGE: &str =
        "a limit is `\"endless\"`, or a whole number of `ms`, `s`, `m` or `h`, as in `\"5m\"`";
    let text: LitStr =
        keys::value(input).map_err(|error| syn::Error::new(error.span(), MESSAGE))?;
    if text.value() == "endless" {
        return Ok(quote!(__arsenal::TimeLimit::Endless));
    }
    let time = milliseconds(&text.value()).ok_or_else(|| syn::Error::new(text.span(), MESSAGE))?;
    Ok(quote!(::core::time::Duration::from_millis(#time)))
}
