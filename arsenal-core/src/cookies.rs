//! The values of cookies, in both directions.
//!
//! A cookie may contain only some ASCII characters (RFC 6265, section 4.1.1). All others are percent-encoded, as Express,
//! PHP and Rails do, so that any text arrives as it was set and none can add an attribute.

use std::{borrow::Cow, fmt::Display};

use http::{HeaderMap, header::COOKIE};
use percent_encoding::{AsciiSet, CONTROLS, percent_decode, utf8_percent_encode};

/// The characters that no cookie may contain, and the one that begins an escape.
const ESCAPED: &AsciiSet = &CONTROLS.add(b' ').add(b'"').add(b',').add(b';').add(b'\\').add(b'%');

/// Returns a text as the value of a cookie.
pub fn encode(text: &str) -> impl Display {
    utf8_percent_encode(text, ESCAPED)
}

/// Returns the decoded value of a cookie. A cookie that is not UTF-8 counts as absent.
pub fn find<'a>(headers: &'a HeaderMap, name: &str) -> Option<Cow<'a, str>> {
    percent_decode(find_encoded(headers, name)?).decode_utf8().ok()
}

/// Returns the value of the cookie with this name, whose case matters.
///
/// If several cookies have the name, the first counts: browsers put the cookie with the longest path first. Cookies of other
/// programs on the same host may be malformed, and do not disturb.
pub(crate) fn find_encoded<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a [u8]> {
    let lines = headers.get_all(COOKIE).into_iter();
    let mut pairs = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
    let value = pairs.find_map(|pair| {
        let after_name = pair.trim_ascii_start().strip_prefix(name.as_bytes())?;
        after_name.trim_ascii_start().strip_prefix(b"=")
    })?;
    let value = value.trim_ascii();
    let unquoted = value.strip_prefix(b"\"").and_then(|rest| rest.strip_suffix(b"\""));
    Some(unquoted.unwrap_or(value))
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    fn found(line: &[u8], name: &str) -> Option<String> {
        let headers = HeaderMap::from_iter([(COOKIE, HeaderValue::from_bytes(line).unwrap())]);
        find(&headers, name).map(Cow::into_owned)
    }

    #[test]
    fn a_cookie_is_found_among_others() {
        let line = b"broken; theme2=x; other=\xff; theme=\"a=b\"; theme=late";
        assert_eq!(found(line, "theme").unwrap(), "a=b");
        assert_eq!(found(line, "Theme"), None);
        assert_eq!(found(line, "other"), None);
    }

    #[test]
    fn any_text_survives() {
        let text = "a; Domain=evil.example\r\n\"ü\" 100%41";
        let encoded = encode(text).to_string();
        assert!(encoded.bytes().all(|byte| byte.is_ascii_graphic() && byte != b';'), "{encoded}");
        assert_eq!(found(format!("name={encoded}").as_bytes(), "name").unwrap(), text);
    }
}
