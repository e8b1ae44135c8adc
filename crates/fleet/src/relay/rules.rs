//! Decides whether a local caller may run an operation in another cluster. Pure.
//!
//! These rules come on top of the rights of the token that this node presents there, which that cluster checks itself.
//!
//! A *tag* is the group of an operation, such as `token`. *Scopes* limit a token to some tags and operations.

use arsenal_core::{
    answer::RUNS_PATH,
    authorize::{authorize_foreign, is_unscoped},
    described::DescribedOperation,
    error::OperationError,
    principal::{Principal, Role},
};

use crate::{forwarding::is_change_elsewhere, remote::RemoteCluster};

/// The operations with the tag `clusters` that concern only the cluster which runs them.
const SINGLE_CLUSTER_OPERATIONS: [&str; 2] = ["clusters.drift", "clusters.settings"];

/// The tags whose changes depend on further rights of their caller than the role of the operation.
const TAGS_USING_ALL_RIGHTS: [&str; 2] = ["experiment", "remedy"];

/// Single changes that depend on further rights of their caller, too.
const OPERATIONS_USING_ALL_RIGHTS: [&str; 2] = ["silence.create", "supervisor.restore"];

/// Checks that a caller may run an operation in a cluster.
pub(super) fn admit(
    operation: &DescribedOperation,
    caller: &Principal,
    cluster: &RemoteCluster,
) -> Result<(), OperationError> {
    authorize_foreign(operation, caller)?;
    let name = &operation.name;
    if reaches_further_clusters(operation) {
        let detail = format!("`{name}` is not relayed: it would reach further clusters");
        return Err(
            OperationError::forbidden(detail).suggest("send the request without naming a cluster")
        );
    }
    if is_change_elsewhere(operation) && !cluster.settings.allows_changes {
        let cluster = &cluster.name;
        let detail = format!("cluster `{cluster}` is read-only from here, so `{name}` did not run");
        let suggestion = format!(
            "send the request to that cluster directly, or set `changes = true` in [clusters.{cluster}]"
        );
        return Err(OperationError::forbidden(detail).suggest(suggestion));
    }
    match missing_right(operation, caller) {
        Some(right) => Err(OperationError::forbidden(format!(
            "`{name}` in another cluster needs {right}, which `{}` does not have",
            caller.name()
        ))),
        None => Ok(()),
    }
}

/// Returns true if the other cluster would answer by asking the clusters in its own settings.
fn reaches_further_clusters(operation: &DescribedOperation) -> bool {
    operation.is_built_in
        && operation.tag == "clusters"
        && !SINGLE_CLUSTER_OPERATIONS.contains(&operation.name.as_str())
}

/// Names the right that a caller lacks for an operation in another cluster, beyond the role of the operation.
fn missing_right(operation: &DescribedOperation, caller: &Principal) -> Option<&'static str> {
    let is_admin = caller.role() == Role::Admin;
    let is_unrestricted = is_admin && caller.grant().is_none_or(is_unscoped);
    if uses_all_rights_of_caller(operation) && !is_unrestricted {
        Some("the role `admin` without scopes")
    } else if is_change_elsewhere(operation) && !is_admin {
        Some("the role `admin`")
    } else {
        None
    }
}

/// Returns true for operations that answer or act according to all rights of their caller.
///
/// In the other cluster, these are the rights of this node's token. The role and the scopes of the local caller would
/// not limit them, so only a caller without limits may use such an operation.
fn uses_all_rights_of_caller(operation: &DescribedOperation) -> bool {
    if !operation.is_built_in {
        return false;
    }
    let is_listed = TAGS_USING_ALL_RIGHTS.contains(&operation.tag.as_str())
        || OPERATIONS_USING_ALL_RIGHTS.contains(&operation.name.as_str());
    // For tokens and for the runs of long operations, even a read depends on these rights.
    operation.tag == "token"
        || operation.path.starts_with(RUNS_PATH)
        || (is_listed && is_change_elsewhere(operation))
}
