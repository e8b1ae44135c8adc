//! Hashes of passwords, with Argon2id.

use std::sync::Arc;

use argon2::{Argon2, PasswordHash, PasswordHasher as _, PasswordVerifier as _};

use crate::{
    error::{ConduitError, Result},
    pool::Pool,
};

/// The number of hashes that are computed at once. Each takes 19 MiB, and keeps a core busy.
const HASHERS: usize = 2;

/// The threads that hash passwords. Clones share their bound.
#[derive(Clone)]
pub(crate) struct Passwords(Arc<Pool<Argon2<'static>>>);

impl Passwords {
    pub(crate) fn new() -> Self {
        Self(Pool::new(vec![Argon2::default(); HASHERS]))
    }

    /// Returns the text to store, which has the hash, a new salt and the parameters.
    pub(super) async fn hash(&self, password: String) -> Result<String> {
        let hash = self.0.run(move |argon| argon.hash_password(password.as_bytes())).await;
        Ok(hash.map_err(ConduitError::internal)?.to_string())
    }

    /// Returns true if the password has the stored hash. Without a hash it takes as long, so that the time does not tell whether
    /// an account exists.
    pub(super) async fn verify(&self, password: String, stored: Option<&str>) -> Result<bool> {
        let Some(stored) = stored else { return self.hash(password).await.map(|_unused| false) };
        let hash = PasswordHash::new(stored).map_err(ConduitError::internal)?;
        Ok(self.0.run(move |argon| argon.verify_password(password.as_bytes(), &hash).is_ok()).await)
    }
}
