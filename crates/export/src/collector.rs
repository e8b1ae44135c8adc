//! The setting `otlp`.

use arsenal_service::settings::{Setting, Settings};
use http::Uri;

/// The address of a collector of OpenTelemetry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Collector {
    pub(crate) url: Uri,
    /// The key as the user has written it, for errors.
    pub(crate) spelled: String,
}

impl Collector {
    /// The flags that [`Self::of`] reads.
    pub const FLAGS: &[Setting] = &[Setting::one(
        "otlp",
        "URL",
        "Address of an OpenTelemetry collector (OTLP over HTTP) for traces and measurements, \
         such as `http://127.0.0.1:4318`; needs a program with the feature `otel`",
    )];

    /// Reads the setting, and records a mistake in `settings`.
    pub fn of(settings: &mut Settings) -> Option<Self> {
        let url = settings.one("otlp", "an address such as http://127.0.0.1:4318", |text| {
            text.parse().ok().filter(|url: &Uri| url.host().is_some() && url.scheme().is_some())
        })?;
        Some(Self { url, spelled: settings.spelled("otlp") })
    }
}
