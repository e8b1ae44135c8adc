//! All limits of the framework in one place, with their reasons.

use std::time::Duration;

/// The time limit of an operation that does not set its own.
pub const TIMEOUT_DEFAULT: Duration = Duration::from_secs(5);

/// The largest request head. Surfaces without one apply it to the values that HTTP clients send there.
pub const HEAD_BYTES_MAX: usize = 16 << 10;

/// The largest request body. A larger one is refused before it is read to the end.
pub const BODY_BYTES_MAX: usize = 1 << 20;

/// The most memory that a large body or file may take as a tree of JSON values. A body within [`BODY_BYTES_MAX`] is not
/// checked.
pub const TREE_BYTES_MAX: usize = 128 << 20;

/// The largest new record that the voters keep, as JSON: a child, a sandbox, a setting. Each change
/// writes a whole record to every voter, and a page of a list must hold several.
pub const RECORD_BYTES_MAX: usize = 256 << 10;

/// The time in which a client must send the body of a request.
pub const BODY_READ_MAX: Duration = Duration::from_secs(10);

/// The bytes of an upload that must arrive within each [`BODY_READ_MAX`]. A large file may take hours, so its time has no
/// limit, but a client that only keeps the connection alive is cut off.
pub const UPLOAD_PROGRESS_BYTES_MIN: usize = 16 << 10;

/// Maximum number of requests whose files one node receives at once. Each has about 2 MiB of buffers, and an open file.
pub const UPLOADS_MAX: usize = 256;

/// The largest body with files that is not streamed: JSON with base64, or a request that is passed on to another program.
pub const UPLOAD_IN_JSON_BYTES_MAX: usize = 16 << 20;

/// Maximum number of members of one object in a query.
pub const QUERY_MEMBERS_MAX: usize = 100;

/// Maximum number of fields and files in one form.
pub const FORM_FIELDS_MAX: usize = 1_000;

/// Maximum number of callers or addresses whose rate one operation counts on one node, about 3 MB. Beyond it, some of them
/// begin again with a full allowance.
pub const RATE_KEYS_MAX: usize = 65_536;

/// The shortest `Idempotency-Key` of an anonymous caller. All anonymous callers share their keys, so a key must be as hard to
/// guess as a UUID.
pub const ANONYMOUS_KEY_LENGTH_MIN: usize = 16;

/// Bytes of a refused body that are read and discarded, so that a client that sends everything
/// before it reads still gets the answer.
pub const BODY_DRAIN_BYTES_MAX: usize = 16 << 20;

/// Maximum number of calls that one fan-out has in flight. It bounds the sockets and the memory of
/// one request.
pub const FAN_OUT_IN_FLIGHT_MAX: usize = 64;

/// Maximum number of failed nodes that one answer lists; the others are only counted.
pub const FAILURES_LISTED_MAX: usize = 50;

/// Maximum number of violations that one answer lists; the others are only counted.
pub const VIOLATIONS_LISTED_MAX: usize = 50;

/// Maximum number of rounds for filling a page over all nodes. Two are enough if rows are spread
/// evenly; more are needed only if nodes run out of rows one after the other.
pub const PAGE_ROUNDS_MAX: usize = 4;

/// Maximum number of similar names that a 404 suggests.
pub const SUGGESTIONS_MAX: usize = 3;

/// Time by which an inner operation ends before the operation that invokes it, so that the outer
/// one can still report the outcome. If a tenth of the remaining time is less, that applies.
pub const INVOKE_MARGIN_MAX: Duration = Duration::from_millis(20);

/// Maximum number of requests with an `Idempotency-Key` that one node remembers. At a few hundred
/// bytes each, without their answers, they take a few megabytes. Clients that repeat a request do
/// so within seconds.
pub const IDEMPOTENCY_KEYS_MAX: usize = 10_000;

/// Maximum size of the answers to such requests that one node remembers.
pub const IDEMPOTENCY_BYTES_MAX: usize = 64 << 20;

/// Time for which such an answer is remembered, unless others need its room: one day, as in other
/// APIs.
pub const IDEMPOTENCY_KEPT: Duration = Duration::from_hours(24);

/// Maximum length of an `Idempotency-Key`, in characters.
pub const IDEMPOTENCY_KEY_LENGTH_MAX: usize = 255;

/// Maximum number of open streams of one node: those of its own functions, and those of other nodes
/// that it forwards. At most 64 of the latter may come from one peer. Each stream holds a function,
/// a socket or a connection for as long as its client stays. The limit is far below the 2,048
/// connections that the server accepts by default, so that other requests are still accepted if all
/// streams are open.
pub const STREAMS_MAX: usize = 256;

/// Maximum size of the data of one event, which fits into a frame between nodes and into a client's
/// memory.
pub const EVENT_BYTES_MAX: usize = 256 << 10;

/// Maximum length of an event id. Clients send it back in a header; the id of a merged stream
/// contains one per node.
pub const EVENT_ID_BYTES_MAX: usize = 256;

/// Maximum length of an event id in a stream over all nodes, which contains the id of each node: as
/// much as a header may hold. An event whose id would be longer has none, and a client resumes
/// further back.
pub const MERGED_EVENT_ID_BYTES_MAX: usize = 8 << 10;

/// Time of silence after which a stream sends a comment, to show that it is alive. Proxies usually
/// time out after 30 to 60 seconds.
pub const HEARTBEAT_AFTER: Duration = Duration::from_secs(15);

/// The remaining time that the function of a running stream sees: its client may stay as long as it
/// likes. Operations that it invokes have their own time limits.
pub const STREAM_TIME: Duration = Duration::from_hours(365 * 24);

/// Maximum number of long operations that run on one node at once.
pub const RUNS_MAX: usize = 64;

/// Maximum size of the result of a long operation, which fits into a frame between nodes.
pub const RUN_RESULT_BYTES_MAX: usize = 1 << 20;

/// Time for which an ended run is kept, unless others need its room.
pub const RUN_KEPT: Duration = Duration::from_hours(1);

/// Maximum number of ended runs that one node keeps.
pub const RUNS_KEPT_MAX: usize = 1000;

/// Maximum size of the results that one node keeps.
pub const RUNS_KEPT_BYTES_MAX: usize = 64 << 20;

/// Time in which the function of a cancelled run may return by itself. Then it is dropped.
pub const RUN_CANCEL_MAX: Duration = Duration::from_secs(3);

/// Maximum length of the step that a run reports, in characters. The rest is cut off.
pub const RUN_STEP_CHARS_MAX: usize = 200;
