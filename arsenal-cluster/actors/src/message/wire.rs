//! Messages between nodes, in the format of `RactorClusterMessage`: the name of the variant, then
//! each field as its length in eight big-endian bytes, followed by its bytes. Arsenal's messages
//! are therefore compatible in both directions with nodes whose messages derive
//! `RactorClusterMessage`.

use ractor::{
    RpcReplyPort,
    message::{BoxedDowncastErr, SerializedMessage},
};

use super::{Codec, bridge::bridge};
use crate::{encoded, trace::ReplyWatch};

/// Size of the length prefix of each field, in bytes.
const LENGTH_BYTES: usize = size_of::<u64>();

/// The encoder for the fields of an outgoing message.
#[doc(hidden)]
#[derive(Debug, Default)]
pub struct WireWriter(Vec<u8>);

impl WireWriter {
    /// Adds a field. Its name is empty in a tuple.
    pub fn field<T>(
        mut self,
        name: &'static str,
        value: T,
        codec: &Codec<T>,
    ) -> Result<Self, BoxedDowncastErr> {
        encoded::note::<T>(name, codec.encoding);
        let bytes = (codec.encode)(value).ok_or(BoxedDowncastErr)?;
        self.0.extend((bytes.len() as u64).to_be_bytes());
        self.0.extend(bytes);
        Ok(self)
    }

    /// Returns the message of a variant without a reply port.
    pub fn cast(self, variant: &str) -> SerializedMessage {
        SerializedMessage::Cast { variant: variant.to_owned(), args: self.0, metadata: None }
    }

    /// Returns the message of a variant with a reply port.
    pub fn call<R: Send + 'static>(
        self,
        variant: &str,
        port: RpcReplyPort<R>,
        codec: &Codec<R>,
    ) -> SerializedMessage {
        encoded::note::<R>(encoded::REPLY, codec.encoding);
        let reply = bridge(port, codec.decode, None);
        SerializedMessage::Call { variant: variant.to_owned(), args: self.0, reply, metadata: None }
    }
}

/// Splits an incoming message into its variant and its fields. For a call, the reader also holds
/// the reply port. The metadata is ignored, because it is for the library and not for the message.
#[doc(hidden)]
pub fn split(message: SerializedMessage) -> Result<(String, WireReader), BoxedDowncastErr> {
    match message {
        SerializedMessage::Cast { variant, args, .. } => {
            Ok((variant, WireReader { fields: args, at: 0, port: None }))
        }
        SerializedMessage::Call { variant, args, reply, .. } => {
            Ok((variant, WireReader { fields: args, at: 0, port: Some(reply) }))
        }
        SerializedMessage::CallReply(..) => Err(BoxedDowncastErr),
    }
}

/// The decoder for the fields of an incoming message.
#[doc(hidden)]
#[derive(Debug)]
pub struct WireReader {
    fields: Vec<u8>,
    at: usize,
    port: Option<RpcReplyPort<Vec<u8>>>,
}

impl WireReader {
    /// True if the message is a call.
    pub fn is_call(&self) -> bool {
        self.port.is_some()
    }

    /// Returns the next field.
    pub fn field<T>(
        &mut self,
        name: &'static str,
        codec: &Codec<T>,
    ) -> Result<T, BoxedDowncastErr> {
        encoded::note::<T>(name, codec.encoding);
        let length = self.bytes(LENGTH_BYTES)?.first_chunk().ok_or(BoxedDowncastErr)?;
        let length = usize::try_from(u64::from_be_bytes(*length)).ok().ok_or(BoxedDowncastErr)?;
        let bytes = self.bytes(length)?.to_vec();
        (codec.decode)(bytes).ok_or(BoxedDowncastErr)
    }

    /// Checks that all fields were read.
    pub fn finish(&mut self) -> Result<(), BoxedDowncastErr> {
        if self.at == self.fields.len() { Ok(()) } else { Err(BoxedDowncastErr) }
    }

    /// Returns the reply port of a call.
    pub fn port<R: Send + 'static>(
        &mut self,
        codec: &Codec<R>,
    ) -> Result<RpcReplyPort<R>, BoxedDowncastErr> {
        encoded::note::<R>(encoded::REPLY, codec.encoding);
        let port = self.port.take().ok_or(BoxedDowncastErr)?;
        Ok(bridge(port, codec.encode, ReplyWatch::of_port()))
    }

    fn bytes(&mut self, count: usize) -> Result<&[u8], BoxedDowncastErr> {
        let end = self.at.checked_add(count).ok_or(BoxedDowncastErr)?;
        let bytes = self.fields.get(self.at..end).ok_or(BoxedDowncastErr)?;
        self.at = end;
        Ok(bytes)
    }
}
