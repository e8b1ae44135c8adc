//! `api`: any request, with the credentials of the command line.

use std::io::{self, IsTerminal as _};

use arsenal_client::{Client, Method, RawAnswer, Request};
use clap::Args;
use http::header::LOCATION;
use serde_json::{Map, Value};

use super::{connect::Route, receive::header_text, values};
use crate::{
    catalogue::{Cache, Callers, Catalogue, Kind, is_redirect, is_text},
    error::Failure,
    output::{say, write_bytes},
    settings::{CallerFlags, CallerSettings, Given, ServerFlags},
};

/// Any request, with the credentials of the command line.
#[derive(Clone, Debug, Args)]
pub(crate) struct ApiFlags {
    /// The method, such as GET
    method: String,
    /// The path, such as /openapi.json
    path: String,
    /// A value: part of the query for GET and DELETE, of the JSON body otherwise
    #[arg(short, long, value_name = "NAME=VALUE")]
    field: Vec<String>,
    /// A header
    #[arg(short = 'H', long, value_name = "NAME: VALUE")]
    header: Vec<String>,
    /// Asks another cluster that the server knows
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
    #[command(flatten)]
    caller: CallerFlags,
    #[command(flatten)]
    server: ServerFlags,
}

/// Sends the request and prints the answer as it is.
///
/// # Errors
///
/// See [`Failure`].
pub(crate) async fn run(catalogue: &Catalogue, flags: ApiFlags) -> Result<(), Failure> {
    let method = flags.method.to_ascii_uppercase();
    let method = Method::from_bytes(method.as_bytes())
        .map_err(|_invalid| Failure::usage(format!("`{}` is not a method", flags.method)))?;
    let is_in_query = [Method::GET, Method::HEAD, Method::DELETE].contains(&method);
    let path = format!("/{}", flags.path.trim_start_matches('/'));
    let mut request = Request::new(method, path);
    let mut body = Map::new();
    for field in &flags.field {
        let (name, value) = parted(field, '=')?;
        if is_in_query {
            request = request.query(name, value);
        } else {
            body.insert(name.to_owned(), values::value(value, &Kind::Any));
        }
    }
    for header in &flags.header {
        let (name, value) = parted(header, ':')?;
        request = request.header(name, value.trim());
    }
    let request = if body.is_empty() { request } else { request.json(Value::Object(body)) };
    let client = client_for(&request, catalogue, &flags).await?;
    print(client.send(&request).await?).await
}

/// Returns a client with the credentials that the operation of a request takes. A request for no operation has Arsenal's token,
/// unless a flag asks for the credential of a caller.
async fn client_for(
    request: &Request,
    known: &Catalogue,
    flags: &ApiFlags,
) -> Result<Client, Failure> {
    let address = request.path_and_query();
    let path = address.split('?').next().unwrap_or_default();
    let method = request.method().as_str();
    let mut catalogue = known;
    let current;
    if known.routed(method, path).is_none() && flags.cluster.is_none() {
        let client = flags.server.client()?;
        current =
            Catalogue::linked().overlaid(Cache::of_client(&client).refreshed(&client, false).await);
        catalogue = &current;
    }
    let has_caller_flags = flags.caller != CallerFlags::default();
    let callers = match catalogue.routed(method, path) {
        Some(operation) => operation.callers().into_owned(),
        None if has_caller_flags => Callers::of_own_route(catalogue.schemes()),
        None => Callers::default(),
    };
    if has_caller_flags && callers.schemes.is_empty() {
        return Err(Failure::usage(format!("{method} {path} takes no credential of a caller")));
    }
    let mut caller =
        if callers.schemes.is_empty() { CallerSettings::default() } else { flags.caller.read()? };
    // A server refuses a request that has the header of a credential twice.
    let is_typed = |name: &str| {
        flags
            .header
            .iter()
            .filter_map(|header| header.split_once(':'))
            .any(|(typed, _)| typed.eq_ignore_ascii_case(name))
    };
    if callers
        .schemes
        .iter()
        .any(|scheme| !scheme.is_cookie() && is_typed(scheme.carrier.header_name()))
    {
        caller.given = Given::Withheld;
    }
    let route = Route { server: &flags.server, caller: &caller, cluster: flags.cluster.as_deref() };
    Ok(route.connect(route.place(&callers)?, &callers)?.client)
}

/// Prints the body of an answer as it is, and the target of a redirect on standard error.
async fn print(mut answer: RawAnswer) -> Result<(), Failure> {
    let about = answer.about();
    if is_redirect(about.status) {
        let target = header_text(answer.headers(), LOCATION.as_str());
        let note = format!(
            "status {}{}",
            about.status,
            target.map_or_default(|target| format!(", location: {target}"))
        );
        // Arsenal sends the id of the request with every answer. Any other redirect is that of a proxy.
        if about.request_id.is_empty() {
            return Err(Failure::failed(format!(
                "something other than Arsenal answers with {note}"
            )));
        }
        say(format_args!("{note}"));
    }
    if io::stdout().is_terminal() && !about.media_type.is_empty() && !is_text(&about.media_type) {
        return Err(Failure::failed(format!(
            "the answer is {}, and not text; add `> FILE` to save it",
            about.media_type
        )));
    }
    while let Some(chunk) = answer.chunk().await? {
        write_bytes(&chunk)?;
    }
    Ok(())
}

fn parted(text: &str, mark: char) -> Result<(&str, &str), Failure> {
    text.split_once(mark).ok_or_else(|| Failure::usage(format!("`{text}` has no `{mark}`")))
}
