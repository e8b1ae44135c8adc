//! HTTP requests to the provider, and its discovery document (OpenID Connect Discovery 1.0).

use std::{pin::Pin, time::Duration};

use arsenal_client::{is_loopback, transport};
use http::header::{ACCEPT, AUTHORIZATION};
use oauth2::{AsyncHttpClient, HttpRequest, HttpResponse};
use reqwest::Url;
use serde_json::Value;

use crate::{
    answers::{as_list, json_object, normalise, text_member},
    error::{FetchError, SsoError, quoted},
};

/// Maximum duration of a request to the provider. A person or a request to the server waits meanwhile.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// Maximum size of an answer of the provider. Real answers have a few kilobytes.
const ANSWER_BYTES_MAX: usize = 1 << 20;

/// The HTTP client for one provider.
#[derive(Debug)]
pub struct Issuer {
    /// The address of the provider, without a final slash.
    address: String,
    client: reqwest::Client,
}

/// The members of the discovery document that Arsenal uses.
#[derive(Debug)]
pub(crate) struct Discovery {
    /// The address of the provider, spelled as in its tokens.
    pub(crate) issuer: String,
    /// The address of the signing keys.
    pub(crate) jwks_uri: String,
    /// The address at which a browser signs in.
    pub(crate) authorization_endpoint: Option<String>,
    /// The address at which a code is exchanged for tokens.
    pub(crate) token_endpoint: Option<String>,
    /// The address at which the device flow begins.
    pub(crate) device_authorization_endpoint: Option<String>,
    /// The address at which an access token is exchanged for the claims of its holder.
    pub(crate) userinfo_endpoint: Option<String>,
    /// The way of sending a client secret that is tried first.
    pub(crate) secret_method: SecretMethod,
}

/// A way in which a client sends its secret to the token endpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SecretMethod {
    /// `client_secret_basic`: in the header `Authorization`. It is the default of the standard.
    Basic,
    /// `client_secret_post`: in the body of the request.
    Post,
}

impl SecretMethod {
    /// Returns the method that is not this method.
    pub(crate) const fn other(self) -> Self {
        match self {
            Self::Basic => Self::Post,
            Self::Post => Self::Basic,
        }
    }
}

impl Discovery {
    /// Reads a discovery document. An optional member of a wrong type counts as absent.
    fn parse(document: &Value) -> Result<Self, SsoError> {
        let optional = |name| text_member(document, name).map(str::to_owned);
        let required = |name| {
            optional(name)
                .ok_or_else(|| SsoError(format!("the discovery document has no member `{name}`")))
        };
        let methods = document.get("token_endpoint_auth_methods_supported").map_or_default(as_list);
        let supports = |method: &str| methods.iter().any(|supported| supported == method);
        let has_only_post = supports("client_secret_post") && !supports("client_secret_basic");
        Ok(Self {
            issuer: required("issuer")?,
            jwks_uri: required("jwks_uri")?,
            authorization_endpoint: optional("authorization_endpoint"),
            token_endpoint: optional("token_endpoint"),
            device_authorization_endpoint: optional("device_authorization_endpoint"),
            userinfo_endpoint: optional("userinfo_endpoint"),
            secret_method: if has_only_post { SecretMethod::Post } else { SecretMethod::Basic },
        })
    }
}

/// Parses an address of the provider, which must use TLS unless the provider runs on this machine. Without TLS, anybody
/// on the network path could replace the signing keys.
pub fn check_address(address: &str) -> Result<Url, SsoError> {
    match Url::parse(address) {
        Ok(url) if url.scheme() == "https" => Ok(url),
        Ok(url) if url.scheme() == "http" && is_loopback(address) => Ok(url),
        _ => Err(SsoError(format!(
            "`{address:.200}` must begin with https://, or on this machine with http://"
        ))),
    }
}

impl Issuer {
    /// Creates a client that trusts the certificate authorities of the system, and those in `authorities` (PEM).
    pub fn new(address: &str, authorities: &[u8]) -> Result<Self, SsoError> {
        let client =
            transport::client(address, authorities).map_err(|error| SsoError(error.to_string()))?;
        Ok(Self { address: address.trim_end_matches('/').to_owned(), client })
    }

