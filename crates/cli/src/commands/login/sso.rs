//! Single sign-on for the command line, by which operators sign in.
//!
//! `login` asks the server for its identity provider, and lets the person sign in there in one of two ways:
//!
//! * With a public client, the command runs the device flow, and sends the provider's tokens to the server.
//! * Otherwise the person signs in through the server in a browser, and pastes a login code. A client secret never
//!   leaves the server.
//!
//! The server answers with a session. It is stored in a file, which later commands use as their token.

use std::{
    fs,
    io::{self, Write as _},
    path::Path,
};

use arsenal_client::{Client, Request};
use arsenal_core::principal::Caller;
use arsenal_sso::{FetchError, Issuer, LoginVerifier, ProviderTokens, PublicClient, SsoError};
use http::Method;
use serde::Deserialize;
use serde_json::{Value, json};

use super::LoginFlags;
use crate::{
    error::Failure,
    output::say,
    settings::{Place, ServerFlags, sessions},
};

/// The path at which a server describes its sign-in, and begins and ends sessions.
const SESSION_PATH: &str = "/-/session";

/// The answer of `GET /-/session`.
#[derive(Deserialize)]
struct SignInOptions {
    /// `None` if the server has no client at an identity provider.
    single_sign_on: Option<PublicClient>,
    /// The address at which a browser signs in for a login code; `None` if the server is too old for login codes.
    login_url: Option<String>,
}

/// The answer of `POST /-/session`.
#[derive(Deserialize)]
struct NewSession {
    caller: Caller,
    /// The session, as a bearer token.
    token: String,
}

/// The result of trying the device flow.
enum DeviceFlowOutcome {
    /// The person has signed in.
    SignedIn(ProviderTokens),
    /// The provider cannot be reached from here, has no device flow, or does not allow it for this client.
    Unavailable(FetchError),
    /// The client has a secret, or the user has chosen the other way.
    NotUsed,
}

/// Signs in, and stores the session for this server.
pub(super) async fn login(flags: &LoginFlags) -> Result<(), Failure> {
    // The client has no token, because a server refuses every request with a token that has expired.
    let Place { server, authorities, .. } = flags.server.place_without_token()?;
    let client = Client::with_authorities(&server, &authorities)?;
    let file = sessions::required_file(&server)?;

    let options: SignInOptions = client.call(&Request::get(SESSION_PATH)).await?.value;
    let Some(sso_client) = options.single_sign_on else {
        return Err(Failure::failed(format!(
            "{server} has no single sign-on; use a token with --token-file or ARSENAL_TOKEN"
        )));
    };
    let device_flow = if flags.no_device_flow || sso_client.has_secret {
        DeviceFlowOutcome::NotUsed
    } else {
        run_device_flow(&sso_client, &server, &authorities).await?
    };
    let NewSession { caller, token } = match (device_flow, options.login_url) {
        (DeviceFlowOutcome::SignedIn(tokens), _) => exchange_tokens(&client, &tokens).await?,
        (DeviceFlowOutcome::NotUsed, Some(login_url)) => {
            sign_in_by_code(&client, &login_url).await?
        }
        // The server and a browser may have a way to the provider that this machine lacks.
        (DeviceFlowOutcome::Unavailable(FetchError::Temporary(reason)), Some(login_url)) => {
            say(format_args!(
                "The identity provider cannot be reached: {reason}\n\
                 If it is down, try again later. If only this machine cannot reach it, go on in a browser.\n"
            ));
            sign_in_by_code(&client, &login_url).await?
        }
        (DeviceFlowOutcome::Unavailable(reason), Some(login_url)) => {
            say(format_args!("The device flow is not available: {reason}"));
            sign_in_by_code(&client, &login_url).await?
        }
        (DeviceFlowOutcome::Unavailable(reason), None) => {
            return Err(Failure::failed(reason.to_string()));
        }
        (DeviceFlowOutcome::NotUsed, None) => {
            return Err(Failure::failed(format!(
                "{server} has an older version, which offers only the device flow"
            )));
        }
    };
    sessions::store(&file, &token)
        .map_err(|error| Failure::failed(format!("cannot write {}: {error}", file.display())))?;

    let role = caller.limited_to.map_or("", |grant| grant.role.as_str());
    let until = caller.signed_in_until.unwrap_or_default();
    say(format_args!("Signed in as {} with the role {role}, until {until}.", caller.name));
    let is_overridden = flags.server.place().ok().and_then(|place| place.token) != Some(token);
    if let Some(note) = flags.server.empty_token_note() {
        say(format_args!("Commands do not use the session: {note}."));
    } else if is_overridden {
        say(format_args!(
            "Commands still prefer the token of --token-file, of the context or of ARSENAL_TOKEN."
        ));
    }
    Ok(())
}

