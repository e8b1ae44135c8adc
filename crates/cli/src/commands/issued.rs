//! Keeps the credential that an operation hands out, such as the token from a sign-in, for the following commands.

use http::{HeaderMap, header::SET_COOKIE};
use serde_json::Value;

use super::call::Call;
use crate::{
    catalogue::{Carrier, Scheme},
    error::Failure,
    output::{Tree, say},
    settings::{Credential, KeptCredentials},
};

/// A cookie that an answer sets.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct SetCookie<'a> {
    pub(super) name: &'a str,
    /// The value, still encoded.
    pub(super) value: &'a str,
    /// True if the server tells the client to forget the cookie.
    is_removal: bool,
}

/// The change that an answer makes to the credential of one scheme.
enum News {
    Issued(Credential),
    Ended,
}

/// Updates the kept credentials from an answer, and tells the user.
///
/// The operation has run, and its answer must still be printed. So a failure is only reported.
pub(super) fn keep(call: &Call<'_>, body: Option<&Tree>, headers: &HeaderMap) {
    let Some(server) = &call.server else { return };
    if call.flags.request.dry_run || call.flags.answer.no_keep {
        return;
    }
    let callers = &call.details.callers;
    let kept_in_use = call.credential.as_ref().filter(|credential| {
        KeptCredentials::read(server).is_ok_and(|kept| kept.contains(credential))
    });
    // As in a browser, any answer can renew or end the session in whose name it was asked for.
    let sessions = callers.schemes.iter().filter(|scheme| {
        scheme.is_cookie()
            && !callers.issues.contains(scheme)
            && kept_in_use.is_some_and(|credential| credential.is_of(scheme))
    });
    // The last credential replaces the others for its kind of caller, and the program prefers its first scheme.
    for scheme in sessions.chain(callers.issues.iter().rev()) {
        let Some(news) = news_of(scheme, body, headers).transpose() else { continue };
        if let Err(failure) = news.and_then(|news| apply(call, server, scheme, news)) {
            say(format_args!("The credential is not kept: {failure}"));
        }
    }
}

fn news_of(
    scheme: &Scheme,
    body: Option<&Tree>,
    headers: &HeaderMap,
) -> Result<Option<News>, Failure> {
    if let Carrier::Cookie(name) = &scheme.carrier
        && let Some(cookie) = cookies(headers).filter(|cookie| cookie.name == name).last()
    {
        let credential = || Credential::of_cookie(scheme, &format!("{name}={}", cookie.value));
        return Ok(Some(if cookie.is_removal { News::Ended } else { News::Issued(credential()) }));
    }
    if scheme.is_cookie() {
        return Ok(None);
    }
    let body = serde_json::to_value(body).unwrap_or_default();
    let secret =
        body.pointer(&scheme.issued_at).and_then(Value::as_str).filter(|secret| !secret.is_empty());
    secret.map(|secret| Credential::new(scheme, secret).map(News::Issued)).transpose()
}

fn apply(call: &Call<'_>, server: &str, scheme: &Scheme, news: News) -> Result<(), Failure> {
    // A damaged file must not keep the user from signing in.
    let mut kept = KeptCredentials::read(server).unwrap_or_default();
    match news {
        News::Issued(credential) => {
            kept.add(credential, call.paste.catalogue);
            kept.write(server)?;
            if call.details.callers.issues.contains(scheme) {
                say_signed_in(server, &call.paste.own_command(&["logout"]));
            }
        }
        News::Ended => {
            kept.remove(scheme);
            kept.write(server)?;
            say(format_args!("Signed out of {server}."));
        }
    }
    Ok(())
}

/// Tells the user that a credential is kept, and which command forgets it.
pub(super) fn say_signed_in(server: &str, logout: &str) {
    say(format_args!("Signed in to {server}. Commands use this credential until `{logout}`."));
}

/// Returns the cookies that an answer sets.
pub(super) fn cookies(headers: &HeaderMap) -> impl Iterator<Item = SetCookie<'_>> {
    let lines = headers.get_all(SET_COOKIE).into_iter().filter_map(|line| line.to_str().ok());
    lines.filter_map(|line| {
        let mut parts = line.split(';').map(str::trim);
        let (name, value) = parts.next()?.split_once('=')?;
        let is_removal =
            value.is_empty() || parts.any(|attribute| attribute.eq_ignore_ascii_case("max-age=0"));
        Some(SetCookie { name, value, is_removal })
    })
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    #[test]
    fn a_cookie_without_a_value_or_an_age_is_removed() {
        let lines = ["a=x=%20; Path=/; Max-Age=60", "b=; Path=/", "c=x; max-age=0", "broken"];
        let mut headers = HeaderMap::new();
        for line in lines {
            headers.append(SET_COOKIE, HeaderValue::from_static(line));
        }
        let read: Vec<_> = cookies(&headers)
            .map(|cookie| (cookie.name, cookie.value, cookie.is_removal))
            .collect();
        assert_eq!(read, [("a", "x=%20", false), ("b", "", true), ("c", "x", true)]);
    }
}
