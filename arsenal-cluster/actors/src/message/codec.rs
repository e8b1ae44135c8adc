//! The bytes of one field or reply of a message between nodes.
//!
//! A type with ractor's `BytesConvertable` has the bytes of that trait, which earlier releases and plain ractor
//! nodes read. Any other type of serde is MessagePack with the names of its fields. That format describes itself, which
//! untagged enums and added fields need, and unlike JSON it has maps with any keys and all floating-point numbers.

use std::{
    any::{TypeId, type_name},
    marker::PhantomData,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::LazyLock,
};

use ractor::BytesConvertable;
use serde::{
    Serialize,
    de::{DeserializeOwned, IgnoredAny},
};

use crate::encoded::Encoding;

/// The deepest nesting of lists, maps, structs and enums that is decoded, as in `serde_json`.
const DEPTH_MAX: usize = 128;

/// The conversions of a type to bytes and back. Each returns `None` if it fails.
#[doc(hidden)]
#[derive(Debug)]
pub struct Codec<T> {
    pub(super) encoding: Encoding,
    pub(super) encode: fn(T) -> Option<Vec<u8>>,
    pub(super) decode: fn(Vec<u8>) -> Option<T>,
}

/// Chooses the codec of a type. For `(&CodecOf::<T>::CHOICE).codec()`, the compiler tries [`ByBytes`] first, and
/// [`BySerde`] only if that does not apply, because the second needs one more reference.
#[doc(hidden)]
#[derive(Debug)]
pub struct CodecOf<T>(PhantomData<T>);

impl<T> CodecOf<T> {
    /// The only value.
    pub const CHOICE: Self = Self(PhantomData);
}

/// The first choice.
#[doc(hidden)]
pub trait ByBytes<T> {
    /// Returns the conversions of `BytesConvertable`.
    fn codec(&self) -> Codec<T>;
}

impl<T: BytesConvertable + 'static> ByBytes<T> for CodecOf<T> {
    fn codec(&self) -> Codec<T> {
        Codec { encoding: Encoding::Bytes, encode: into_bytes, decode: from_bytes }
    }
}

/// The second choice. The bound is on the method, so that the error for a type without either is that of [`SerdeField`].
#[doc(hidden)]
pub trait BySerde<T> {
    /// Returns the conversions of serde.
    fn codec(&self) -> Codec<T>
    where
        T: SerdeField,
    {
        Codec {
            encoding: Encoding::Serde,
            encode: |value| to_message_pack(&value),
            decode: |bytes| from_message_pack(&bytes),
        }
    }
}

impl<T> BySerde<T> for &CodecOf<T> {}

/// A type that serde carries between nodes.
#[doc(hidden)]
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be sent to other nodes",
    label = "stays on its node",
    note = "with `#[message(cluster)]`, derive `serde::Serialize` and `serde::Deserialize` for each field and reply"
)]
pub trait SerdeField: Serialize + DeserializeOwned {}

#[diagnostic::do_not_recommend]
impl<T: Serialize + DeserializeOwned> SerdeField for T {}

/// Encodes a value. Types with two forms, such as addresses, get the readable one: inside of flattened structs and
/// untagged enums, serde always asks for that form.
fn to_message_pack<T: Serialize>(value: &T) -> Option<Vec<u8>> {
    let mut serializer =
        rmp_serde::Serializer::new(Vec::new()).with_struct_map().with_human_readable();
    if let Err(error) = value.serialize(&mut serializer) {
        tracing::warn!(r#type = type_name::<T>(), %error, "a value cannot be encoded for another node");
        return None;
    }
    Some(serializer.into_inner())
}

/// Decodes a value. The error is dropped, because it may quote a secret.
fn from_message_pack<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    // rmp-serde does not count the levels of enums, except where it skips them. Each level takes a byte.
    if bytes.len() >= DEPTH_MAX {
        decode_to_depth_max::<IgnoredAny>(bytes)?;
    }
    decode_to_depth_max(bytes)
}

fn decode_to_depth_max<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    let mut deserializer = rmp_serde::Deserializer::from_read_ref(bytes).with_human_readable();
    deserializer.set_max_depth(DEPTH_MAX);
    T::deserialize(&mut deserializer).ok()
}

/// Converts bytes to a value. ractor's conversions panic if the bytes are not of the type.
fn from_bytes<T: BytesConvertable + 'static>(bytes: Vec<u8>) -> Option<T> {
    if !has_length_of(TypeId::of::<T>(), bytes.len()) {
        return None;
    }
    catch_unwind(AssertUnwindSafe(|| T::from_bytes(bytes))).ok()
}

/// Returns false if so many bytes cannot be a number or a list of numbers of this type. ractor would read the first ones,
/// and so a `u64` as a `u32` of zero.
fn has_length_of(type_id: TypeId, length: usize) -> bool {
    macro_rules! check {
        ($($number:ty),*) => {$(
            if type_id == TypeId::of::<$number>() {
                return length == size_of::<$number>() || !*HAS_PLAIN_NUMBERS;
            }
            if type_id == TypeId::of::<Vec<$number>>() {
                return length.is_multiple_of(size_of::<$number>()) || !*HAS_PLAIN_NUMBERS;
            }
        )*};
    }
    check!(u8, u16, u32, u64, u128, i8, i16, i32, i64, i128, f32, f64, bool, char);
    true
}

/// False if ractor has its feature `blanket_serde`, whose bytes describe themselves.
static HAS_PLAIN_NUMBERS: LazyLock<bool> =
    LazyLock::new(|| BytesConvertable::into_bytes(1_u16) == [0, 1]);

fn into_bytes<T: BytesConvertable>(value: T) -> Option<Vec<u8>> {
    catch_unwind(AssertUnwindSafe(|| value.into_bytes())).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, serde::Deserialize)]
    enum Term {
        Not(Box<Self>),
        True,
    }

    #[test]
    fn the_depth_of_enums_is_limited() {
        let nested = |depth| (0..depth).fold(Term::True, |term, _| Term::Not(Box::new(term)));
        let sent = |term| from_message_pack::<Term>(&to_message_pack(&term).unwrap());
        assert_eq!(sent(nested(127)), Some(nested(127)));
        assert_eq!(sent(nested(128)), None);
    }
}
