//! Decodes arguments into typed values, in the same way for every surface.
//!
//! The first pass is typed: text and JSON are read directly into the arguments, without an
//! intermediate tree. Only if this fails, all arguments are read a second time, so that one answer
//! reports all errors. The types of an operation's arguments are a list of slots; see `list.rs`.

mod abridged;
mod absent;
mod adapted;
mod cause;
mod collect;
mod diagnose;
mod encoding;
mod foreign_number;
mod hashed;
mod inspect;
mod integral;
mod items;
mod joined;
mod list;
mod lookup;
mod marker;
mod members;
mod misread;
mod moments;
mod newtype;
mod object;
mod parameters;
pub(crate) mod patch;
mod piecewise;
mod pointer;
mod query;
mod raw;
mod report;
mod request;
mod rules;
mod secret;
mod slots;
mod spelling;
mod text;
mod wording;

pub use crate::unknown_names::UnknownNames;
#[doc(hidden)]
pub use crate::unknown_names::read_answer;
#[doc(hidden)]
pub use adapted::{Adapted, Adapter, Unwrapping, WritingAdapter};
#[doc(hidden)]
pub use diagnose::without_position;
#[cfg(any(test, fuzzing))]
pub(crate) use foreign_number::numeric_of;
#[doc(hidden)]
pub use foreign_number::{ByDigits, ByNoNumber, ByRangeValue, ForeignNumber};
#[doc(hidden)]
pub use inspect::{ByItself, ByNothing, Inspect, Inspection, Inspector, Probe};
#[doc(hidden)]
pub use items::Each;
pub use items::ItemsValue;
#[doc(hidden)]
pub use joined::{
    Flat, GENERIC_FIELDS_MAX, Joined, Rows, assert_names_differ, count, filled, table,
};
#[doc(hidden)]
pub use list::{Slots, Typed};
#[doc(hidden)]
pub use marker::{
    Argument, Defaulted, ItemOf, ItemsOf, LengthOf, Named, PatternOf, RangeOf, default_value,
    example_value, is_optional, parameter_schema, with_format,
};
pub use misread::{Misread, read_value};
#[doc(hidden)]
pub use newtype::{Newtype, deserialize_newtype, newtype_schema};
#[doc(hidden)]
pub use object::{Fields, FieldsOf};
pub use parameters::Parameters;
#[doc(hidden)]
pub use parameters::{FlatSlots, Flattened, deserialize, inspect, object_schema};
pub(crate) use query::{is_name, pairs};
#[doc(hidden)]
pub use raw::{Raw, RawBody, RawOf, is_optional_raw, raw_schema};
#[doc(hidden)]
pub use report::Report;
pub use report::Subject;
pub use rules::{LengthValue, Numeric, PatternValue, RangeValue};
#[doc(hidden)]
pub use secret::{HeldSecret, without_value};
#[doc(hidden)]
pub use slots::{
    Checked, Field, Held, InRange, Matching, OfLength, Place, Slot, Test, Text, Whole,
};
#[doc(hidden)]
pub use spelling::{AlsoWritten, HasOneSpelling, OnlyRead, Unwritten, require_one_spelling};
#[doc(hidden)]
pub use text::{TextError, Texts};

use crate::{arguments::Arguments, error::InvalidInput, spec::Parameter};

/// Decodes arguments into the slots `S`. On failure, returns all violations, in the order of the
/// parameters. Never panics, whatever the arguments contain.
pub fn decode<S: Typed>(
    parameters: &[Parameter],
    arguments: Arguments<'_>,
    unknown: UnknownNames,
) -> Result<S::Values, InvalidInput> {
    decode_for::<S>(Subject::Operation, parameters, arguments, unknown)
}

/// As `decode`, for arguments that may belong to something other than an operation: messages name
/// the subject.
pub fn decode_for<S: Typed>(
    subject: Subject,
    parameters: &[Parameter],
    arguments: Arguments<'_>,
    unknown: UnknownNames,
) -> Result<S::Values, InvalidInput> {
    let mut slots = S::EMPTY;
    collect::collect(&mut slots, parameters, arguments, unknown, subject)?;
    Ok(slots.into_values())
}

#[cfg(test)]
mod tests;
