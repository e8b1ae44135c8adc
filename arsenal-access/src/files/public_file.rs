//! Reads files with certificates, which may be readable by everybody.

use std::{borrow::Cow, path::Path};

use arsenal_core::plain_text::plain_text;

/// Maximum size of a file with certificates.
const CERTIFICATES_BYTES_MAX: u64 = 256 << 10;

/// Returns the text of a file in any common encoding. The error begins with the path.
pub fn read_public(path: &Path) -> Result<String, String> {
    let failed = |reason: &dyn std::fmt::Display| format!("{}: {reason}", path.display());
    let metadata = std::fs::metadata(path).map_err(|error| failed(&error))?;
    if metadata.len() > CERTIFICATES_BYTES_MAX {
        return Err(failed(&"the file is too large for certificates"));
    }
    let bytes = std::fs::read(path).map_err(|error| failed(&error))?;
    plain_text(&bytes).map(Cow::into_owned).map_err(|error| failed(&error))
}
