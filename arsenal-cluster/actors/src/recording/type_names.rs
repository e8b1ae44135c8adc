//! Type names without their modules.

use std::borrow::Cow;

/// Removes the modules from a type name: `a::Worker<b::c::Job>` → `Worker<Job>`.
#[doc(hidden)]
pub fn short_type(name: &'static str) -> Cow<'static, str> {
    // Each row of a list comes here, and most types are plain paths.
    if name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b':')) {
        return Cow::Borrowed(name.rsplit_once(':').map_or(name, |(_, last)| last));
    }
    let is_of_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let mut short = String::with_capacity(name.len());
    let mut parts = name.split("::").peekable();
    while let Some(part) = parts.next() {
        let kept = if parts.peek().is_some() { part.trim_end_matches(is_of_word) } else { part };
        short.push_str(kept);
    }
    Cow::Owned(short)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn type_names_lose_their_modules() {
        assert_eq!(short_type("Worker"), "Worker");
        assert_eq!(short_type("shop::till::Worker"), "Worker");
        assert_eq!(short_type("a::Worker<b::c::Job, u8, d::E>"), "Worker<Job, u8, E>");
        assert_eq!(short_type("(a::Job, u8)"), "(Job, u8)");
        assert_eq!(short_type("läden::Bäcker"), "Bäcker");
    }
}
