//! The operation `greeting.list`.

use arsenal::prelude::*;
use schemars::JsonSchema;
use serde::Serialize;

/// A greeting.
#[derive(Debug, Serialize, JsonSchema)]
struct Greeting {
    /// The name of the greeting.
    name: String,
}

/// Lists greetings.
#[operation(get, "/api/v1/greetings", name = "greeting.list")]
async fn list_greetings(
    /// Maximum number of greetings.
    #[param(default = 20, range(min = 1, max = 100))]
    limit: usize,
) -> Result<Vec<Greeting>, OperationError> {
    let names = ["first", "second"].map(str::to_owned);
    Ok(names.into_iter().take(limit).map(|name| Greeting { name }).collect())
}

#[cfg(test)]
mod tests {
    use arsenal::testing;
    use serde_json::{Value, json};

    #[tokio::test]
    async fn it_answers() {
        let input = json!({ "limit": 1 });
        let answer: Value = testing::call("greeting.list", input).await.unwrap();
        assert_eq!(answer.as_array().map(Vec::len), Some(1));
    }

    #[tokio::test]
    async fn it_refuses_invalid_input() {
        let input = json!({ "limit": 0 });
        let error = testing::call::<Value>("greeting.list", input).await.unwrap_err();
        assert_eq!(error.status(), 422);
    }
}
