//! The callers, and the operations that are about them.

use arsenal_core::{
    answer::{Answer, Cookie, Redirect},
    caller::{Credentials, Flow, Identity, Scheme},
    prelude::*,
    request::PerRequest,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A person with an account.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Member {
    /// The name of the account.
    pub name: String,
}

impl Identity for Member {
    const SCHEMES: &'static [Scheme] = &[
        Scheme::authorization("Token").issued_by(&["account.sign_in"], "/token"),
        Scheme::cookie("session").issued_by(&["account.open_session"], ""),
        Scheme::basic(),
    ];

    async fn identify(credentials: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
        let name = match credentials.user() {
            Some(user) => Some(user).filter(|user| is_password_of(user, credentials.secret())),
            None => credentials.secret().strip_prefix("token-of-"),
        };
        assert_ne!(name, Some("panic"), "this account fails on purpose");
        let name =
            name.ok_or_else(|| OperationError::unauthenticated("the credentials are wrong"))?;
        Ok(Self { name: name.to_owned() })
    }

    fn id(&self) -> String {
        self.name.clone()
    }
}

fn is_password_of(name: &str, password: &str) -> bool {
    password.strip_prefix("password-of-") == Some(name)
}

/// A program of another company. Its key is `partner-with-SCOPE`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Partner {
    /// The one scope that the key has.
    pub scope: String,
}

impl Identity for Partner {
    const SCHEMES: &'static [Scheme] = &[
        Scheme::header("X-Api-Key"),
        Scheme::oauth2(
            &[Flow::client_credentials("https://id.example.org/token")],
            &[("print", "Order prints."), ("browse", "See the catalogue.")],
        ),
    ];

    async fn identify(key: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
        let scope = key.secret().strip_prefix("partner-with-");
        let scope = scope.ok_or_else(|| OperationError::unauthenticated("the key is unknown"))?;
        Ok(Self { scope: scope.to_owned() })
    }

    fn id(&self) -> String {
        self.scope.clone()
    }

    fn has_scope(&self, scope: &str) -> bool {
        self.scope == scope
    }
}

#[derive(Debug, thiserror::Error, OperationError)]
enum SignInError {
    /// The name or the password is wrong.
    #[error("the name or the password is wrong")]
    #[problem(status = 401)]
    WrongPassword,
}

/// A new token.
#[derive(Serialize, JsonSchema)]
struct SignedIn {
    /// The value for `Authorization: Token …`.
    token: String,
}

/// Returns a token.
#[operation(post, "/tokens", name = "account.sign_in", access = public, accepts(json, form), openapi(id = "SignIn", tag = "Accounts and sessions"))]
async fn sign_in(name: String, #[param(secret)] password: String) -> Result<SignedIn, SignInError> {
    if !is_password_of(&name, &password) {
        return Err(SignInError::WrongPassword);
    }
    Ok(SignedIn { token: format!("token-of-{name}") })
}

/// Checks a password that an old contract puts into the query.
#[operation(get, "/check", name = "account.check", access = public)]
async fn check(
    name: String,
    #[param(query, secret)] password: String,
) -> Result<bool, OperationError> {
    Ok(is_password_of(&name, &password))
}

/// The browser is signed in.
#[derive(Answer)]
struct SessionOpened {
    /// The session.
    #[answer(cookie)]
    session: Cookie,
    #[answer(body)]
    next: Redirect,
}

/// Signs a browser in.
#[operation(post, "/session", name = "account.open_session", access = public, accepts(form), audit = true)]
async fn open_session(
    name: String,
    #[param(secret)] password: String,
    /// The path to which the browser goes next.
    #[param(default = "/me")]
    next: String,
) -> Result<SessionOpened, SignInError> {
    let SignedIn { token } = sign_in(name, password).await?;
    let next = Redirect::within_site(next).unwrap_or_else(|| Redirect::to("/me"));
    Ok(SessionOpened { session: Cookie::new(token), next })
}

/// Returns the name of the member who calls.
#[operation(get, "/me", name = "account.show")]
async fn show(#[caller] member: Member) -> Result<String, OperationError> {
    Ok(member.name)
}

/// Deletes the account, from a link in an e-mail.
#[operation(get, "/me/deletion", name = "account.delete", effect = destroys)]
async fn delete(#[caller] member: Member) -> Result<String, OperationError> {
    Ok(member.name)
}

/// The way in which a visitor is addressed.
struct Salutation(String);

impl PerRequest for Salutation {
    async fn create(context: &NodeContext) -> Result<Self, OperationError> {
        match context.caller::<Member>() {
            Some(member) if member.name == "banned" => {
                Err(OperationError::forbidden("this member is banned"))
            }
            Some(member) => Ok(Self(format!("Dear {}", member.name))),
            None => Ok(Self(String::from("Dear visitor"))),
        }
    }
}

/// Greets anybody.
#[operation(get, "/greeting", name = "account.greet", access = public, unknown = ignore)]
async fn greet(
    #[caller] member: Option<Member>,
    #[per_request] Salutation(salutation): Salutation,
    #[param(cookie)] theme: Option<String>,
) -> Result<(String, bool, Option<String>), OperationError> {
    Ok((salutation, member.is_some(), theme))
}

/// Orders a print.
#[operation(post, "/prints", name = "print.order")]
async fn order_print(
    #[caller(scopes("print"))] partner: Partner,
) -> Result<String, OperationError> {
    Ok(partner.scope)
}

/// Sends a reminder of the password.
#[operation(post, "/reminders", name = "account.remind", access = public, rate = "2/h per address", idempotent)]
async fn remind(#[caller] member: Option<Member>) -> Result<bool, OperationError> {
    Ok(member.is_some())
}

/// Counts the members, for operators.
#[operation(get, "/statistics", name = "statistics.show", call)]
async fn statistics() -> Result<u32, OperationError> {
    Ok(7)
}

/// Counts the members, for everybody.
#[operation(get, "/size", name = "statistics.publish", access = public)]
async fn size(
    context: NodeContext,
    /// Calls the closed operation with the rights of the program.
    #[param(default = true)]
    as_program: bool,
) -> Result<u32, OperationError> {
    call_statistics(&if as_program { context.as_program() } else { context }).await
}
