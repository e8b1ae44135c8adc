//! Random text from the operating system.

use std::path::Path;

use crate::files::PrivateFileError;

/// Number of random bytes of a secret: 256 bits, which cannot be guessed.
const RANDOM_BYTES: usize = 32;

/// Returns 64 random hexadecimal digits for a new credential file. The error names the file at `path`.
pub fn hex(path: &Path) -> Result<String, PrivateFileError> {
    random_text().map_err(|error| {
        PrivateFileError::new(path, format!("cannot get random data from the system: {error}"))
    })
}

/// Returns 64 random hexadecimal digits.
pub fn random_text() -> Result<String, getrandom::Error> {
    let mut bytes = [0_u8; RANDOM_BYTES];
    getrandom::fill(&mut bytes)?;
    Ok(hexadecimal(&bytes))
}

/// Encodes each byte as two hexadecimal digits.
pub fn hexadecimal(bytes: &[u8]) -> String {
    const DIGITS: [u8; 16] = *b"0123456789abcdef";
    let digit = |nibble: u8| DIGITS.get(usize::from(nibble)).copied().unwrap_or_default();
    let pairs: Vec<[u8; 2]> =
        bytes.iter().map(|byte| [digit(byte >> 4), digit(byte & 0xf)]).collect();
    String::from_utf8(pairs.into_flattened()).expect("digits are ASCII")
}
