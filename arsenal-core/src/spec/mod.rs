//! The specification of an operation: the constant that `#[operation]` generates, and the types of
//! its attribute.

pub(crate) mod caller;
#[doc(hidden)]
pub mod supplement;

use std::{ptr, time::Duration};

use futures_util::future::BoxFuture;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use self::supplement::Supplement;
use crate::{
    answer::{Gather, Reply},
    arguments::Arguments,
    context::{NodeContext, Services},
    error::{InvalidInput, OperationError, ViolationPlace},
    limits::BODY_BYTES_MAX,
    name::NodeName,
    own_crates::has_built_ins,
    pattern::Pattern,
};

/// The specification of an operation. Created by `#[operation]`, never by hand.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties, each named")]
pub struct OperationSpec {
    /// The permanent name, `<tag>.<verb>`: the `operationId`, the CLI command and the MCP tool.
    pub name: &'static str,
    /// The group that the operation is listed in: the part of the name before the dot.
    pub tag: &'static str,
    /// The HTTP method.
    pub method: Method,
    /// The path template, such as `/api/v1/nodes/{node}`.
    pub path: &'static str,
    /// Further path templates of the operation.
    pub aliases: &'static [&'static str],
    /// The first line of the doc comment.
    pub summary: &'static str,
    /// The rest of the doc comment.
    pub description: &'static str,
    /// The nodes that the operation runs on.
    pub target: Target,
    /// The number of nodes that must answer.
    pub require: Require,
    /// The quorum verdicts with which the operation may run.
    pub partition: Partition,
    /// Set if the voters decide on the change (`partition = voters`). They cannot do so on two sides, so the operation
    /// need not wait until the majority is stable.
    pub is_decided_by_voters: bool,
    /// The role that a caller needs.
    pub access: Access,
    /// The time limit; for a stream or a long operation, that of its start.
    pub timeout: Duration,
    /// The time limit of the function of a long operation; `None` for all others.
    pub run_timeout: Option<Duration>,
    /// The HTTP status of a successful answer.
    pub status: u16,
    /// Set if only other nodes call the operation. It is served, but left out of documents, lists and
    /// suggestions.
    pub is_internal: bool,
    /// Set if clients should stop using the operation.
    pub is_deprecated: bool,
    /// The date since which the operation is deprecated, if it is specified.
    pub deprecated_from: Option<Date>,
    /// The date on which the operation is removed, if it is specified.
    pub sunset: Option<Date>,
    /// The limits of the operation on one node.
    pub limits: Limits,
    /// Set if an `Idempotency-Key` makes it safe to repeat a request.
    pub is_idempotent: bool,
    /// One answer, or a stream of them.
    pub answers: Answers,
    /// The versions of the API that have the operation.
    pub versions: Versions,
    /// The error cases that the operation itself defines.
    pub error_cases: fn() -> &'static [ErrorCase],
    /// The parameters, in the order of the arguments.
    pub parameters: &'static [Parameter],
    /// The values that the node must have (`#[state]`).
    pub states: &'static [StateRequirement],
    /// The schema of one node's answer; for a stream, that of the data of one event.
    pub output: fn(&mut SchemaGenerator) -> Schema,
    /// The way in which the answers of all nodes are combined; set for `target = all_nodes` only.
    pub gather: Gather,
    /// Returns the nodes that the operation would run on, if it chooses them itself; for `target =
    /// here` only.
    pub rehearse: Option<RehearseFn>,
    /// Checks the arguments strictly, without running the operation. The entry node does this
    /// before it sends anything.
    pub check: fn(Arguments<'_>) -> Result<(), InvalidInput>,
    /// Decodes the arguments before it returns; the future runs the function.
    pub call: CallFn,
    /// `CARGO_PKG_VERSION` of its crate.
    pub package_version: &'static str,
    /// The source location.
    pub source: Source,
}

/// Runs an operation on this node.
pub type CallFn =
    fn(NodeContext, Arguments<'_>) -> BoxFuture<'static, Result<Reply, OperationError>>;

/// Returns the nodes that an operation would run on, or the reason why it would be refused.
pub type RehearseFn = fn(NodeContext, Arguments<'_>) -> Rehearsing;

/// The future of a [`RehearseFn`].
pub type Rehearsing = BoxFuture<'static, Result<Vec<NodeName>, OperationError>>;

impl OperationSpec {
    /// Returns true if a request has a body.
    pub fn has_body(&self) -> bool {
        self.parameters.iter().any(|parameter| parameter.location.is_in_body())
    }

    /// Returns true if the operation answers with a stream of events.
    pub const fn is_stream(&self) -> bool {
        matches!(self.answers, Answers::Stream { .. })
    }

    /// Returns true if the operation answers with a [`Run`](crate::answer::Run), and continues.
    pub const fn is_long(&self) -> bool {
        self.run_timeout.is_some()
    }

    /// Returns true if the operation comes with Arsenal, and false if it is the program's own.
    pub fn is_built_in(&self) -> bool {
        has_built_ins(self.source.package)
    }

    /// Returns true if a built-in operation is marked as working in a program that has actors and no cluster.
    ///
    /// Being linked does not show that: another crate of such a program may link the operations of a cluster.
    #[doc(hidden)]
    pub fn works_without_cluster(&self) -> bool {
        inventory::iter::<WithoutCluster>().any(|mark| ptr::eq(mark.0, self))
    }

    /// Returns the parameter that receives the undecoded body.
    pub fn raw_body(&self) -> Option<&'static Parameter> {
        self.parameters.iter().find(|parameter| parameter.location == Location::RawBody)
    }

    /// Returns the parameter with this name.
    pub fn parameter(&self, name: &str) -> Option<&'static Parameter> {
        self.parameters.iter().find(|parameter| parameter.name == name)
    }
}

