//! Encodes and decodes messages between nodes, in the format of `RactorClusterMessage`.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::{Member, Type, spanned::Spanned as _};

use super::{Field, Message, Port, Variant};

/// Generates the methods of `ractor::Message` that encode and decode messages.
pub(super) fn methods(message: &Message) -> TokenStream {
    if message.variants.is_empty() {
        // An enum without variants has no messages.
        return TokenStream::new();
    }
    let out = message.variants.iter().map(out_arm);
    let into = message.variants.iter().map(in_arm);
    quote! {
        #[inline]
        fn serializable() -> bool {
            __arsenal::is_serializable()
        }
        fn serialize(self) -> ::core::result::Result<
            __arsenal::ractor::message::SerializedMessage,
            __arsenal::ractor::message::BoxedDowncastErr,
        > {
            ::core::result::Result::Ok(match self { #(#out)* })
        }
        fn deserialize(
            __message: __arsenal::ractor::message::SerializedMessage,
        ) -> ::core::result::Result<Self, __arsenal::ractor::message::BoxedDowncastErr> {
            let (__variant, mut __fields) = __arsenal::split_message(__message)?;
            match (__variant.as_str(), __fields.is_call()) {
                #(#into)*
                _ => ::core::result::Result::Err(__arsenal::ractor::message::BoxedDowncastErr),
            }
        }
    }
}

/// Generates the choice of the codec of a type, with the span of the type for the error if there is none.
fn codec(ty: &Type) -> TokenStream {
    let method = quote_spanned!(ty.span() => codec);
    quote! {
        &{
            use __arsenal::{ByBytes as _, BySerde as _};
            (&__arsenal::CodecOf::<#ty>::CHOICE).#method()
        }
    }
}

/// Returns the name of a field; the empty one in a tuple.
fn name_of(member: &Member) -> String {
    match member {
        Member::Named(name) => name.to_string(),
        Member::Unnamed(_) => String::new(),
    }
}

fn out_arm(variant: &Variant) -> TokenStream {
    let Variant { ident, path, fields, port, .. } = variant;
    let name = ident.to_string();
    let fields_in = fields.iter().map(|Field { member, binding, .. }| quote!(#member: #binding));
    let port_in = port.iter().map(|Port { member, binding, .. }| quote!(#member: #binding));
    let written = fields.iter().map(|Field { member, binding, ty, .. }| {
        let codec = codec(ty);
        let name = name_of(member);
        quote!(.field(#name, #binding, #codec)?)
    });
    let sent = match port {
        None => quote!(cast(#name)),
        Some(Port { binding, reply, .. }) => {
            let codec = codec(reply);
            quote!(call(#name, #binding, #codec))
        }
    };
    quote! {
        #path { #(#fields_in,)* #(#port_in)* } => {
            __arsenal::WireWriter::default()#(#written)*.#sent
        }
    }
}

/// Generates the decoding of one variant. The port comes last, because its task must start only for
/// a complete message.
fn in_arm(variant: &Variant) -> TokenStream {
    let Variant { ident, path, fields, port, .. } = variant;
    let name = ident.to_string();
    let is_call = port.is_some();
    let read = fields.iter().map(|Field { member, binding, ty, .. }| {
        let codec = codec(ty);
        let name = name_of(member);
        quote!(let #binding = __fields.field(#name, #codec)?;)
    });
    let members = fields.iter().map(|Field { member, binding, .. }| quote!(#member: #binding));
    let port = port.iter().map(|Port { member, reply, .. }| {
        let codec = codec(reply);
        quote!(#member: __fields.port(#codec)?)
    });
    quote! {
        (#name, #is_call) => {
            #(#read)*
            __fields.finish()?;
            ::core::result::Result::Ok(#path { #(#members,)* #(#port)* })
        }
    }
}
