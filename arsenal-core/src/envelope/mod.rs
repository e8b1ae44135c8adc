//! The wire format of an invocation that is sent to another node, and of the answer.
//!
//! Both begin with one byte for the wire version, followed by the layout described in [`codec`] and
//! [`stream`]. Envelopes have the newest version that the other node reads, up to
//! [`READS_UP_TO`]; everything else has [`WIRE_VERSION`].

mod binary;
mod codec;
mod stream;

use crate::{
    arguments::OwnedArguments,
    fnv::Fnv,
    membership::Mode,
    principal::Principal,
    request_id::RequestId,
    spec::{Location, OperationSpec},
};

pub use codec::{EnvelopeError, decode_answer, encode_answer};
pub use stream::{StreamItem, encode_stream};

/// The wire version that every node reads.
pub const WIRE_VERSION: u8 = 1;

/// The newest wire version of envelopes that this node reads.
pub const READS_UP_TO: u8 = 2;

/// The digest of an envelope whose sender has left the check of the arguments to the receiver.
#[doc(hidden)]
pub const UNCHECKED: u64 = u64::MAX;

/// An invocation as it is sent: everything that the executing node needs, undecoded.
#[derive(Clone, Debug)]
pub struct Envelope {
    /// The permanent name of the operation.
    pub operation: String,
    /// The hash of the parameters as the sender knows them, see [`schema_digest`].
    pub schema_digest: u64,
    /// The caller.
    pub principal: Principal,
    /// The request that the invocation belongs to.
    pub request_id: RequestId,
    /// The W3C `traceparent`, if the caller has one.
    pub trace_context: Option<String>,
    /// The caller's idempotency key.
    pub idempotency_key: Option<String>,
    /// The id of the event after which a stream continues.
    pub last_event_id: Option<String>,
    /// The sender's clock, in ms since 1970, for logs only. Late requests are refused on a lower
    /// layer, by the frame of the endpoint, which does not trust wall clocks.
    pub sent_at_ms: u64,
    /// The time until the caller stops waiting, in ms.
    pub time_left_ms: u64,
    /// The kind of cluster that the request is meant for.
    pub mode: Mode,
    /// The undecoded arguments.
    pub arguments: OwnedArguments,
}

/// Returns a hash (FNV-1a) of the name, location and necessity of each parameter. If the hashes of
/// two nodes differ, they run different versions of the operation.
pub fn schema_digest(spec: &OperationSpec) -> u64 {
    let mut hash = Fnv::new();
    for parameter in spec.parameters {
        let location = match parameter.location {
            Location::Path => 1,
            Location::Query => 2,
            Location::Header => 3,
            Location::Body => 4,
            Location::WholeBody => 5,
            Location::RawBody => 6,
        };
        hash = hash.with(parameter.name.as_bytes());
        hash = hash.with(&[location, u8::from(parameter.is_required())]);
    }
    hash.get()
}