/// The HTTP methods that an operation can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the names are enough")]
pub enum Method {
    Get,
    Post,
    Put,
    Patch,
    Delete,
}

impl Method {
    /// Returns the name of the method in HTTP.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Get => "GET",
            Self::Post => "POST",
            Self::Put => "PUT",
            Self::Patch => "PATCH",
            Self::Delete => "DELETE",
        }
    }
}

/// The nodes that an operation runs on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The node that received the request.
    Here,
    /// Every member, or only one if the request sets the optional parameter that `only` names.
    AllNodes {
        /// The parameter that selects one node.
        only: Option<&'static str>,
    },
    /// The node that a parameter names.
    Node {
        /// The parameter.
        parameter: &'static str,
    },
    /// The node that owns what a required parameter names, as returned by
    /// [`Cluster::owner`](crate::membership::Cluster::owner).
    Owner {
        /// The parameter.
        parameter: &'static str,
    },
    /// Any one node; this node if possible.
    Any,
}

/// The number of nodes of a fan-out that must answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Require {
    /// At least one.
    Any,
    /// More than half of the members.
    Majority,
    /// All members. If one is missing, nothing is executed.
    All,
}

/// The quorum verdicts with which an operation may run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Partition {
    /// All verdicts.
    Any,
    /// Only verdicts with which this node is certain to be with the majority.
    Majority,
}

/// The limits of one operation on one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum size of a request body, in bytes.
    pub body_bytes_max: usize,
    /// Maximum number of concurrent runs; `None` if it is unlimited.
    pub concurrency: Option<u32>,
    /// Maximum rate of starts; `None` if it is unlimited.
    pub rate: Option<Rate>,
}

impl Limits {
    /// The limits of an operation that sets none.
    pub const DEFAULT: Self =
        Self { body_bytes_max: BODY_BYTES_MAX, concurrency: None, rate: None };
}

/// A number of starts within a time, on one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rate {
    /// The number of starts.
    pub count: u32,
    /// The time.
    pub per: Duration,
}

impl Limits {
    /// Returns true if a node has to count runs or starts.
    pub(crate) const fn are_counted(&self) -> bool {
        self.concurrency.is_some() || self.rate.is_some()
    }
}

/// The beginning of a day (UTC), in the formats in which it is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Date {
    /// The day, such as `2027-03-01`.
    pub day: &'static str,
    /// The structured date of HTTP (RFC 9651), such as `@1803859200`.
    pub structured: &'static str,
    /// The date of HTTP (RFC 9110), such as `Mon, 01 Mar 2027 00:00:00 GMT`.
    pub http: &'static str,
}

/// The number of answers of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answers {
    /// One answer.
    Once,
    /// A stream of events.
    Stream {
        /// Set if the events have ids, so that a client can resume after one of them.
        is_resumable: bool,
    },
}

/// The versions of the API that have an operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Versions {
    /// The first version with the operation; `None` if it always existed.
    pub since: Option<Version>,
    /// The first version without the operation; `None` if it was not removed.
    pub until: Option<Version>,
    /// The name of the operation that replaces it.
    pub replaced_by: Option<&'static str>,
}

/// A version of the API, such as `1.4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// The number before the dot. If it changes, clients break.
    pub major: u16,
    /// The number after the dot.
    pub minor: u16,
}

/// One error of a user's own error type, as the documentation shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorCase {
    /// The code, `<crate>.<code>`.
    pub code: &'static str,
    /// The HTTP status, 400 to 599.
    pub status: u16,
    /// The condition for the error.
    pub description: &'static str,
}

/// The role that an operation needs; each includes the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Access {
    /// Reads.
    Read,
    /// Changes what the user's program does.
    Operate,
    /// Changes the cluster itself, or destroys.
    Admin,
}

impl Access {
    /// Returns the name of the role, as documents spell it.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Operate => "operate",
            Self::Admin => "admin",
        }
    }
}

