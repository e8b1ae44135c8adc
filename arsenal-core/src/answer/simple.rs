//! Answers that need no type of the program's own: no body, text, a page and a redirect.

use http::{
    HeaderMap, HeaderValue,
    header::{CONTENT_SECURITY_POLICY, LOCATION, REFERRER_POLICY},
};
use schemars::SchemaGenerator;

use super::{
    AnswerCase, AnswerHeader, AnswerShape, HttpReply, IntoReply, Payload, Reply,
    http_reply::address_value, raw_reply,
};
use crate::error::OperationError;

/// An answer without a body, with the status of the operation. `()` is the JSON `null` instead, unless the status is 204.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Empty;

/// An answer of the media type `text/plain`. For other media types, derive `Answer` with `content_type`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text(pub String);

/// A page. The text is sent as it is, so the program must escape what users have written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Html(pub String);

/// An answer that sends the client to another address.
///
/// The default status, 303, makes the client get that address, as after a form. `Redirect<307>` and `Redirect<308>` make it
/// repeat its request there, this time or from now on. 301 and 302 exist for contracts that demand them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Redirect<const STATUS: u16 = 303>(HeaderValue);

impl IntoReply for Empty {
    const SHAPE: &'static AnswerShape = &AnswerShape::Empty;

    fn into_reply(self) -> Result<Reply, OperationError> {
        Ok(HttpReply::new(HeaderMap::new(), Payload::Empty).into())
    }
}

impl IntoReply for Text {
    const SHAPE: &'static AnswerShape = &AnswerShape::Content("text/plain");

    fn into_reply(self) -> Result<Reply, OperationError> {
        raw_reply(self.0, "text/plain")
    }
}

impl IntoReply for Html {
    const SHAPE: &'static AnswerShape = &AnswerShape::Content("text/html");

    fn into_reply(self) -> Result<Reply, OperationError> {
        let mut reply = HttpReply::of(raw_reply(self.0, "text/html")?)?;
        trust_as_page(&mut reply.headers);
        Ok(reply.into())
    }
}

/// Gives a page of the program policies of its own. Otherwise it would get those of Arsenal's pages, which forbid inline
/// scripts and other hosts, and with which a browser hides the origin of the page's own forms.
pub(super) fn trust_as_page(headers: &mut HeaderMap) {
    headers.insert(CONTENT_SECURITY_POLICY, HeaderValue::from_static("frame-ancestors 'self'"));
    headers.insert(REFERRER_POLICY, HeaderValue::from_static("strict-origin-when-cross-origin"));
}

impl<const STATUS: u16> Redirect<STATUS> {
    /// Sends the client to any address. Characters that no address may contain are percent-encoded.
    ///
    /// For an address that a request has named, use [`Redirect::within_site`].
    pub fn to(address: impl AsRef<str>) -> Self {
        Self(address_value(address.as_ref()))
    }

    /// Sends the client to a path of this server; `None` if the address could lead to another site.
    ///
    /// ```
    /// use arsenal_core::answer::Redirect;
    ///
    /// let after_sign_in = |next: &str| -> Redirect {
    ///     Redirect::within_site(next).unwrap_or_else(|| Redirect::to("/"))
    /// };
    /// assert_eq!(after_sign_in("/orders?page=2"), Redirect::to("/orders?page=2"));
    /// assert_eq!(after_sign_in("//evil.example"), Redirect::to("/"));
    /// ```
    pub fn within_site(path: impl AsRef<str>) -> Option<Self> {
        // Browsers drop tabs and line breaks, and read a backslash as a slash. Encoded, these are ordinary characters.
        let redirect = Self::to(path);
        let address = redirect.0.as_bytes();
        (address.starts_with(b"/") && !address.starts_with(b"//")).then_some(redirect)
    }
}

impl<const STATUS: u16> IntoReply for Redirect<STATUS> {
    const SHAPE: &'static AnswerShape = {
        assert!(
            matches!(STATUS, 301 | 302 | 303 | 307 | 308),
            "the status of a redirect is 301, 302, 303, 307 or 308"
        );
        &AnswerShape::Cases(&[AnswerCase {
            status: Some(STATUS),
            description: "The answer is at another address.",
            headers: &[AnswerHeader {
                name: "Location",
                description: "The address to which the client is redirected.",
                schema: Some(SchemaGenerator::subschema_for::<String>),
                is_required: true,
            }],
            body: &AnswerShape::Empty,
        }])
    };

    fn into_reply(self) -> Result<Reply, OperationError> {
        let mut reply = HttpReply::new(HeaderMap::from_iter([(LOCATION, self.0)]), Payload::Empty);
        reply.set_status(STATUS);
        Ok(reply.into())
    }
}
