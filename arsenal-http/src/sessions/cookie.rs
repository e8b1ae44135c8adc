//! The session cookie: the end of the session, with a signature that requires the token.

use std::time::{Duration, SystemTime};

use hmac_sha256::HMAC;
use http::{HeaderMap, header::COOKIE};
use subtle::ConstantTimeEq as _;

use crate::secrets::{Token, random::hexadecimal};

/// Number of key bytes in the name of the cookie.
const NAME_BYTES: usize = 4;

/// Creates and checks the values of cookies.
pub(super) struct Seal {
    name: String,
    key: [u8; 32],
}

impl Seal {
    pub(super) fn new(token: &Token) -> Self {
        let of_name = token.key("cookie name");
        let name =
            format!("arsenal-{}", hexadecimal(of_name.get(..NAME_BYTES).unwrap_or_default()));
        Self { name, key: token.key("session") }
    }

    /// Returns the name of the cookie. Each cluster needs its own name, because browsers share
    /// cookies between the ports of a host.
    pub(super) fn name(&self) -> &str {
        &self.name
    }

    /// Returns the value for a session that ends at this time.
    pub(super) fn close(&self, until: SystemTime) -> String {
        let seconds = until.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default().as_secs();
        let text = seconds.to_string();
        let mark = HMAC::mac(&text, self.key);
        format!("{text}.{}", hexadecimal(&mark))
    }

    /// Returns the end of a session, or `None` if the signature is invalid.
    pub(super) fn open(&self, value: &str) -> Option<SystemTime> {
        let (text, shown) = value.split_once('.')?;
        bool::from(HMAC::mac(text, self.key).ct_eq(&bytes(shown)?)).then_some(())?;
        SystemTime::UNIX_EPOCH.checked_add(Duration::from_secs(text.parse().ok()?))
    }
}

impl std::fmt::Debug for Seal {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "Seal({})", self.name)
    }
}

/// Returns the value of a cookie.
pub(super) fn find<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let cookies = headers.get_all(COOKIE).iter().filter_map(|value| value.to_str().ok());
    cookies.flat_map(|value| value.split("; ")).find_map(|cookie| {
        let (found, value) = cookie.split_once('=')?;
        (found == name).then_some(value)
    })
}

fn bytes(hex: &str) -> Option<Vec<u8>> {
    let digits = hex.as_bytes().chunks(2);
    digits.map(|pair| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok()).collect()
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    const UNTIL: SystemTime = SystemTime::UNIX_EPOCH;

    fn seal(token: &str) -> Seal {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("token");
        std::fs::write(&path, token.repeat(8)).unwrap();
        Seal::new(&Token::read(&path).unwrap())
    }

    #[test]
    fn who_has_the_token_makes_and_knows_the_cookie() {
        let (seal, same, other) = (seal("ars_1"), seal("ars_1"), seal("ars_2"));
        let until = UNTIL + Duration::from_secs(1_700_000_000);
        let value = seal.close(until);
        assert_eq!((same.name(), same.open(&value)), (seal.name(), Some(until)));
        assert_ne!(other.name(), seal.name());
        assert_eq!(other.open(&value), None);
    }

    #[test]
    fn nobody_makes_it_last_longer() {
        let seal = seal("ars_1");
        let value = seal.close(UNTIL + Duration::from_secs(17));
        let longer = format!("9{value}");
        for value in [longer.as_str(), "", ".", "17", "17.", "17.00", "17.é", "17.zz", &value[..20]]
        {
            assert_eq!(seal.open(value), None, "{value}");
        }
    }

    #[test]
    fn a_cookie_is_found_among_others() {
        let mut headers = HeaderMap::new();
        headers.append(COOKIE, HeaderValue::from_static("a=1; arsenal-0=x=y; b"));
        headers.append(COOKIE, HeaderValue::from_static("c=2"));
        assert_eq!(find(&headers, "arsenal-0"), Some("x=y"));
        assert_eq!(find(&headers, "c"), Some("2"));
        assert_eq!(find(&headers, "b"), None);
    }
}
