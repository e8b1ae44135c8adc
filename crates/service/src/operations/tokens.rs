//! The operations that create, list and revoke named tokens, below `/api/v1/access/tokens`.
//!
//! They run on the node that receives the request, and change the store of settings from there. Before
//! a change is answered, all nodes are asked to catch up with it.
//!
//! Nodes are asked through the internal operation `token.share_uses`. It returns the last uses of the given tokens on
//! each node, and can first wait until the node has caught up.

use std::time::Duration;

use arsenal_access::{
    Access,
    operation::call_share_uses,
    tokens::{KnownScopes, NamedToken, TokenDraft, TokenRequest, TokenState},
};
use arsenal_core::{
    answer::Shortfall,
    error::{Code, Failure, Violation},
    lean::SharedSort as _,
    prelude::*,
    principal::{Grant, TokenRole},
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::clock::now;

/// Maximum number of scopes of a token. Each request with the token is compared with them.
const SCOPES_MAX: usize = 64;

/// Maximum wait until this node has the latest tokens, by which a change is then judged.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(5);

/// A token that has just been created.
#[derive(Serialize, JsonSchema)]
struct CreatedToken {
    /// The secret text of the token. Only this answer has it: the server cannot show it again.
    #[schemars(extend("x-arsenal-shown-once" = true))]
    token: String,
    #[serde(flatten)]
    listing: NamedToken,
}

/// Creates a token for one person or program, and shows it once.
///
/// The new token cannot have a higher role, wider scopes or a later expiry than the token that creates it. Revoking
/// that token also revokes the new token.
#[operation(post, "/api/v1/access/tokens/{name}", name = "token.create", partition = voters, status = 201, timeout = "20s", rehearse = rehearse_create)]
async fn create(
    context: NodeContext,
    /// The name of the person or program that will use the token, in lower case.
    #[param(length(max = 64), example = "alice")]
    name: String,
    /// The role of the token.
    role: TokenRole,
    /// The tags and operations that the token may call, such as `trace` or `process.stop`;
    /// `metrics` for `/metrics`. Without scopes, or with `*`, the token may call everything that
    /// its role allows.
    #[param(length(max = SCOPES_MAX), default = Vec::new())]
    scopes: Vec<String>,
    /// The time until the token expires, such as `12h` or `30d`, or `never`. The default is 90 days, or less if the
    /// creator expires earlier.
    #[param(length(max = 16), example = "90d")]
    ttl: Option<String>,
) -> Result<CreatedToken, OperationError> {
    let draft = TokenDraft { name, grant: Grant { role, scopes }, ttl };
    let request = check_draft(&context, draft).await?;
    let issued = Access::of(&context)?.tokens.issue(request, context.principal()).await?;
    // Behind a load balancer, the next request may reach any node. A node that does not answer now gets
    // the token later, so that is no reason to fail.
    let _unconfirmed = wait_for_all_nodes(&context).await;
    Ok(CreatedToken { token: issued.text, listing: issued.listing })
}

/// The dry run of [`create`].
async fn rehearse_create(
    context: NodeContext,
    name: String,
    role: TokenRole,
    scopes: Vec<String>,
    ttl: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    let draft = TokenDraft { name, grant: Grant { role, scopes }, ttl };
    let request = check_draft(&context, draft).await?;
    Access::of(&context)?.tokens.check_issue(&request, context.principal())?;
    Ok(vec![context.node().clone()])
}

/// Checks the values and the rights of a request for a token, and brings this node's tokens up to date.
async fn check_draft(
    context: &NodeContext,
    mut draft: TokenDraft,
) -> Result<TokenRequest, OperationError> {
    draft.grant.scopes = normalise_scopes(&draft.grant.scopes)?;
    let offers = context.parts().offers().unwrap_or_default();
    let known_scopes = KnownScopes { registry: context.registry(), on_other_nodes: &offers.added };
    let request = TokenRequest::check(draft, context.principal(), known_scopes, now())?;
    ensure_all_nodes_support_tokens(context).await?;
    Access::of(context)?.catch_up(CATCH_UP_TIMEOUT).await?;
    Ok(request)
}

/// Returns the scopes of a request sorted and without duplicates. An item may have several scopes with
/// commas between them, as `token list` prints them.
fn normalise_scopes(items: &[String]) -> Result<Vec<String>, OperationError> {
    let split = items.iter().flat_map(|item| item.split(','));
    // One more than the limit is enough to refuse the request, however many commas it has.
    let mut scopes: Vec<String> =
        split.take(SCOPES_MAX + 1).map(|scope| scope.trim().to_owned()).collect();
    if scopes.len() > SCOPES_MAX {
        let message =
            format!("must have at most {SCOPES_MAX} items, counting those between commas");
        return Err(OperationError::invalid_input([Violation::of_body("scopes", message)]));
    }
    scopes.shared_sort();
    scopes.dedup();
    Ok(scopes)
}

/// Refuses to create a token while a node runs a release without named tokens. The token would work on
/// some nodes only.
async fn ensure_all_nodes_support_tokens(context: &NodeContext) -> Result<(), OperationError> {
    // The call asks about no token. It only shows which nodes lack the operation.
    let catch_up = false;
    let answers = call_share_uses(context, Vec::new(), catch_up).await?;
    let outdated = answers.failures.into_iter().filter(lacks_named_tokens);
    let outdated_nodes: Vec<NodeName> = outdated.map(|failure| failure.node).collect();
    if outdated_nodes.is_empty() {
        return Ok(());
    }
    let nodes = NodeName::listed(&outdated_nodes);
    let detail =
        format!("named tokens would not work on all nodes: an earlier release runs on {nodes}");
    Err(OperationError::conflict(detail)
        .suggest("finish the upgrade; the token files work meanwhile"))
}

/// One page of the tokens.
#[derive(Serialize, JsonSchema)]
struct TokenList {
    #[serde(flatten)]
    page: Page<NamedToken>,
    /// The servers that did not answer. They may have seen later uses of the tokens.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(transform = Shortfall::Unanswered)]
    unanswered: Vec<String>,
}

/// Lists the named tokens, with their last use.
///
/// An admin sees all tokens. Other callers see their own token, the tokens that it has created, and their descendants.
#[operation(get, "/api/v1/access/tokens", name = "token.list", access = operate)]
async fn list(
    context: NodeContext,
    /// Only the tokens in this state.
    state: Option<TokenState>,
    /// Maximum number of tokens.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: usize,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<TokenList, OperationError> {
    let after_name = cursor.as_ref().map_or("", Cursor::as_str);
    let tokens = &Access::of(&context)?.tokens;
    // One token more than the limit shows whether there is a next page.
    let listings = tokens.list(context.principal(), state, after_name, limit + 1);
    let mut page = Page::take(listings, limit, |token| Cursor::new(&token.name));
    // Each node knows only the uses that it has seen itself.
    let token_ids = page.items.iter().map(|token| token.id.clone()).collect();
    let catch_up = false;
    let uses = call_share_uses(&context, token_ids, catch_up).await?;
    for token in &mut page.items {
        let use_on_each_node = uses.data.values().filter_map(|by_id| by_id.get(&token.id));
        token.set_last_use(use_on_each_node.copied().max());
    }
    Ok(TokenList { page, unanswered: unanswered_nodes(&uses.failures) })
}

/// The outcome of a revocation.
#[derive(Serialize, JsonSchema)]
struct RevokedTokens {
    /// The names of the token and of its descendants, except for tokens that were revoked before.
    revoked: Vec<String>,
    /// The servers that did not confirm the revocation, including servers that were stopped recently. They accept the
    /// tokens until they are reached again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(transform = Shortfall::Unanswered)]
    unanswered: Vec<String>,
}

/// Revokes a token, and all tokens that were created with it.
///
/// The sessions, streams and long operations of these tokens end.
#[operation(delete, "/api/v1/access/tokens/{name}", name = "token.revoke", partition = voters, timeout = "60s", rehearse = rehearse_revoke)]
async fn revoke(
    context: NodeContext,
    /// The name of the token, or its id: the 16 digits after `ars_`.
    // The limit admits a whole token, so that a caller who sends one is told what to send instead.
    #[param(length(max = 200), example = "alice")]
    name: String,
) -> Result<RevokedTokens, OperationError> {
    let token_id = find_token_to_revoke(&context, &name).await?;
    let revoked = Access::of(&context)?.tokens.revoke(&token_id).await?;
    let mut unanswered = wait_for_all_nodes(&context).await;
    // Nodes that have left are not asked. But such a node may start again where it reaches no other
    // node, and would then accept the token. A node that was started for a sandbox has left permanently.
    let membership = context.membership();
    let stopped_nodes = membership.left.iter().filter(|node| node.sandbox_host().is_none());
    unanswered.extend(stopped_nodes.map(ToString::to_string));
    unanswered.shared_sort();
    unanswered.dedup();
    Ok(RevokedTokens { revoked, unanswered })
}

/// The dry run of [`revoke`].
async fn rehearse_revoke(
    context: NodeContext,
    name: String,
) -> Result<Vec<NodeName>, OperationError> {
    find_token_to_revoke(&context, &name).await?;
    Ok(vec![context.node().clone()])
}

/// Returns the id of the token that a request names. This node catches up first, because another node may
/// have created the token a moment ago.
async fn find_token_to_revoke(context: &NodeContext, name: &str) -> Result<String, OperationError> {
    let access = Access::of(context)?;
    access.catch_up(CATCH_UP_TIMEOUT).await?;
    access.tokens.id_to_revoke(name, context.principal())
}

/// Waits until all nodes have the current tokens. Returns the names of the nodes that did not confirm that.
async fn wait_for_all_nodes(context: &NodeContext) -> Vec<String> {
    let catch_up = true;
    match call_share_uses(context, Vec::new(), catch_up).await {
        Ok(answers) => unanswered_nodes(&answers.failures),
        Err(error) => unanswered_nodes(error.failures()),
    }
}

/// Returns the names of the nodes that failed to answer. Nodes without named tokens do not count: they
/// have neither uses to report nor a token to refuse.
fn unanswered_nodes(failures: &[Failure]) -> Vec<String> {
    let unanswered = failures.iter().filter(|failure| !lacks_named_tokens(failure));
    unanswered.map(|failure| failure.node.to_string()).collect()
}

/// Returns true if a call of `token.share_uses` failed because the node's release has no such operation.
fn lacks_named_tokens(failure: &Failure) -> bool {
    failure.code == Code::NotFound.as_str()
}
