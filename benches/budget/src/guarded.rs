//! Requests that pass the access rules, with tokens of each kind and with the audit.

use std::{collections::BTreeMap, error::Error, fs, path::Path, sync::Arc, time::SystemTime};

use arsenal_access::{
    Access,
    audit::{AuditSettings, Trail},
    secrets::{Token, Tokens},
    settings::{FileSettings, Settings as _},
    tokens::{KnownScopes, TOKEN, TokenDraft, TokenRequest},
};
use arsenal_core::{
    principal::{Grant, Principal, TokenRole},
    registry::Registry,
};
use arsenal_http::{
    middleware::{AnsweredBy, Gate, GateRules},
    sessions::Sessions,
};
use axum::{
    extract::Request,
    http::{HeaderValue, Method, header::AUTHORIZATION},
};
use in_process::ask;
use tokio::task::JoinSet;
use tower::util::MapRequest;

type Outcome<T> = Result<T, Box<dyn Error>>;

/// Sends requests, with the token file if there are no named tokens.
pub async fn requests(method: Method, named: u32, is_audited: bool, count: u32) -> Outcome<()> {
    let (folder, node) = (tempfile::tempdir()?, arsenal_http_bench::node()?);
    let folder = folder.path();
    let current = Token::read_or_create(&folder.join("token"))?;
    let token = match named {
        0 => current.expose().to_owned(),
        _ => store_tokens(folder, &node.registry, named).await?,
    };
    let trail = Trail::new(folder, AuditSettings { is_strict: false, bytes_max: 256 << 20 });
    let mut tasks = JoinSet::new();
    if is_audited {
        trail.start(&node, &mut tasks)?;
    }
    let access = Access::new(Arc::new(FileSettings::open(folder)?), Some(folder), None);
    let rules = GateRules {
        site: None,
        names: Vec::new(),
        trusted: Vec::new(),
        refuses_local_reads: true,
        sessions: Sessions::new(&Tokens { current, accepted: None, reading: None }, access),
        answered_by: AnsweredBy::default(),
    };
    let bearer = HeaderValue::try_from(format!("Bearer {token}"))?;
    let gate = Gate::new(rules, arsenal_core::http::router(node));
    let app = MapRequest::new(gate, |mut request: Request| {
        request.headers_mut().insert(AUTHORIZATION, bearer.clone());
        request
    });
    for _ in 0..count {
        ask(&app, &method).await?;
    }
    Ok(())
}

/// Creates one token and returns it. The others are copies with other ids.
async fn store_tokens(folder: &Path, registry: &Registry, count: u32) -> Outcome<String> {
    let settings = Arc::new(FileSettings::open(folder)?);
    let access = Access::new(settings.clone(), Some(folder), None);
    let grant = Grant { role: TokenRole::Operate, scopes: vec!["item".into()] };
    let draft = TokenDraft { name: "ann".into(), grant, ttl: None };
    let admin = Principal::node();
    let known_scopes = KnownScopes { registry, on_other_nodes: &[] };
    let request = TokenRequest::check(draft, &admin, known_scopes, SystemTime::now())?;
    let issued = access.tokens.issue(request, &admin).await?;
    let listed = issued.listing;
    let record = settings.get(TOKEN, "ann").ok_or("the token is not stored")?;
    // Searched once: the cost of a search for a random text differs from run to run.
    let (start, end) = record.split_once(&listed.id).ok_or("the record has no id")?;
    let ids = (1..count).map(|number| format!("{number:016x}")).chain([listed.id.clone()]);
    let records: BTreeMap<_, _> = ids.map(|id| (id.clone(), format!("{start}{id}{end}"))).collect();
    fs::write(folder.join("settings.json"), serde_json::json!({ TOKEN: records }).to_string())?;
    Ok(issued.text)
}
