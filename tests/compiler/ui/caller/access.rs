use arsenal_core::{caller::*, prelude::*};

#[derive(Clone, serde::Serialize, serde::Deserialize)]
struct User;

impl Identity for User {
    const SCHEMES: &'static [Scheme] = &[Scheme::authorization("Token")];

    async fn identify(_: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
        Ok(Self)
    }

    fn id(&self) -> String {
        String::new()
    }
}

/// Answers.
#[operation(get, "/a")]
async fn optional(#[caller] _me: Option<User>) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b", access = public)]
async fn required(#[caller] _me: User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/c", access = admin)]
async fn with_role(#[caller] _me: User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/d")]
async fn twice(#[caller] _me: User, #[caller] _other: User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/e", access = public, long)]
async fn unowned() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}
