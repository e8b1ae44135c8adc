//! Generates the table of limits in `docs/deployment.md` from the constants in the code.

use std::{iter, time::Duration};

use arsenal_cluster::{
    directory::agreement::ROUND_TRIP_MAX,
    discovery::{ADDRESSES_MAX, SEED_FILE_BYTES_MAX},
    logs::{ORDINARY_BYTES_MAX, RAISED_MAX, WARNING_BYTES_MAX},
    membership::{MEMBERS_MAX, VOTERS_MAX},
    network::FRAME_BYTES_MAX,
    node::{ACTOR_BYTES, GRACE_DEFAULT},
    sandbox::{
        ARGUMENTS_BYTES_MAX, CHILDREN_MAX, LABEL_BYTES_MAX, LABELS_MAX, PROCESSES_MAX,
        SANDBOXES_MAX,
    },
    simulation::live::NODES_MAX,
    supervisor::{
        GROUP_CHILDREN_MAX, GROUPS_MAX, MOVES_MAX, MOVES_OF_LEAVING_MAX, RESTORED_RECORD_BYTES_MAX,
        UNCONFIRMED_BYTES_MAX, UNCONFIRMED_MAX,
    },
    trace::{DURATION_MS_MAX, EVENTS_MAX},
};
use arsenal_core::limits::{
    BODY_BYTES_MAX, BODY_READ_MAX, EVENT_BYTES_MAX, FORM_FIELDS_MAX, IDEMPOTENCY_KEPT,
    IDEMPOTENCY_KEYS_MAX, RATE_KEYS_MAX, RUN_KEPT, RUN_RESULT_BYTES_MAX, RUNS_KEPT_BYTES_MAX,
    RUNS_KEPT_MAX, RUNS_MAX, STREAMS_MAX, TIMEOUT_DEFAULT, TREE_BYTES_MAX,
    UPLOAD_IN_JSON_BYTES_MAX, UPLOAD_PROGRESS_BYTES_MIN, UPLOADS_MAX,
};
use arsenal_http::{
    connections::{BUFFER_BYTES_MAX, HEAD_BYTES_MAX, HEAD_MAX, UPLOAD_BUFFER_BYTES_MAX},
    sessions::SESSION_LIFETIME,
};
use arsenal_service::config::{CONNECTIONS_DEFAULT, IDLE_DEFAULT};

use crate::docs_tables;

fn bytes(count: impl TryInto<u64>) -> String {
    let count = count.try_into().unwrap_or(u64::MAX);
    if count % (1 << 20) == 0 {
        format!("{} MiB", count >> 20)
    } else {
        format!("{} KiB", count >> 10)
    }
}

fn time(duration: Duration) -> String {
    match duration.as_secs() {
        seconds if seconds % 3600 == 0 => format!("{} h", seconds / 3600),
        seconds if seconds % 60 == 0 => format!("{} min", seconds / 60),
        seconds => format!("{seconds} s"),
    }
}

/// Formats a number with thousands separators: `10,000`.
fn number(count: impl TryInto<u64>) -> String {
    let count: u64 = count.try_into().unwrap_or(u64::MAX);
    if count < 1000 {
        count.to_string()
    } else {
        format!("{},{:03}", number(count / 1000), count % 1000)
    }
}

/// Returns a row of the table: subject, limit, and the setting to change it.
fn row(what: &str, limit: &str, way: &str) -> [String; 3] {
    [what.to_owned(), limit.to_owned(), way.to_owned()]
}

