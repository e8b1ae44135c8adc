//! Tests of creation and revocation, with a store in a temporary folder.

use std::sync::Arc;

use arsenal_core::principal::{Grant, Principal, TokenRole};
use tempfile::TempDir;

use super::{
    NamedTokens, TOKEN, TokenRequest, TokenState, create::FAMILY_TOKENS_MAX,
    named_tokens::STORE_TIMEOUT,
};
use crate::settings::{Change, FileSettings};

/// Returns the tokens as a node without a history sees them, such as a node that has just joined.
fn new_node(store_dir: &TempDir) -> NamedTokens {
    let store = FileSettings::open(store_dir.path()).unwrap();
    let tokens = NamedTokens::new(Arc::new(store), None);
    tokens.reload_all();
    tokens
}

fn request(name: &str) -> TokenRequest {
    let grant = Grant { role: TokenRole::Operate, scopes: Vec::new() };
    TokenRequest { name: name.into(), grant, expires_at: None }
}

/// Creates a token, and returns the caller who presents it.
async fn create(tokens: &NamedTokens, name: &str, creator: &Principal) -> Principal {
    let issued = tokens.issue(request(name), creator).await.unwrap();
    tokens.caller(issued.text.as_bytes()).unwrap().unwrap()
}

fn count_valid(tokens: &NamedTokens) -> usize {
    tokens.list(&Principal::node(), Some(TokenState::Valid), "", usize::MAX).len()
}

#[tokio::test]
async fn a_revocation_that_ends_after_its_first_write_still_ends_all_descendants() {
    let store_dir = tempfile::tempdir().unwrap();
    let tokens = new_node(&store_dir);
    let parent = create(&tokens, "parent", &Principal::node()).await;
    let child = create(&tokens, "child", &parent).await;

    tokens.store_revocations(|entry| entry.name == "parent").await.unwrap();
    assert!(child.credential().unwrap().revocation.has_happened());
    assert_eq!(count_valid(&tokens), 0);
    assert_eq!(count_valid(&new_node(&store_dir)), 0);

    // The child stays revoked when a new token replaces the record of its parent.
    create(&tokens, "parent", &Principal::node()).await;
    assert_eq!(count_valid(&new_node(&store_dir)), 1);
}

#[tokio::test]
async fn a_revocation_that_the_store_has_lost_is_stored_again() {
    let store_dir = tempfile::tempdir().unwrap();
    let tokens = new_node(&store_dir);
    let bob = create(&tokens, "bob", &Principal::node()).await;
    let backup = tokens.settings.get(TOKEN, "bob").map(String::from);
    tokens.revoke(&bob.credential().unwrap().id).await.unwrap();

    tokens.settings.change(Change::set(TOKEN, "bob", backup), STORE_TIMEOUT).await.unwrap();
    tokens.reload("bob");
    assert_eq!(count_valid(&new_node(&store_dir)), 1);

    tokens.store_again().await.unwrap();
    assert_eq!(count_valid(&new_node(&store_dir)), 0);
}

#[tokio::test]
async fn descendants_share_the_quota_of_their_creator() {
    let store_dir = tempfile::tempdir().unwrap();
    let tokens = new_node(&store_dir);
    let parent = create(&tokens, "parent", &Principal::node()).await;
    let child = create(&tokens, "child", &parent).await;
    for number in 2..FAMILY_TOKENS_MAX {
        create(&tokens, &number.to_string(), &parent).await;
    }
    let refusal = tokens.issue(request("more"), &child).await.unwrap_err();
    assert_eq!(refusal.status(), 409);
    let dry_refusal = tokens.check_issue(&request("more"), &child).unwrap_err();
    assert_eq!(dry_refusal.detail(), refusal.detail());
}

#[tokio::test]
async fn the_name_of_an_ended_token_is_free_only_for_those_who_manage_it() {
    let store_dir = tempfile::tempdir().unwrap();
    let tokens = new_node(&store_dir);
    let admin = Principal::node();
    let ann = create(&tokens, "ann", &admin).await;
    let bob = create(&tokens, "bob", &admin).await;
    assert_eq!(tokens.check_issue(&request("ann"), &admin).unwrap_err().status(), 409);

    tokens.revoke(&ann.credential().unwrap().id).await.unwrap();
    assert_eq!(tokens.check_issue(&request("ann"), &bob).unwrap_err().status(), 409);
    tokens.check_issue(&request("ann"), &admin).unwrap();
    assert_eq!(count_valid(&tokens), 1);
}