    /// Fetches the discovery document.
    pub(crate) async fn discover(&self) -> Result<Discovery, FetchError> {
        let address = &self.address;
        let document =
            self.get_json(&format!("{address}/.well-known/openid-configuration")).await?;
        let discovery = Discovery::parse(&document)?;
        // Tokens are compared with the issuer in the document, so a provider must not claim the name of another one.
        if discovery.issuer.trim_end_matches('/') != address {
            // Microsoft Entra answers so under `common` and `organizations`, which would admit every tenant.
            let is_for_any_tenant = discovery.issuer.contains("{tenantid}");
            let remedy = if is_for_any_tenant {
                "the address with the id of your tenant"
            } else {
                "that name"
            };
            return Err(FetchError::Lasting(SsoError(format!(
                "the provider at {address} calls itself {}; set --oidc-issuer to {remedy}",
                quoted(&discovery.issuer)
            ))));
        }
        Ok(discovery)
    }

    /// Fetches a public JSON object, whatever media type the provider gives it.
    pub(crate) async fn get_json(&self, address: &str) -> Result<Value, FetchError> {
        let body = self.get(address, None).await?;
        json_object(&body).ok_or_else(|| {
            SsoError(format!("{address:.200}: the answer is not a JSON object")).into()
        })
    }

    /// Returns the body of a successful answer to `GET`.
    pub(crate) async fn get(
        &self,
        address: &str,
        bearer_token: Option<&str>,
    ) -> Result<Vec<u8>, FetchError> {
        let failed = |reason: String| SsoError(format!("{address:.200}: {reason}"));
        let mut request = http::Request::get(address).header(ACCEPT, "application/json, */*");
        if let Some(token) = bearer_token {
            request = request.header(AUTHORIZATION, format!("Bearer {token}"));
        }
        let request = request.body(Vec::new()).map_err(|error| failed(error.to_string()))?;
        let response = self.send(request).await.map_err(FetchError::Temporary)?;
        let status = response.status();
        if status.is_success() {
            return Ok(response.into_body());
        }
        let reason = failed(format!("the answer is {status}"));
        if status.is_server_error() || status == http::StatusCode::TOO_MANY_REQUESTS {
            Err(FetchError::Temporary(reason))
        } else {
            Err(FetchError::Lasting(reason))
        }
    }

    /// Sends a request and reads the whole answer, within the limits of time and size.
    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, SsoError> {
        let (head, body) = request.into_parts();
        // Most addresses come from the discovery document, so the check of the settings has not seen them.
        let url = check_address(&head.uri.to_string())?;
        let failed = |error| SsoError(format!("{url}: {}", transport::reason(&error)));
        let request =
            self.client.request(head.method, url.clone()).headers(head.headers).body(body);
        let mut incoming = request.timeout(REQUEST_TIMEOUT).send().await.map_err(failed)?;

        let mut response = HttpResponse::default();
        *response.status_mut() = incoming.status();
        *response.headers_mut() = std::mem::take(incoming.headers_mut());
        while let Some(chunk) = incoming.chunk().await.map_err(failed)? {
            response.body_mut().extend(chunk);
            if response.body().len() > ANSWER_BYTES_MAX {
                return Err(SsoError(format!(
                    "{url}: the answer has more than {ANSWER_BYTES_MAX} bytes"
                )));
            }
        }
        Ok(response)
    }
}

/// Lets `oauth2` send its requests with the same client and limits, and gives it each answer in the standard form.
impl<'a> AsyncHttpClient<'a> for Issuer {
    type Error = SsoError;
    type Future = Pin<Box<dyn Future<Output = Result<HttpResponse, SsoError>> + Send + 'a>>;

    fn call(&'a self, request: HttpRequest) -> Self::Future {
        Box::pin(async move { normalise(&self.send(request).await?) })
    }
}
