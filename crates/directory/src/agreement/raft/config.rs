//! The settings of the Raft library.
//!
//! Every field is named, so that an upgrade of the library that adds a field does not compile until
//! somebody has decided on its value.

use std::time::Duration;

use arsenal_core::defect::Defect;
use openraft::{Config, SnapshotPolicy, StepDownPolicy};

use super::MESSAGE_BYTES;
use crate::agreement::lease::{ELECTION_MIN, HEARTBEAT_ANSWERED_WITHIN, LEADER_LEASE};

/// Number of decisions between two snapshots.
const SNAPSHOT_EVERY: u64 = 5_000;

/// Number of entries that are kept after a snapshot, for voters that lag a little.
const KEPT_AFTER_SNAPSHOT: u64 = 1_000;

/// Maximum number of entries in one message, and in one write to the disk.
const ENTRIES_MAX: u64 = 256;

fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// Returns the configuration of every voter.
pub(in crate::agreement) fn config() -> Config {
    Config {
        // Used only in the library's logs. Messages are told apart by their era and their store.
        cluster_name: String::from("arsenal"),

        // After the last message of a leader, a voter waits for the maximum timeout and then for a
        // random timeout. No lease of Arsenal rests on these values (`lease.rs`). The minimum is
        // also the time for a vote: a round trip and a sync.
        election_timeout_min: millis(ELECTION_MIN),
        election_timeout_max: millis(LEADER_LEASE),
        // The library counts a heartbeat as failed after this interval, so it has to exceed the round trip.
        // `election.rs` triggers the heartbeats instead, more often.
        heartbeat_interval: millis(HEARTBEAT_ANSWERED_WITHIN),
        enable_heartbeat: false,
        // No heartbeat is skipped after an append, because the heartbeat is what detects a voter
        // with an old copy.
        heartbeat_min_interval: Some(0),
        // The clock of the library's own heartbeats.
        enable_tick: false,
        // `election.rs` enables elections once a voter may stand.
        enable_elect: false,
        // A voter that was cut off does not depose a leader when it returns.
        enable_pre_vote: Some(true),
        // A leader that restarts would stand at once, although its store may be an old copy.
        enable_leader_restore: Some(false),
        // `election.rs` silences a leader without a majority instead. This probe would do so after
        // a single late answer.
        quorum_loss_probe_interval: None,
        // A leader that is no longer a voter lets the other voters learn of that, and then hands
        // over.
        removed_leader_step_down: StepDownPolicy::After(150),
        // The successor gets the last entries at once.
        reset_backoff_on_transfer_leader: Some(true),

        // A voter that starts from an old copy of its store gets the entries again. Otherwise the
        // leader would count the voter as up to date, and never send them. Committed entries stay
        // committed.
        allow_log_reversion: Some(!Defect::OldCopyIgnored.is_present()),
        // `log.rs` also limits the bytes of a message.
        max_payload_entries: ENTRIES_MAX,
        max_append_entries: Some(ENTRIES_MAX),
        // Entries are sent while the leader's own disk syncs. The leader counts itself only after
        // that sync.
        broadcast_submitted_on_append: Some(true),
        // A voter that is back catches up within half a second.
        backoff: Some(String::from("50ms 100ms ..400ms")),

        // `voter.rs` also limits the bytes of the log.
        snapshot_policy: SnapshotPolicy::LogsSinceLast(SNAPSHOT_EVERY),
        max_in_snapshot_log_to_keep: KEPT_AFTER_SNAPSHOT,
        // Entries become removable only with a snapshot, all at once.
        purge_batch_size: 1,
        // Unused: `voter.rs` says when a new voter has caught up.
        replication_lag_threshold: SNAPSHOT_EVERY * 2,
        // This applies to each part. The last part includes decoding and storing the whole state.
        install_snapshot_timeout: 20_000,
        // Unused: `calls.rs` splits a snapshot.
        snapshot_max_chunk_size: MESSAGE_BYTES as u64,

        // No read goes through the library: nodes read their own copies.
        enable_local_lease_read: Some(false),
        enable_relaxed_read: Some(false),

        // Full queues make their senders wait. The defaults take megabytes, and are for thousands of writers.
        api_channel_size: Some(1_024),
        notification_channel_size: Some(1_024),
        state_machine_channel_size: Some(64),
        enable_unbounded_state_machine_buffer: Some(false),
        api_batch_capacity: Some(ENTRIES_MAX),
        // Commands that arrive during a sync share the next one anyway.
        api_batch_linger_ms: Some(0),
        // For statistics that are not compiled in.
        log_stage_capacity: Some(16),
    }
}