/// One argument of an operation.
#[derive(Clone, Copy, Debug)]
pub struct Parameter {
    /// The name of the parameter in requests.
    pub name: &'static str,
    /// The part of the request that contains it.
    pub location: Location,
    /// The doc comment.
    pub description: &'static str,
    /// The schema of the type.
    pub schema: fn(&mut SchemaGenerator) -> Schema,
    /// Returns true if the type has a value for "not given".
    pub is_optional: fn() -> bool,
    /// The rules for the value.
    pub rules: &'static [Rule],
    /// The value if the request does not contain the parameter.
    pub default: Option<fn() -> Value>,
    /// An example for the documentation.
    pub example: Option<fn() -> Value>,
    /// Set if clients should stop sending the parameter.
    pub is_deprecated: bool,
    /// The only media type of a raw body or of a body that is one file; `None` for any type.
    pub media_type: Option<&'static str>,
    /// The name of the GET operation that lists the values, if the type does not specify it.
    pub values: Option<&'static str>,
}

impl Parameter {
    /// The `media_type` that marks a cookie. [`Location`] and this struct are released, and cannot grow.
    #[doc(hidden)]
    pub const COOKIE: &'static str = "cookie";

    /// Returns true if the parameter is a cookie. Its location is then [`Location::Header`].
    pub fn is_cookie(&self) -> bool {
        self.location == Location::Header && self.media_type == Some(Self::COOKIE)
    }

    /// Returns true if a request without the parameter is refused.
    pub fn is_required(&self) -> bool {
        self.default.is_none() && !(self.is_optional)()
    }
}

/// The part of a request that contains a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Location {
    /// A segment of the path.
    Path,
    /// The query.
    Query,
    /// A header.
    Header,
    /// A field of the JSON body.
    Body,
    /// The whole JSON body.
    WholeBody,
    /// The undecoded body, which need not be JSON.
    RawBody,
}

impl Location {
    /// Returns true if the parameter is read from the body.
    pub const fn is_in_body(self) -> bool {
        matches!(self, Self::Body | Self::WholeBody | Self::RawBody)
    }

    /// Returns the place as violations name it.
    pub const fn place(self) -> ViolationPlace {
        match self {
            Self::Path => ViolationPlace::Path,
            Self::Query => ViolationPlace::Query,
            Self::Header => ViolationPlace::Header,
            Self::Body | Self::WholeBody | Self::RawBody => ViolationPlace::Body,
        }
    }
}

/// A rule for a value: a keyword of its schema and a check at run time.
#[derive(Clone, Copy, Debug)]
pub enum Rule {
    /// A number between bounds, both included.
    Range {
        /// The minimum.
        min: Option<Number>,
        /// The maximum.
        max: Option<Number>,
    },
    /// The number of characters of a text or of items of a list, bounds included.
    Length {
        /// The minimum.
        min: Option<usize>,
        /// The maximum.
        max: Option<usize>,
    },
    /// A regular expression that a text matches. It is anchored only if it contains `^` and `$`.
    Pattern(&'static Pattern),
    /// Rules for each item of a list.
    Items(&'static [Self]),
}

/// A bound of a range.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Number {
    /// For whole numbers.
    Integer(i128),
    /// For numbers with a fraction.
    Float(f64),
}

impl Number {
    /// Returns the bound of a constant, which is given both as a whole number and as a float.
    #[doc(hidden)]
    #[expect(clippy::cast_precision_loss, reason = "compares what the constant was cast to")]
    #[expect(clippy::float_cmp, reason = "a whole number is the same either way")]
    pub const fn of_constant(integer: i128, float: f64) -> Self {
        if integer as f64 == float { Self::Integer(integer) } else { Self::Float(float) }
    }
}

/// A value that the node must have.
#[derive(Debug)]
pub struct StateRequirement {
    /// The name of the type in Rust.
    pub type_name: fn() -> &'static str,
    /// Returns true if the node has the value.
    pub is_present: fn(&Services) -> bool,
}

/// The source location of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Source {
    /// `CARGO_PKG_NAME` of its crate.
    pub package: &'static str,
    /// `file!()`.
    pub file: &'static str,
    /// `line!()`.
    pub line: u32,
}

/// The entry that `inventory` collects.
#[doc(hidden)]
#[derive(Debug)]
pub struct Registration {
    /// The specification of the operation.
    pub spec: &'static OperationSpec,
    /// The properties that the specification has no fields for.
    pub supplement: Supplement,
}

inventory::collect!(Registration);

/// The mark that the key `without_cluster` leaves on a built-in operation. It is no field of [`OperationSpec`], because
/// that type is released and cannot grow.
#[doc(hidden)]
#[derive(Debug)]
pub struct WithoutCluster(pub &'static OperationSpec);

inventory::collect!(WithoutCluster);
