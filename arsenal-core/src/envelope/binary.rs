//! The header of an envelope in wire version 2.
//!
//! The fields follow each other without names, in the format of postcard:
//!
//! | Value | Bytes |
//! |---|---|
//! | number | a LEB128 varint: seven bits in each byte, the lowest first |
//! | text, list | the length, then the contents |
//! | optional value | a boolean, then the value if the boolean is true |
//! | variant | the position in its enum, as a number |
//!
//! The format is written out here so that a program without a cluster need not compile that library.

use super::{Envelope, EnvelopeError, codec::Header};
use crate::{
    arguments::HttpArguments,
    membership::Mode,
    principal::{Principal, Role},
    request_id::RequestId,
};

/// The roles, at the positions that stand for them on the wire.
const ROLES: [Role; 4] = [Role::Nobody, Role::Read, Role::Operate, Role::Admin];
/// The modes, at the positions that stand for them on the wire.
const MODES: [Mode; 2] = [Mode::Cluster, Mode::Simulated];

/// The bit of a varint that announces a further byte.
const CONTINUATION_BIT: u8 = 0x80;

/// Appends the header of an envelope to `out`. The order of the fields is the format: see [`Reader::header`].
pub(super) fn write(
    out: &mut Vec<u8>,
    envelope: &Envelope,
    request: Option<&HttpArguments>,
    headers: &[(String, String)],
) {
    let mut writer = Writer(out);
    writer.text(&envelope.operation);
    writer.number(envelope.schema_digest);
    writer.text(envelope.principal.name());
    writer.number(envelope.principal.role() as u64);
    writer.boolean(envelope.principal.is_authenticated());
    writer.text(envelope.request_id.as_str());
    writer.optional_text(envelope.trace_context.as_deref());
    writer.optional_text(envelope.idempotency_key.as_deref());
    writer.optional_text(envelope.last_event_id.as_deref());
    writer.number(envelope.sent_at_ms);
    writer.number(envelope.time_left_ms);
    writer.number(envelope.mode as u64);
    writer.boolean(request.is_some());
    if let Some(HttpArguments { template, path, query }) = request {
        writer.text(template);
        writer.text(path);
        writer.text(query);
    }
    writer.number(headers.len() as u64);
    for (name, value) in headers {
        writer.text(name);
        writer.text(value);
    }
}

/// Reads a header that [`write`] has written.
pub(super) fn read(bytes: &[u8]) -> Result<Header, EnvelopeError> {
    let header = Reader(bytes).header();
    header.ok_or_else(|| EnvelopeError::Malformed(String::from("the header is cut off or invalid")))
}

/// Appends values to a buffer, in the format that the module describes.
struct Writer<'a>(&'a mut Vec<u8>);

impl Writer<'_> {
    fn number(&mut self, mut number: u64) {
        while number >= u64::from(CONTINUATION_BIT) {
            self.0.push(number.to_le_bytes()[0] | CONTINUATION_BIT);
            number >>= 7;
        }
        self.0.push(number.to_le_bytes()[0]);
    }

    fn boolean(&mut self, value: bool) {
        self.0.push(value.into());
    }

    fn text(&mut self, text: &str) {
        self.number(text.len() as u64);
        self.0.extend_from_slice(text.as_bytes());
    }

    fn optional_text(&mut self, text: Option<&str>) {
        self.boolean(text.is_some());
        if let Some(text) = text {
            self.text(text);
        }
    }
}

/// Reads values from the front of the remaining bytes. Each method returns `None` if the bytes do not begin
/// with a valid value of its kind.
struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    /// Reads all fields, in the order of [`write`].
    fn header(&mut self) -> Option<Header> {
        // The fields of a literal are evaluated in the order in which they are written.
        Some(Header {
            operation: self.string()?,
            schema_digest: self.number()?,
            principal: Principal::received(self.text()?, self.variant(&ROLES)?, self.boolean()?),
            request_id: RequestId::received(self.text()?),
            trace_context: self.optional(Self::string)?,
            idempotency_key: self.optional(Self::string)?,
            last_event_id: self.optional(Self::string)?,
            sent_at_ms: self.number()?,
            time_left_ms: self.number()?,
            mode: self.variant(&MODES)?,
            http: self.optional(Self::request)?,
            headers: self.headers()?,
            identities: Vec::new(),
            address: None,
        })
    }

    fn request(&mut self) -> Option<HttpArguments> {
        Some(HttpArguments {
            template: self.string()?,
            path: self.string()?,
            query: self.string()?,
        })
    }

    fn headers(&mut self) -> Option<Vec<(String, String)>> {
        // A damaged length must not reserve memory, so the list grows only with the entries that are really there.
        let mut headers = Vec::new();
        for _ in 0..self.number()? {
            headers.push((self.string()?, self.string()?));
        }
        Some(headers)
    }

    /// Reads a value that may be absent, with `read` if it is present.
    #[expect(
        clippy::option_option,
        reason = "the outer `None` means invalid bytes, as in every method"
    )]
    fn optional<T>(&mut self, read: fn(&mut Self) -> Option<T>) -> Option<Option<T>> {
        if self.boolean()? { read(self).map(Some) } else { Some(None) }
    }

    /// Reads a position, and returns the variant that `variants` has there.
    fn variant<T: Copy>(&mut self, variants: &[T]) -> Option<T> {
        let position = usize::try_from(self.number()?).ok()?;
        variants.get(position).copied()
    }

    fn string(&mut self) -> Option<String> {
        self.text().map(str::to_owned)
    }

    fn text(&mut self) -> Option<&'a str> {
        let length = usize::try_from(self.number()?).ok()?;
        str::from_utf8(self.0.split_off(..length)?).ok()
    }

    fn boolean(&mut self) -> Option<bool> {
        match self.0.split_off_first()? {
            0 => Some(false),
            1 => Some(true),
            _ => None,
        }
    }

    /// Reads a varint, and refuses a number that needs more than 64 bits.
    fn number(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..u64::BITS).step_by(7) {
            let byte = *self.0.split_off_first()?;
            // Unlike a shift, a multiplication notices bits that do not fit.
            number |= u64::from(byte & !CONTINUATION_BIT).checked_mul(1 << shift)?;
            if byte & CONTINUATION_BIT == 0 {
                return Some(number);
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_and_variants_have_the_bytes_that_postcard_gives_them() {
        for number in (0..u64::BITS).flat_map(|bits| [1 << bits, u64::MAX >> bits]) {
            let mut written = Vec::new();
            Writer(&mut written).number(number);
            assert_eq!(written, postcard::to_vec(&number).unwrap());
            assert_eq!(Reader(&written).number(), Some(number));
        }
        assert_eq!(postcard::to_vec(&ROLES).unwrap(), ROLES.map(|role| role as u8));
        assert_eq!(postcard::to_vec(&MODES).unwrap(), MODES.map(|mode| mode as u8));
    }

    #[test]
    fn a_number_beyond_64_bits_is_refused() {
        let too_large = [[0xff; 9].as_slice(), &[0x02]].concat();
        assert_eq!(Reader(&too_large).number(), None);
        assert_eq!(Reader(&[0x80; 11]).number(), None);
    }
}
