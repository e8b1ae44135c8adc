//! Writes an answer that is a file, such as an exported profile. The answer has the content of the file
//! either in `text` or in `base64`.

use base64::{Engine as _, engine::general_purpose::STANDARD};

use super::{Screen, Tree, harmless, write_bytes};
use crate::error::Failure;

/// Writes the content of a file to standard output.
///
/// # Errors
///
/// The content is no text, and the output is a terminal.
pub(crate) fn write_file(file: &Tree, screen: &Screen) -> Result<(), Failure> {
    let field = |name: &str| file.get(name).and_then(Tree::text);
    if let Some(text) = field("text") {
        return write_bytes(harmless(text.to_owned(), screen).as_bytes());
    }
    if screen.width.is_some() {
        let name = file.get("name").map_or_default(super::cell);
        return Err(Failure::usage(format!("this file is not text; add `> {name}` to save it")));
    }
    let decoded = field("base64").and_then(|encoded| STANDARD.decode(encoded).ok());
    let bytes = decoded.ok_or_else(|| Failure::failed("the answer has no file"))?;
    write_bytes(&bytes)
}
