//! The operations `silence.*` and their types.

use super::*;

impl Client {
    /// Silences alerts for a while, for example during a planned restart.
    ///
    /// Silenced alerts are still listed, but no notifications are sent about them. Without `alert`,
    /// `code` and `node`, all alerts are silenced; for that, a named token needs the role `admin`
    /// or the scope `silence.all`.
    ///
    /// `POST /api/v1/health/silences`
    #[inline]
    pub fn silence_create(&self, body: &SilenceCreateBody) -> Call<Silence> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/health/silences").json_of(body),
        )
    }

    /// Ends a silence.
    ///
    /// `DELETE /api/v1/health/silences/{silence}`
    #[inline]
    pub fn silence_delete(&self, silence: impl Display) -> Call<Silence> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/health/silences/{silence}")
                .path("silence", silence),
        )
    }

    /// Lists the silences that have not ended.
    ///
    /// `GET /api/v1/health/silences`
    #[inline]
    pub fn silence_list(&self) -> Call<Vec<Silence>> {
        Call::json(self, Request::get("/api/v1/health/silences"))
    }
}

/// The body of [`Client::silence_create`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SilenceCreateBody {
    /// Only the alert with this id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alert: Option<String>,
    /// Only alerts with this finding code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<FindingCode>,
    /// Time until the silence ends (at most 30 days), in minutes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub minutes: Option<u32>,
    /// Only alerts that concern this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The reason for the silence, which others see with it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// A silence, which suppresses the notifications of matching alerts for a while.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Silence {
    /// Silences only the alert with this id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alert: Option<String>,
    /// The caller who created the silence.
    pub by: String,
    /// Silences only alerts with this finding code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<FindingCode>,
    /// The id of the silence.
    #[serde(default)]
    pub id: String,
    /// Silences only alerts that affect this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The reason for the silence, for other operators.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The time at which the silence ends, in ms since 1970.
    pub until_ms: i64,
}
