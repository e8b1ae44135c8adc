//! Chooses the server and the credentials for the request of an operation.
//!
//! An open operation gets the credential of a caller, and never Arsenal's token. A closed operation gets only that token.

use arsenal_client::{Client, Request};

use super::{call::SIMULATED, flags::CommonFlags, size};
use crate::{
    catalogue::{Audience, Callers},
    error::{Exit, Failure},
    output::{Tree, say},
    settings::{CallerSettings, Credential, Given, Place, ServerFlags, Servers},
};

/// A client, with the facts about its credentials.
pub(super) struct Connection {
    pub(super) client: Client,
    /// The server that the settings name, for which credentials are kept. `None` if the request goes to another cluster.
    pub(super) server: Option<String>,
    /// The credential of the program's caller that the client sends.
    pub(super) credential: Option<Credential>,
}

/// The choices of the user that decide about a connection.
pub(super) struct Route<'a> {
    pub(super) server: &'a ServerFlags,
    pub(super) caller: &'a CallerSettings,
    /// The other cluster to which the server passes the request on.
    pub(super) cluster: Option<&'a str>,
}

/// Returns the connection to the server, or to the node that `--node` names, whose address the server knows.
pub(super) async fn connect(flags: &CommonFlags, callers: &Callers) -> Result<Connection, Failure> {
    let caller =
        if callers.schemes.is_empty() { CallerSettings::default() } else { flags.caller.read()? };
    let route =
        Route { server: &flags.server, caller: &caller, cluster: flags.request.cluster.as_deref() };
    let place = route.place(callers)?;
    note_other_servers(&place);
    let connection = route.connect(place, callers)?;
    let Some(node) = &flags.request.node else { return Ok(connection) };
    let client = client_of_node(connection.client, node, &flags.server).await?;
    Ok(Connection { client, ..connection })
}

/// Names the server that is asked and the other choices, if several run on this machine and the user has chosen none.
pub(crate) fn note_other_servers(place: &Place) {
    if !place.is_one_of_several {
        return;
    }
    let choices = Servers::read().unwrap_or_default().running_names().join(", ");
    let Place { source, server, .. } = place;
    say(format_args!("asking {source} ({server}); --context chooses one of {choices}"));
}

impl Route<'_> {
    /// Returns the server. Its token is read only if it may be sent, so that a broken token file hinders no caller.
    pub(super) fn place(&self, callers: &Callers) -> Result<Place, Failure> {
        if self.is_for_public(callers) {
            self.server.place_without_token()
        } else {
            self.server.place()
        }
    }

    /// Returns the connection to a server for an operation with these callers.
    pub(super) fn connect(
        &self,
        mut place: Place,
        callers: &Callers,
    ) -> Result<Connection, Failure> {
        let is_given = matches!(self.caller.given, Given::Secret(_));
        if let Some(cluster) = self.cluster {
            if is_given && callers.audience.is_open() && !callers.schemes.is_empty() {
                return Err(Failure::usage(
                    "the credential of a caller is not passed on to another cluster; ask that with --server",
                ));
            }
            // The server passes on only the requests of operators.
            let client = self.server.client_at(&place)?.with_cluster(cluster);
            return Ok(Connection { client, server: None, credential: None });
        }
        // An operator sees the runs of all callers, so the token wins over a credential that is only kept.
        let acts_as_operator = callers.audience == Audience::RunOwners
            && place.token.is_some()
            && matches!(self.caller.given, Given::Nothing)
            && self.caller.scheme.is_none();
        let credential = if acts_as_operator {
            None
        } else {
            self.caller.credential(&place.server, &callers.schemes)?
        };
        if !(acts_as_operator || callers.audience == Audience::Operators) {
            place.token = None;
        }
        let client = self.server.client_at(&place)?;
        let client = match &credential {
            Some(credential) => credential.add_to(client)?,
            None => client,
        };
        Ok(Connection { client, server: Some(place.server), credential })
    }

    const fn is_for_public(&self, callers: &Callers) -> bool {
        callers.audience.is_open() && self.cluster.is_none()
    }
}

/// Returns a client like `client` for one node of its cluster. Only an operator can ask for the address of a node.
async fn client_of_node(
    client: Client,
    node: &str,
    server: &ServerFlags,
) -> Result<Client, Failure> {
    let request = Request::get("/api/v1/cluster/nodes/{node}").path("node", node);
    let answer = match server.client()?.call::<Tree>(&request).await {
        Ok(answer) => answer,
        Err(error) => return Err(size::explain_missing_node(error.into(), server).await),
    };
    // A simulated node has no address: the real node passes requests on to it.
    if answer.about.mode == SIMULATED {
        return Ok(client.with_mode(&format!("{SIMULATED}; node={node}"))?);
    }
    let answer = answer.value;
    let address = answer.get("http_address").or_else(|| answer.get("node")?.get("http_address"));
    let address = address.and_then(Tree::text).ok_or_else(|| {
        Failure::new(Exit::Unreachable, format!("node {node} publishes no HTTP address"))
    })?;
    // The address has no scheme. All nodes of a cluster have the same one.
    let scheme = client.server().split_once("://").map_or("http", |(scheme, _)| scheme);
    let url = format!("{scheme}://{address}");
    Ok(client.with_server(&url)?)
}