/// Tells the user where to sign in at the provider, and waits until that is done.
async fn run_device_flow(
    sso_client: &PublicClient,
    server: &str,
    authorities: &[u8],
) -> Result<DeviceFlowOutcome, Failure> {
    let failed = |error: SsoError| Failure::failed(error.to_string());
    let issuer = Issuer::new(&sso_client.issuer, authorities).map_err(failed)?;
    let flow = match sso_client.begin_device_flow(&issuer).await {
        Ok(flow) => flow,
        Err(reason) => return Ok(DeviceFlowOutcome::Unavailable(reason)),
    };
    say(format_args!(
        "To sign in to {server}, open\n\n  {}\n\nand confirm the code {}. Waiting…",
        flow.address(),
        flow.user_code()
    ));
    Ok(DeviceFlowOutcome::SignedIn(flow.wait_for_tokens().await.map_err(failed)?))
}

/// Exchanges the tokens of the device flow for a session.
async fn exchange_tokens(client: &Client, tokens: &ProviderTokens) -> Result<NewSession, Failure> {
    match begin_session(client, json!(tokens)).await {
        // Older servers do not ask the userinfo endpoint, and refuse a request that also has the access token.
        Err(error) if error.problem().is_some_and(|problem| problem.code == "malformed") => {
            Ok(begin_session(client, json!({ "id_token": tokens.id_token })).await?)
        }
        outcome => Ok(outcome?),
    }
}

/// Sends the user to the server's sign-in in a browser, and exchanges the login code from there for a session.
async fn sign_in_by_code(client: &Client, login_url: &str) -> Result<NewSession, Failure> {
    let verifier = LoginVerifier::random();
    say(format_args!(
        "To sign in to {}, open\n\n  {login_url}?login={}\n",
        client.server(),
        verifier.challenge()
    ));
    drop(write!(io::stderr().lock(), "and paste the code that the page shows: "));
    let login_code = read_line()
        .await
        .map_err(|error| Failure::failed(format!("cannot read the code: {error}")))?;
    let login_code = login_code.trim();
    if login_code.is_empty() {
        return Err(Failure::usage("no code was entered; run `login` again"));
    }
    Ok(begin_session(client, json!({ "login_code": login_code, "verifier": verifier })).await?)
}

/// Reads a line of the standard input. It does so on another thread, so that Ctrl-C ends the program meanwhile.
async fn read_line() -> io::Result<String> {
    let reading = tokio::task::spawn_blocking(|| io::stdin().lines().next().transpose());
    Ok(reading.await??.unwrap_or_default())
}

/// Sends credentials to the server, and returns the session that it begins.
async fn begin_session(
    client: &Client,
    credentials: Value,
) -> Result<NewSession, arsenal_client::Error> {
    let request = Request::new(Method::POST, SESSION_PATH).json(credentials);
    Ok(client.call(&request).await?.value)
}

/// Removes the stored session, and ends the session on the server. Returns false if there is no session.
pub(super) async fn logout(flags: &ServerFlags) -> Result<bool, Failure> {
    let Place { server, authorities, .. } = flags.place_without_token()?;
    let file = sessions::required_file(&server)?;
    // The file is removed first, so that the user is signed out on this machine even if the server is down.
    let token = match take_session(&file) {
        Ok(token) => token,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(false),
        Err(error) => return Err(Failure::failed(format!("{}: {error}", file.display()))),
    };
    let client = Client::with_authorities(&server, &authorities)?.with_token(&token)?;
    if let Err(error) = client.bytes(&Request::new(Method::DELETE, SESSION_PATH)).await {
        let has_already_ended = error.problem().is_some_and(|problem| problem.status == 401);
        if !has_already_ended {
            say(format_args!(
                "The session is removed from this machine, but the server has not ended it."
            ));
            return Err(error.into());
        }
    }
    Ok(true)
}

/// Reads a stored session, and removes its file.
fn take_session(file: &Path) -> io::Result<String> {
    let token = fs::read_to_string(file)?;
    fs::remove_file(file)?;
    Ok(token)
}
