//! Tests sessions that the holder of a token file signs without asking a server.

use arsenal_access::{
    secrets::Token,
    settings::FileSettings,
    tokens::{KnownScopes, TokenDraft, TokenRequest},
};
use arsenal_core::{
    principal::{Grant, TokenRole},
    registry::Registry,
};

use super::{signer::SessionSigner, *};

/// Creates a named token with the role `admin`, and returns its id.
async fn create_admin_token(access: &Access) -> String {
    let grant = Grant { role: TokenRole::Admin, scopes: Vec::new() };
    let draft = TokenDraft { name: "ann".into(), grant, ttl: None };
    let creator = Principal::node();
    let known_scopes = KnownScopes { registry: &Registry::default(), on_other_nodes: &[] };
    let request = TokenRequest::check(draft, &creator, known_scopes, wall_clock()).unwrap();
    access.tokens.issue(request, &creator).await.unwrap().listing.id
}

#[tokio::test]
async fn a_reader_can_sign_neither_for_others_nor_for_ever() {
    let folder = tempfile::tempdir().unwrap();
    let access = Access::new(
        Arc::new(FileSettings::open(folder.path()).unwrap()),
        Some(folder.path()),
        None,
    );
    let ann = SessionHolder::NamedToken(create_admin_token(&access).await);
    let admin = Token::random().unwrap();
    let reader = Token::random().unwrap();
    let tokens = Tokens { current: admin.clone(), accepted: None, reading: Some(reader.clone()) };
    let sessions = Sessions::new(&tokens, access);

    let role_of_session = |signed_by, holder, lifetime| {
        let value = SessionSigner::new(signed_by).issue(wall_clock() + lifetime, holder, 0);
        let token = format!("{SESSION_TOKEN_PREFIX}{value}");
        let caller = sessions.caller_with_token(token.as_bytes())?.ok()?;
        Some(caller.role())
    };
    let file = SessionHolder::TokenFile;
    assert_eq!(role_of_session(&admin, &ann, SESSION_LIFETIME), Some(Role::Admin));
    assert_eq!(role_of_session(&reader, &file, SESSION_LIFETIME), Some(Role::Read));
    assert_eq!(role_of_session(&reader, &ann, SESSION_LIFETIME), None);
    assert_eq!(role_of_session(&reader, &file, 3 * SESSION_LIFETIME), None);
}
