//! The operation `greeting.show`.

use arsenal::prelude::*;
use schemars::JsonSchema;
use serde::Serialize;

/// A greeting.
#[derive(Debug, Serialize, JsonSchema)]
struct Greeting {
    /// The name of the greeting.
    name: String,
}

/// Shows a greeting.
#[operation(get, "/api/v1/greetings/{name}", name = "greeting.show")]
async fn show_greeting(
    /// The name of the greeting.
    #[param(length(min = 1, max = 64))]
    name: String,
) -> Result<Greeting, OperationError> {
    Ok(Greeting { name })
}

#[cfg(test)]
mod tests {
    use arsenal::testing;
    use serde_json::{Value, json};

    #[tokio::test]
    async fn it_answers() {
        let input = json!({ "name": "Ada" });
        let answer: Value = testing::call("greeting.show", input).await.unwrap();
        assert_eq!(answer["name"], "Ada");
    }

    #[tokio::test]
    async fn it_refuses_invalid_input() {
        let input = json!({ "name": "" });
        let error = testing::call::<Value>("greeting.show", input).await.unwrap_err();
        assert_eq!(error.status(), 422);
    }
}
