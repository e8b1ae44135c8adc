//! Sessions: the tokens with which users call, and the caller that operations get.
//!
//! The database has only the hash of each token, so a copy of it signs nobody in. Tokens are random, so a fast hash is enough.

use std::time::Duration;

use arsenal::{
    Task,
    caller::{Credentials, Identity, Scheme},
    prelude::*,
};
use base64::{Engine as _, prelude::BASE64_URL_SAFE_NO_PAD};
use rusqlite::{Connection, OptionalExtension as _};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use crate::{
    database::Database,
    error::{ConduitError, Result},
};

/// The time for which a token is valid: 30 days.
const LIFETIME_SECONDS: u32 = 30 * 24 * 60 * 60;

/// The time between two removals of expired sessions.
const REMOVAL_PERIOD: Duration = Duration::from_hours(1);

/// The number of random bytes in a token.
const TOKEN_BYTES: usize = 32;

/// The primary key of a user.
pub(crate) type UserId = i64;

/// A user who has signed in. It has no `Debug`, which would put the token into a log.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Session {
    pub(crate) user_id: UserId,
    /// The contract returns the token with each answer about the own account.
    pub(crate) token: String,
}

impl Identity for Session {
    const SCHEMES: &'static [Scheme] = &[Scheme::authorization("Token")
        .named("Token")
        .issued_by(&["user.login", "user.register"], "/user/token")];

    async fn identify(
        credentials: Credentials,
        context: &NodeContext,
    ) -> Result<Self, OperationError> {
        let token = credentials.secret().to_owned();
        let session = context.state::<Database>()?.read(|sql| Self::find(sql, token)).await?;
        session.ok_or_else(|| {
            OperationError::unauthenticated("the token is unknown or has expired")
                .with_field("subject", "token")
        })
    }

    fn id(&self) -> String {
        self.user_id.to_string()
    }
}

impl Session {
    /// Signs a user in.
    pub(super) fn open(sql: &Connection, user_id: UserId) -> Result<Self> {
        let mut random = [0; TOKEN_BYTES];
        getrandom::fill(&mut random).map_err(ConduitError::internal)?;
        let token = BASE64_URL_SAFE_NO_PAD.encode(random);
        let insert = "INSERT INTO sessions (token_hash, user_id, expires_at)
                      VALUES (?1, ?2, unixepoch() + ?3)";
        sql.execute(insert, (hash(&token), user_id, LIFETIME_SECONDS))?;
        Ok(Self { user_id, token })
    }

    pub(crate) fn find(sql: &Connection, token: String) -> Result<Option<Self>> {
        let query =
            "SELECT user_id FROM sessions WHERE token_hash = ?1 AND expires_at > unixepoch()";
        let user_id = sql.prepare_cached(query)?.query_one([hash(&token)], |row| row.get(0));
        Ok(user_id.optional()?.map(|user_id| Self { user_id, token }))
    }

    /// Signs the user out everywhere else.
    pub(super) fn end_others(&self, sql: &Connection) -> Result<()> {
        let delete = "DELETE FROM sessions WHERE user_id = ?1 AND token_hash != ?2";
        sql.execute(delete, (self.user_id, hash(&self.token)))?;
        Ok(())
    }

    /// Returns the number of sessions that it has removed.
    pub(crate) fn remove_expired(sql: &Connection) -> Result<usize> {
        Ok(sql.execute("DELETE FROM sessions WHERE expires_at <= unixepoch()", [])?)
    }
}

/// Removes expired sessions, until the program stops. They sign nobody in, but they take space.
pub(crate) async fn remove_expired_sessions(task: Task) -> Result<()> {
    let database = task.state::<Database>()?;
    loop {
        database.write(Session::remove_expired).await?;
        if !task.pause(REMOVAL_PERIOD).await {
            return Ok(());
        }
    }
}

fn hash(token: &str) -> [u8; 32] {
    Sha256::digest(token).into()
}