fn rows_of_requests() -> Vec<[String; 3]> {
    vec![
        row(
            "open HTTP connections of a node",
            &number(CONNECTIONS_DEFAULT),
            "`--http-connections`; half of `ulimit -n`",
        ),
        row("idle time of an HTTP connection", &time(IDLE_DEFAULT), "`--http-idle`"),
        row("buffer of an HTTP connection, in each direction", &bytes(BUFFER_BYTES_MAX), ""),
        row("the same in a program with uploads", &bytes(UPLOAD_BUFFER_BYTES_MAX), ""),
        row("size of a request head", &bytes(HEAD_BYTES_MAX), ""),
        row("time to receive a request head", &time(HEAD_MAX), ""),
        row("size of a request body", &bytes(BODY_BYTES_MAX), "`#[operation(body_limit = …)]`"),
        row(
            "memory for the values of a larger body, or of the file of a command",
            &bytes(TREE_BYTES_MAX),
            "",
        ),
        row("time to receive a request body", &time(BODY_READ_MAX), ""),
        row(
            "bytes of an upload that must arrive in each such time",
            &bytes(UPLOAD_PROGRESS_BYTES_MIN),
            "",
        ),
        row("uploads that a node receives at once", &number(UPLOADS_MAX), ""),
        row("fields of a form, files included", &number(FORM_FIELDS_MAX), ""),
        row("text in a form with files", &bytes(BODY_BYTES_MAX), ""),
        row(
            "files in JSON, as over MCP, or for an operation that only other nodes have",
            &bytes(UPLOAD_IN_JSON_BYTES_MAX),
            "",
        ),
        row(
            "callers or addresses whose `rate` an operation counts on a node; then some begin again",
            &number(RATE_KEYS_MAX),
            "",
        ),
        row("duration of an operation", &time(TIMEOUT_DEFAULT), "`#[operation(timeout = …)]`"),
        row("open streams of a node", &number(STREAMS_MAX), ""),
        row("size of an event", &bytes(EVENT_BYTES_MAX), ""),
        row(
            "idempotency keys that a node remembers",
            &number(IDEMPOTENCY_KEYS_MAX),
            &format!("for {}", time(IDEMPOTENCY_KEPT)),
        ),
        row("long operations that run on a node", &number(RUNS_MAX), ""),
        row("size of the result of a long operation", &bytes(RUN_RESULT_BYTES_MAX), ""),
        row(
            "ended runs that a node keeps",
            &number(RUNS_KEPT_MAX),
            &format!("{} together, for {}", bytes(RUNS_KEPT_BYTES_MAX), time(RUN_KEPT)),
        ),
        row("duration of a sign-in", &time(SESSION_LIFETIME), ""),
    ]
}

fn rows_of_cluster() -> Vec<[String; 3]> {
    vec![
        row(
            "members of a cluster",
            &number(MEMBERS_MAX),
            "30 real and 100 simulated nodes [have been run](performance.md#at-rest); each takes two open files on every other one",
        ),
        row("voters", &number(VOTERS_MAX), ""),
        row("round trip to a voter", &format!("{} ms", ROUND_TRIP_MAX.as_millis()), ""),
        row("size of a call between nodes", &bytes(FRAME_BYTES_MAX), ""),
        row("addresses from one discovery source", &number(ADDRESSES_MAX), ""),
        row("size of a seed file", &bytes(SEED_FILE_BYTES_MAX), ""),
        row("sandboxes of a node", &number(SANDBOXES_MAX), ""),
        row(
            "actors of a sandbox",
            &number(PROCESSES_MAX),
            &format!("of at most {CHILDREN_MAX} kinds"),
        ),
        row(
            "labels of a sandbox",
            &number(LABELS_MAX),
            &format!("{} each", bytes(LABEL_BYTES_MAX)),
        ),
        row("arguments of all actors of a sandbox", &bytes(ARGUMENTS_BYTES_MAX), ""),
        row(
            "actors that are started through a node",
            &format!("one for each {} of memory", bytes(ACTOR_BYTES)),
            "`--max-actors`",
        ),
        row("time for the actors of a leaving node to stop", &time(GRACE_DEFAULT), "`--grace`"),
        row(
            "children that move away from a node at a time",
            &number(MOVES_MAX),
            &format!("{MOVES_OF_LEAVING_MAX} if it leaves or is drained"),
        ),
        row(
            "children that a node keeps without the voters",
            &number(UNCONFIRMED_MAX),
            &format!("{} together", bytes(UNCONFIRMED_BYTES_MAX)),
        ),
        row(
            "groups of children",
            &number(GROUPS_MAX),
            &format!("{} children in each", number(GROUP_CHILDREN_MAX)),
        ),
        row(
            "duration of a trace",
            &time(Duration::from_millis(DURATION_MS_MAX.into())),
            &format!("{} events", number(EVENTS_MAX)),
        ),
        row(
            "log lines that a node keeps; then it forgets the oldest",
            &bytes(ORDINARY_BYTES_MAX),
            &format!("{} more for warnings and errors", bytes(WARNING_BYTES_MAX)),
        ),
        row("raised log levels", &number(RAISED_MAX), ""),
        row("size of a record in a restore", &bytes(RESTORED_RECORD_BYTES_MAX), ""),
        row("nodes of a simulated cluster", &number(NODES_MAX), ""),
    ]
}

#[test]
fn limits_in_the_docs_are_those_that_hold() {
    let rows = rows_of_requests()
        .into_iter()
        .chain(rows_of_cluster())
        .map(|row| format!("| {} |\n", row.join(" | ")));
    let table: String =
        iter::once(String::from("| Subject | Maximum | |\n|---|---|---|\n")).chain(rows).collect();
    docs_tables::check("deployment.md", "limits", &table);
}
