//! The name under which a file from a server is saved. Pure.
//!
//! The server, and perhaps another user of it, has chosen that name. It must not leave its folder, and neither hide the file
//! nor make it one that a shell reads at its start, such as `.profile`.

use std::path::{Path, PathBuf};

use arsenal_core::media_types::extension_of;
use percent_encoding::percent_decode_str;

use crate::harmless::is_harmful;

/// The longest name. File systems allow 255 bytes, and a number may still be added.
const NAME_BYTES_MAX: usize = 200;

/// The name of a file for which neither the answer nor the address has one.
const FALLBACK: &str = "download";

/// The characters that Windows allows in no name.
const RESERVED: [char; 7] = [':', '*', '?', '"', '<', '>', '|'];

/// Returns the name from the header `Content-Disposition`, or else the end of the path of the request.
pub(super) fn of_answer(disposition: &str, address: &str, media_type: &str) -> String {
    if let Some(name) = offered(disposition).and_then(|name| harmless(&name)) {
        return name;
    }
    let path = address.split('?').next().unwrap_or_default().trim_end_matches('/');
    let name = harmless(&percent_decode_str(path).decode_utf8_lossy())
        .unwrap_or_else(|| FALLBACK.to_owned());
    match extension_of(media_type).filter(|_| !name.contains('.')) {
        Some(extension) => format!("{name}.{extension}"),
        None => name,
    }
}

/// Returns `report-2.tar.gz` for `report.tar.gz` and 2, and the path itself for 0.
pub(super) fn numbered(path: &Path, number: u32) -> PathBuf {
    if number == 0 {
        return path.to_owned();
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let first_dot =
        name.match_indices('.').map(|(position, _)| position).find(|position| *position > 0);
    let (stem, extensions) = name.split_at(first_dot.unwrap_or(name.len()));
    path.with_file_name(format!("{stem}-{number}{extensions}"))
}

/// Returns the name in a header `Content-Disposition` (RFC 6266). `filename*` has the exact name, and wins.
fn offered(disposition: &str) -> Option<String> {
    let parameters = parameters(disposition);
    let value_of = |wanted: &str| {
        let mut pairs = parameters.iter().filter_map(|parameter| parameter.split_once('='));
        pairs
            .find(|(name, _)| name.trim().eq_ignore_ascii_case(wanted))
            .map(|(_, value)| value.trim())
    };
    // The name follows the character set and the language, as in `UTF-8'en'a%20b`.
    let encoded = value_of("filename*").and_then(|value| value.splitn(3, '\'').nth(2));
    let exact = encoded.and_then(|encoded| percent_decode_str(encoded).decode_utf8().ok());
    exact.as_deref().or_else(|| value_of("filename")).map(str::to_owned)
}

/// Splits a header at the semicolons outside of quotes, and removes the quotes.
fn parameters(header: &str) -> Vec<String> {
    let mut parameters = Vec::new();
    let mut current = String::new();
    let mut is_quoted = false;
    let mut letters = header.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '"' => is_quoted = !is_quoted,
            '\\' if is_quoted => current.extend(letters.next()),
            ';' if !is_quoted => parameters.push(std::mem::take(&mut current)),
            letter => current.push(letter),
        }
    }
    parameters.push(current);
    parameters
}

/// Returns the last part of a path as the name of an ordinary file; `None` if nothing remains of it.
fn harmless(path: &str) -> Option<String> {
    let last = path.rsplit(['/', '\\']).next()?;
    let is_unfit = |letter: char| is_harmful(letter) || RESERVED.contains(&letter);
    let name = last.replace(is_unfit, "_");
    // The end of a long name has its extension.
    let (start, _) =
        name.char_indices().find(|(position, _)| name.len() - position <= NAME_BYTES_MAX)?;
    // Other commands would take a name with a dash at its beginning for a flag.
    let name =
        name.get(start..)?.trim_start_matches(['.', '-', '~', ' ']).trim_end_matches(['.', ' ']);
    if name.is_empty() {
        return None;
    }
    Some(if is_device_of_windows(name) { format!("_{name}") } else { name.to_owned() })
}

/// Returns true for names such as `NUL` and `com1.txt`, which Windows does not take for files.
fn is_device_of_windows(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default().to_ascii_uppercase();
    let port = stem.strip_suffix(|last: char| last.is_ascii_digit());
    ["CON", "PRN", "AUX", "NUL"].contains(&stem.as_str()) || matches!(port, Some("COM" | "LPT"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_from_a_server_is_that_of_an_ordinary_file_in_the_folder() {
        for (disposition, expected) in [
            (r#"attachment; filename="a;b \"c\".txt""#, "a;b _c_.txt"),
            ("attachment; FILENAME=plain.txt; filename*=UTF-8''%C3%A4.txt", "ä.txt"),
            ("attachment; filename*=UTF-8''..%2F..%2F.profile", "profile"),
            (r"attachment; filename=C:\Windows\x.dll", "x.dll"),
            ("attachment; filename*=UTF-8''-rf%1B%5B0m%E2%80%AE", "rf_[0m_"),
            ("attachment; filename=nul.txt", "_nul.txt"),
            ("attachment; filename=..", "a b.png"),
            ("inline", "a b.png"),
        ] {
            assert_eq!(of_answer(disposition, "/files/x/a%20b?c=d/e", "image/png"), expected);
        }
        assert_eq!(of_answer("", "/", ""), "download");
        let long = of_answer(&format!("attachment; filename={}.gz", "ä".repeat(500)), "/", "");
        assert!(long.len() <= NAME_BYTES_MAX && long.ends_with("ä.gz"), "{long}");
    }

    #[test]
    fn a_number_comes_before_all_extensions() {
        assert_eq!(numbered(Path::new("d.x/a.tar.gz"), 2), Path::new("d.x/a-2.tar.gz"));
        assert_eq!(numbered(Path::new(".hidden"), 1), Path::new(".hidden-1"));
    }
}
