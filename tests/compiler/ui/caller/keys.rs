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
async fn misspelled(#[caller(scope("read"))] _me: User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b")]
async fn assigned(#[caller(scopes = "read")] _me: User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/c")]
async fn borrowed(#[caller] _me: &User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/d")]
async fn in_header(
    #[caller]
    #[param(header)]
    _me: User,
) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/e")]
async fn shared(
    #[caller]
    #[state]
    _me: User,
) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}
