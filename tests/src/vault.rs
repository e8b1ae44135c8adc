//! An operation and an actor with a secret in every place that can be marked. They answer with lengths, which show that
//! the real values have arrived.

use arsenal_cluster::{child_start::ChildStart, prelude::*};
use arsenal_core::secret::Secret;
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// An account.
#[derive(Clone, Debug, Serialize, Parameters)]
pub(crate) struct Login {
    /// The name.
    user: String,
    /// The key.
    #[param(secret)]
    key: String,
}

/// Returns the length of its secrets.
#[operation(post, "/api/v1/test/unlock", name = "test.unlock", partition = any)]
pub(crate) async fn unlock(
    /// A secret text.
    #[param(secret, length(max = 40))]
    password: Option<String>,
    /// A secret number.
    #[param(secret)]
    pin: Option<u8>,
    /// A secret in a header.
    #[param(header, secret, name = "X-Key")]
    key: Option<String>,
    /// Secrets inside of a list.
    #[param(default = Vec::new())]
    logins: Vec<Login>,
) -> Result<usize, OperationError> {
    let texts = logins.into_iter().map(|login| login.key).chain(password).chain(key);
    Ok(texts.chain(pin.map(|pin| pin.to_string())).map(|text| text.len()).sum())
}

/// Keeps secrets, also where it is moved.
#[blueprint]
fn vault(
    /// A secret text.
    #[param(secret)]
    password: String,
    /// Secrets inside of a list.
    #[param(default = Vec::new())]
    logins: Vec<Login>,
) -> Result<Child, OperationError> {
    let moved = ChildStart::current().state::<Contents>()?;
    let session_token = moved.map_or_default(|moved| moved.session_token);
    Ok(Child::actor(Vault, Contents { password, session_token, logins }))
}

struct Vault;

#[derive(ArsenalState, Clone, Debug, Deserialize, JsonSchema, Serialize)]
#[serde(rename_all = "camelCase")]
struct Contents {
    #[schemars(transform = Secret)]
    password: String,
    #[schemars(transform = Secret)]
    session_token: String,
    logins: Vec<Login>,
}

#[derive(ArsenalMessage, Debug)]
#[message(json, show)]
enum VaultMessage {
    Renew {
        #[message(secret)]
        token: String,
    },
    Pin(#[message(secret)] u8),
    Add(Login),
    Remove(String),
    /// Has no schema.
    #[message(skip)]
    Renewed(#[message(secret)] String),
    Open(RpcReplyPort<Contents>),
    Lengths(RpcReplyPort<[usize; 2]>),
}

impl Actor for Vault {
    type Msg = VaultMessage;
    type State = Contents;
    type Arguments = Contents;

    async fn pre_start(
        &self,
        _: ActorRef<VaultMessage>,
        contents: Contents,
    ) -> Result<Contents, ActorProcessingErr> {
        Ok(contents)
    }

    async fn handle(
        &self,
        myself: ActorRef<VaultMessage>,
        message: VaultMessage,
        contents: &mut Contents,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            VaultMessage::Renew { token } => myself.cast(VaultMessage::Renewed(token))?,
            VaultMessage::Renewed(token) => contents.session_token = token,
            VaultMessage::Pin(0) => return Err("the vault is locked".into()),
            VaultMessage::Pin(_) => {}
            VaultMessage::Add(login) => contents.logins.push(login),
            VaultMessage::Remove(user) => contents.logins.retain(|login| login.user != user),
            VaultMessage::Open(reply) => reply.send(contents.clone())?,
            VaultMessage::Lengths(reply) => {
                reply.send([contents.password.len(), contents.session_token.len()])?;
            }
        }
        Ok(())
    }
}
