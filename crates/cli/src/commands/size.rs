//! Tells a node of a cluster from a server that runs alone.
//!
//! The operations that are linked into the command say nothing about the server. Its document does, but may come late, and
//! the remembered one may be that of an earlier program at the same address. So an answer decides wherever there is one.

use arsenal_client::{About, Error, Request};
use clap::{ArgMatches, FromArgMatches as _};

use super::flags::CommonFlags;
use crate::{
    catalogue::{Details, Operation},
    error::{Exit, Failure},
    settings::ServerFlags,
};

/// Returns true if an answer comes from a node of a cluster. No other server names itself in its answers.
pub(super) const fn is_from_cluster(about: &About) -> bool {
    !about.node.is_empty()
}

/// Returns true if the flags choose a part of a cluster, although the document of the server has none.
pub(super) fn lacks_chosen_node(details: &Details, flags: &CommonFlags) -> bool {
    let chooses_node = flags.request.node.is_some() || flags.server.simulated == Some(true);
    chooses_node && details.is_served_alone()
}

/// Returns true if a command would be refused because of what the document of the server lacks.
pub(crate) fn exceeds_server(operation: &Operation, matches: &ArgMatches) -> bool {
    operation.is_missing_there
        || CommonFlags::from_arg_matches(matches)
            .is_ok_and(|flags| lacks_chosen_node(&operation.details(), &flags))
}

/// Replaces the failure to find a node, if the reason is that the server has no cluster.
pub(super) async fn explain_missing_node(failure: Failure, server: &ServerFlags) -> Failure {
    if failure.exit != Exit::NotFound {
        return failure;
    }
    let real_server = ServerFlags { simulated: None, ..server.clone() };
    let Ok(client) = real_server.client() else { return failure };
    match client.bytes(&Request::get("/api/v1/cluster/status")).await {
        Err(Error::Problem(problem)) if problem.status == 404 => runs_alone(),
        _ => failure,
    }
}

/// Returns the refusal of a flag that needs a cluster.
pub(super) fn runs_alone() -> Failure {
    Failure::usage("this server runs alone; choose another one with --context or --server")
}
