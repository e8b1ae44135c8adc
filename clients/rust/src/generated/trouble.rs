//! The operations `trouble.*` and their types.

use super::*;

impl Client {
    /// Injects sample problems, for trying out the dashboard.
    ///
    /// The problems are a growing mailbox, a hanging handler, and an actor that fails repeatedly.
    /// If the nodes allow faults, the link between two of them is cut, too. For an `admin`, a
    /// remedy proposes to restart the hanging actor. `trouble.delete` ends all these problems.
    ///
    /// `POST /api/v1/trouble`
    #[inline]
    pub fn trouble_create(&self) -> Call<Trouble> {
        Call::json(self, Request::new(Method::POST, "/api/v1/trouble"))
    }

    /// Ends the sample problems that `trouble.create` injected.
    ///
    /// `DELETE /api/v1/trouble`
    #[inline]
    pub fn trouble_delete(&self) -> Call<EndedTrouble> {
        Call::json(self, Request::new(Method::DELETE, "/api/v1/trouble"))
    }
}

/// The problems that were ended.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct EndedTrouble {
    /// The sandboxes that were deleted.
    pub sandboxes: Vec<String>,
}

/// The problems that were injected.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Trouble {
    /// The two nodes whose link was cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cut_between: Option<Vec<String>>,
    /// The reason why no link was cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_cut: Option<String>,
    /// The sandbox with a growing mailbox, a hanging handler, and an actor that fails repeatedly.
    pub sandbox: String,
}
