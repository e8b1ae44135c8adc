//! A file that a client has sent.
//!
//! The HTTP surface writes the files of a request to disk, and gives the decoder JSON in which each file is only its number.
//! While the decoder runs, [`Uploads`] lends it the files by these numbers. So a client that sends such a number itself
//! reaches no file, and an upload has the rules, the violations and the audit of any other argument.

use std::{
    borrow::Cow,
    cell::RefCell,
    fs,
    io::{self, Cursor, Read, Write as _},
    path::{Path, PathBuf},
    sync::Arc,
};

use base64::Engine as _;
use bytes::Bytes;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, de::Error as _};

use super::SpooledFile;
use crate::{
    decode::LengthValue,
    extensions::{CHECKS_ITSELF, UPLOAD_KEYWORD},
    lean::spawn_blocking,
    lenient_base64::BASE64,
};

/// The longest name that common file systems allow, in bytes.
const NAME_BYTES_MAX: usize = 255;

/// A file that a client has sent: a part of a form, or with `#[param(body)]` the whole body.
///
/// ```
/// use arsenal_core::{prelude::*, request::Upload};
///
/// /// Stores the picture of a pet.
/// #[operation(put, "/pets/{id}/picture", name = "pet.set_picture", body_limit = "20MiB")]
/// async fn set_picture(id: u64, #[param(body)] picture: Upload) -> anyhow::Result<u64> {
///     picture.save(format!("pictures/{id}")).await?;
///     Ok(picture.length())
/// }
/// ```
///
/// The file is on disk, and whole, before the function runs; the `timeout` of the operation begins then. It is removed when
/// the last clone is dropped, unless it was [saved](Self::save). The rule `length` counts its bytes.
///
/// In JSON, which MCP and [tests](crate::testing) send, a file is `{"name": …, "content_type": …, "content": BASE64}`.
#[derive(Clone, Debug)]
pub struct Upload {
    file_name: Option<String>,
    content_type: Option<String>,
    length: u64,
    content: Content,
}

/// The place of the bytes of an upload.
#[derive(Clone, Debug)]
enum Content {
    Memory(Bytes),
    Disk(Arc<SpooledFile>),
}

impl Upload {
    /// Creates an upload in memory, for tests that call a function directly.
    pub fn from_bytes(bytes: impl Into<Bytes>) -> Self {
        let bytes = bytes.into();
        let length = bytes.len() as u64;
        Self { file_name: None, content_type: None, length, content: Content::Memory(bytes) }
    }

    /// Creates the upload of a temporary file.
    pub(crate) fn spooled(file: SpooledFile, length: u64) -> Self {
        Self { file_name: None, content_type: None, length, content: Content::Disk(Arc::new(file)) }
    }

    /// Sets the name and the media type, as a client has sent them.
    #[must_use]
    pub fn described(self, file_name: Option<&str>, content_type: Option<&str>) -> Self {
        Self {
            file_name: file_name.and_then(harmless_name),
            content_type: content_type.map(str::to_owned),
            ..self
        }
    }

    /// Returns the name that the client has given the file, without folders and control characters, and with at most 255
    /// bytes. Joined to a folder, it stays in that folder; it may still name a file that exists.
    pub fn file_name(&self) -> Option<&str> {
        self.file_name.as_deref()
    }

    /// Returns the media type that the client claims for the file. Nothing has checked it.
    pub fn content_type(&self) -> Option<&str> {
        self.content_type.as_deref()
    }

    /// Returns the number of bytes.
    #[expect(
        clippy::same_name_method,
        reason = "only the rule `length` uses the method of the trait"
    )]
    pub const fn length(&self) -> u64 {
        self.length
    }

    /// Reads the whole file into memory.
    ///
    /// # Errors
    ///
    /// The temporary file cannot be read, for example because it was saved.
    pub async fn bytes(&self) -> io::Result<Bytes> {
        match self.content.clone() {
            Content::Memory(bytes) => Ok(bytes),
            Content::Disk(file) => Ok(spawn_blocking(move || fs::read(file.path())).await??.into()),
        }
    }

    /// Gives the content to a function that may block, such as a hash or the decoder of an image, and returns its result.
    ///
    /// # Errors
    ///
    /// The temporary file cannot be opened, or the function has failed.
    pub async fn read_with<T: Send + 'static>(
        &self,
        read: impl FnOnce(&mut dyn Read) -> io::Result<T> + Send + 'static,
    ) -> io::Result<T> {
        let content = self.content.clone();
        let reading = spawn_blocking(move || match content {
            Content::Memory(bytes) => read(&mut Cursor::new(bytes)),
            Content::Disk(file) => read(&mut fs::File::open(file.path())?),
        });
        reading.await?
    }

    /// Moves the file to a path, whose folder must exist, and replaces any file there. Readers of that path see the old file
    /// or the whole new file. Afterwards, the upload can no longer be read.
    ///
    /// Within the file system of the data directory, no byte is copied. The file is not synchronised to the disk, and only
    /// its owner may read it.
    ///
    /// # Errors
    ///
    /// The error of the file system.
    pub async fn save(&self, path: impl Into<PathBuf>) -> io::Result<()> {
        let path = path.into();
        let content = self.content.clone();
        spawn_blocking(move || content.save(&path)).await?
    }
}

