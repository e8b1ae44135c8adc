use arsenal_core::{caller::*, prelude::*};

#[derive(Clone, serde::Serialize, serde::Deserialize, schemars::JsonSchema)]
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
#[operation(post, "/a")]
async fn add(_me: User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}
