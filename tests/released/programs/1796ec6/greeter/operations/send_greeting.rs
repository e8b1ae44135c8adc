//! The operation `greeting.send`.

use arsenal::prelude::*;
use schemars::JsonSchema;
use serde::Serialize;

/// A greeting.
#[derive(Debug, Serialize, JsonSchema)]
struct Greeting {
    /// The name of the greeting.
    name: String,
}

/// Sends a greeting.
#[operation(post, "/api/v1/people/{person}/greetings/{name}", name = "greeting.send")]
async fn send_greeting(
    /// The person.
    #[param(length(min = 1, max = 64))]
    person: String,
    /// The name of the greeting.
    #[param(length(min = 1, max = 64))]
    name: String,
) -> Result<Greeting, OperationError> {
    Ok(Greeting { name: [person, name].join("/") })
}

#[cfg(test)]
mod tests {
    use arsenal::testing;
    use serde_json::{Value, json};

    #[tokio::test]
    async fn it_answers() {
        let input = json!({ "person": "Ada", "name": "Ada" });
        let answer: Value = testing::call("greeting.send", input).await.unwrap();
        assert_eq!(answer["name"], "Ada/Ada");
    }

    #[tokio::test]
    async fn it_refuses_invalid_input() {
        let input = json!({ "person": "", "name": "" });
        let error = testing::call::<Value>("greeting.send", input).await.unwrap_err();
        assert_eq!(error.status(), 422);
    }
}