impl Content {
    fn save(&self, path: &Path) -> io::Result<()> {
        if let Self::Disk(spooled) = self {
            match fs::rename(spooled.path(), path) {
                Err(error) if error.kind() == io::ErrorKind::CrossesDevices => {}
                moved => return moved,
            }
        }
        // A copy gets its name only when it is whole.
        let (mut file, copy) = SpooledFile::create_in(path.parent().unwrap_or(path))?;
        match self {
            Self::Memory(bytes) => file.write_all(bytes)?,
            Self::Disk(spooled) => drop(io::copy(&mut fs::File::open(spooled.path())?, &mut file)?),
        }
        fs::rename(copy.path(), path)
    }
}

/// Returns the last segment of a name, without what could do harm in a path or a terminal; `None` if nothing is left.
fn harmless_name(sent: &str) -> Option<String> {
    // Old browsers on Windows send whole paths. There, a colon names a drive.
    let last_segment = sent.rsplit(['/', '\\']).next().unwrap_or(sent);
    let is_harmless = |letter: &char| !(letter.is_control() || cfg!(windows) && *letter == ':');
    let mut name: String = last_segment.trim().chars().filter(is_harmless).collect();
    while name.len() > NAME_BYTES_MAX {
        name.pop();
    }
    (!name.trim_matches('.').is_empty()).then_some(name)
}

thread_local! {
    /// The files of the request whose arguments this thread is decoding.
    static LENT: RefCell<Vec<Upload>> = const { RefCell::new(Vec::new()) };
}

/// The files of one request, in the order in which they have arrived.
#[derive(Debug, Default)]
pub(crate) struct Uploads(Vec<Upload>);

impl Uploads {
    /// Adds a file, and returns the JSON that stands for it.
    pub(crate) fn add(&mut self, upload: Upload) -> String {
        self.0.push(upload);
        format!("{{\"part\":{}}}", self.0.len() - 1)
    }

    /// Runs a function that decodes arguments, during which the numbers in the JSON lead to these files.
    pub(crate) fn lend<T>(self, decode: impl FnOnce() -> T) -> T {
        /// Takes the files back, also after a panic.
        struct Loan(Vec<Upload>);

        impl Drop for Loan {
            fn drop(&mut self) {
                LENT.set(std::mem::take(&mut self.0));
            }
        }

        if self.0.is_empty() {
            return decode();
        }
        let _loan = Loan(LENT.replace(self.0));
        decode()
    }
}

/// An upload in JSON: the number of a lent file, or the file itself.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a file, as an object with `content` in base64")]
struct UploadInJson {
    part: Option<usize>,
    name: Option<String>,
    content_type: Option<String>,
    content: Option<String>,
}

impl<'de> Deserialize<'de> for Upload {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let UploadInJson { part, name, content_type, content } =
            UploadInJson::deserialize(deserializer)?;
        if let Some(lent) = part.and_then(|part| LENT.with_borrow(|lent| lent.get(part).cloned())) {
            return Ok(lent);
        }
        let content = content.ok_or_else(|| D::Error::missing_field("content"))?;
        let bytes = BASE64.decode(content).map_err(|error| {
            D::Error::custom(format!("has a `content` that is not base64: {error}"))
        })?;
        Ok(Self::from_bytes(bytes).described(name.as_deref(), content_type.as_deref()))
    }
}

impl JsonSchema for Upload {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "Upload".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "object",
            "properties": {
                "name": { "type": "string", "description": "The name of the file." },
                "content_type": { "type": "string", "description": "The media type of the file." },
                "content": {
                    "type": "string",
                    "contentEncoding": "base64",
                    "description": "The bytes of the file, in base64.",
                },
            },
            "required": ["content"],
            UPLOAD_KEYWORD: true,
            CHECKS_ITSELF: true,
        })
    }
}

impl LengthValue for Upload {
    fn length(&self) -> Option<usize> {
        Some(usize::try_from(self.length).unwrap_or(usize::MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_cannot_leave_a_folder() {
        let cases = [
            ("../../etc/passwd", Some("passwd")),
            ("C:\\Users\\ada\\Übersicht 2027.pdf", Some("Übersicht 2027.pdf")),
            ("a\r\nb\u{1b}[2J\0.txt", Some("ab[2J.txt")),
            (".profile", Some(".profile")),
            ("..", None),
            (".\n.", None),
            ("folder/", None),
        ];
        for (sent, expected) in cases {
            assert_eq!(harmless_name(sent).as_deref(), expected, "{sent:?}");
        }
        assert_eq!(harmless_name(&"ü".repeat(200)).unwrap().len(), 254);
    }

    #[test]
    fn a_number_leads_to_a_file_only_while_it_is_lent() {
        let mut uploads = Uploads::default();
        let json = uploads.add(Upload::from_bytes("abc"));
        let lent = uploads.lend(|| serde_json::from_str::<Upload>(&json));
        assert_eq!(lent.unwrap().length(), 3);
        assert!(serde_json::from_str::<Upload>(&json).is_err());
    }
}
