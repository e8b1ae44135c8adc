//! Not public API: the items that the expansions of `#[operation]` and `#[blueprint]` refer to.

pub use std::{borrow::Cow, format, time::Duration, vec};

pub use futures_util::future::BoxFuture;
pub use inventory;
pub use schemars::{self, Schema, SchemaGenerator};
pub use serde;
pub use serde_json::{Error as JsonError, Value, value::RawValue};

pub use crate::{
    answer::{
        AnswerCase, AnswerHeader, AnswerShape, Empty, FanOut, Gather, GatherFn, HeaderField,
        HttpReply, IntoReply, NodeAnswer, NodeEvent, RawContent, Reply, raw_shape,
    },
    arguments::Arguments,
    call::{
        Answer, Fallible, Gathering, Operation, State, StateOf, States, check, error_cases,
        gathered, gathered_schema, has_state, output_schema, rehearsal, state_name, unary,
    },
    context::NodeContext,
    decode::{
        Adapted, Adapter, Argument, ByDigits, ByItself, ByNoNumber, ByNothing, ByRangeValue,
        Checked, Defaulted, Each, Field, Fields, Flat, Flattened, GENERIC_FIELDS_MAX, Held,
        HeldSecret, InRange, Inspect, Inspection, Inspector, ItemOf, ItemsOf, ItemsValue, LengthOf,
        LengthValue, Matching, Named, Newtype, Numeric, OfLength, Parameters, PatternOf,
        PatternValue, Place, Probe, RangeOf, RangeValue, Raw, RawOf, Report, Rows, Slots, Subject,
        Text, TextError, Texts, Typed, UnknownNames, Unwrapping, Unwritten, Whole, WritingAdapter,
        assert_names_differ, count, decode, decode_for, default_value, deserialize,
        deserialize_newtype, example_value, filled, inspect, is_optional, is_optional_raw,
        newtype_schema, object_schema, parameter_schema, raw_schema, require_one_spelling, table,
        with_format,
    },
    effect::Effect,
    error::{
        CodeBuffer, ErrorCases, ErrorField, FieldSpec, InvalidInput, OperationError, count_cases,
        fields_schema, join_cases, own_error,
    },
    follow::FollowedStream,
    nearest::meant,
    openapi::marked_secret,
    operation_name::{NameBuffer, tag_of_module},
    pattern::Pattern,
    request::{
        Asserted, CallerOf, Created, OptionalCaller, OrdinaryType, PerRequestOf, RequiredCaller,
        TypeProbe, TypedAnswer, with_provided,
    },
    secret::{HIDDEN, Secret},
    spec::{
        Access, Answers, Date, ErrorCase, Limits, Location, Method, Number, OperationSpec,
        Parameter, Partition, Rate, Registration, Rehearsing, Require, Rule, Source,
        StateRequirement, Target, Version, Versions, WithoutCluster,
        supplement::{Audience, BodyFormats, OpenApiEntry, RateScope, Supplement},
    },
    streaming::{streaming, streaming_at_once},
    typed_call::{ByNode, CallArguments, GatheredAs, gathers_into},
};

/// True if this crate reads `multipart/form-data`.
pub const HAS_MULTIPART: bool = cfg!(feature = "multipart");

/// The undecoded input of a gather function.
pub type RawAnswers = Vec<NodeAnswer<Gathered>>;

/// The encoded result of a gather function.
pub type Gathered = Box<RawValue>;
