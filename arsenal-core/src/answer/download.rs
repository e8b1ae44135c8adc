//! An answer that is a file or a stream of bytes.

use std::{
    error::Error,
    fmt, io,
    ops::Range,
    path::{Path, PathBuf},
    time::SystemTime,
};

use bytes::Bytes;
use futures_util::{Stream, StreamExt as _, stream};
use http::{
    HeaderMap, HeaderValue,
    header::{
        ACCEPT_RANGES, CONTENT_DISPOSITION, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG,
        LAST_MODIFIED,
    },
};
use percent_encoding::{AsciiSet, CONTROLS, NON_ALPHANUMERIC, utf8_percent_encode};

use super::{
    AnswerShape, HttpReply, IntoReply, Payload, RawContent, Reply,
    file::OpenFile,
    http_reply::{ByteStream, text_value},
    simple::trust_as_page,
};
use crate::{
    error::OperationError,
    media_types::{BYTES_MEDIA_TYPE, is_passive, media_type_of},
};

/// The characters that cannot stand between the quotes of an entity tag.
const NOT_IN_TAGS: &AsciiSet = &CONTROLS.add(b' ').add(b'"').add(b',');

/// The characters that are encoded in `filename*` (RFC 8187).
const NOT_IN_FILE_NAMES: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'-').remove(b'_');

/// The last second of the year 9999, after which HTTP has no dates.
const HTTP_DATE_SECONDS_MAX: u64 = 253_402_300_799;

/// A file or a stream of bytes, which is sent while it is read.
///
/// ```
/// use arsenal_core::{answer::Download, prelude::*};
///
/// /// Returns a published report.
/// #[operation(get, "/reports/{*path}", name = "report.download")]
/// async fn download(path: String) -> Result<Download, OperationError> {
///     Download::from_folder("reports", &path).await
/// }
/// ```
///
/// A GET request may ask for a range of it, and is told if its copy is still current (RFC 9110, sections 13 and 14).
/// Commands save it, and MCP returns a resource. The `timeout` of the operation ends when the function has returned.
///
/// A browser shows the file, but runs none of its scripts, because users may have uploaded it. See [`Download::trusted`].
#[must_use]
pub struct Download {
    payload: Payload,
    headers: HeaderMap,
    is_trusted: bool,
}

impl Download {
    /// Opens a file. Its extension gives the media type; its time and length give the entity tag.
    ///
    /// For a path that a request has named, use [`Download::from_folder`].
    ///
    /// # Errors
    ///
    /// `not_found` if there is no such file, and `internal` if it cannot be read.
    pub async fn open(path: impl Into<PathBuf>) -> Result<Self, OperationError> {
        let path = path.into();
        let media_type = media_type_of(&path.to_string_lossy());
        Ok(Self::of_file(OpenFile::at(path).await?, media_type))
    }

    /// Opens a file below a folder, as [`Download::open`] does. `path` may be any text: it cannot leave the folder, neither
    /// with `..` nor through a symbolic link, and it cannot name a file or folder whose name begins with a dot.
    ///
    /// # Errors
    ///
    /// `not_found` if the folder has no such file, and `internal` if it cannot be read.
    pub async fn from_folder(folder: impl AsRef<Path>, path: &str) -> Result<Self, OperationError> {
        let file = OpenFile::below(folder.as_ref().to_owned(), path).await?;
        Ok(Self::of_file(file, media_type_of(path)))
    }

    /// Sends bytes that are in memory.
    pub fn from_bytes(bytes: impl Into<Bytes>) -> Self {
        let bytes = bytes.into();
        Self::from_ranges(bytes.len() as u64, move |range| {
            let position = |offset| usize::try_from(offset).unwrap_or(usize::MAX).min(bytes.len());
            let part = bytes.slice(position(range.start)..position(range.end));
            stream::iter([io::Result::Ok(part)])
        })
    }

    /// Sends a stream of unknown length, such as an export that is being computed. Clients cannot ask for a range of it.
    ///
    /// An error in the stream is logged and breaks the connection, so that the client does not take a part for the whole.
    pub fn from_stream<Chunk, E>(
        chunks: impl Stream<Item = Result<Chunk, E>> + Send + 'static,
    ) -> Self
    where
        Chunk: Into<Bytes>,
        E: Into<Box<dyn Error + Send + Sync>>,
    {
        Self::of(Payload::Stream(byte_stream(chunks)))
    }

    /// Sends bytes that can be read from any position, such as an object of a storage service. `read` is called at most once,
    /// and must return exactly the bytes of its range.
    pub fn from_ranges<Chunks, Chunk, E>(
        length: u64,
        read: impl FnOnce(Range<u64>) -> Chunks + Send + 'static,
    ) -> Self
    where
        Chunks: Stream<Item = Result<Chunk, E>> + Send + 'static,
        Chunk: Into<Bytes>,
        E: Into<Box<dyn Error + Send + Sync>>,
    {
        let open = Box::new(|range| byte_stream(read(range)));
        let mut download = Self::of(Payload::Seekable { range: 0..length, open });
        download.headers.insert(ACCEPT_RANGES, HeaderValue::from_static("bytes"));
        download
    }

    fn of(payload: Payload) -> Self {
        let headers =
            HeaderMap::from_iter([(CONTENT_TYPE, HeaderValue::from_static(BYTES_MEDIA_TYPE))]);
        Self { payload, headers, is_trusted: false }
    }

    fn of_file(file: OpenFile, media_type: &str) -> Self {
        let length = file.length;
        let modified = file.modified;
        let download = Self::from_ranges(length, |range| file.read(range)).content_type(media_type);
        let Some(modified) = modified else { return download };
        let since_1970 = modified.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
        download.modified(modified).etag(format!("{:x}-{length:x}", since_1970.as_nanos()))
    }

    /// Sets the media type. The default is `application/octet-stream`.
    pub fn content_type(mut self, media_type: impl AsRef<str>) -> Self {
        self.headers.insert(CONTENT_TYPE, text_value(media_type.as_ref()));
        self
    }

    /// Tells browsers and commands to save the file under this name, which may be any text.
    pub fn attachment(mut self, name: impl AsRef<str>) -> Self {
        let name = name.as_ref();
        // Old clients read only `filename`, which is ASCII, and in which some of them decode escapes (RFC 6266).
        let is_plain = |letter: char| matches!(letter, ' '..='~') && !"\"\\/%".contains(letter);
        let plain: String =
            name.chars().map(|letter| if is_plain(letter) { letter } else { '_' }).collect();
        let value = if plain == name {
            format!("attachment; filename=\"{plain}\"")
        } else {
            let exact = utf8_percent_encode(name, NOT_IN_FILE_NAMES);
            format!("attachment; filename=\"{plain}\"; filename*=UTF-8''{exact}")
        };
        self.headers.insert(CONTENT_DISPOSITION, text_value(&value));
        self
    }

    /// Sets the entity tag, without quotes: a text that changes whenever a byte changes, such as a hash.
    pub fn etag(mut self, tag: impl AsRef<str>) -> Self {
        let quoted = format!("\"{}\"", utf8_percent_encode(tag.as_ref(), NOT_IN_TAGS));
        self.headers.insert(ETAG, text_value(&quoted));
        self
    }

    /// Sets the time of the last change. A time before 1970 or after 9999 is left out.
    pub fn modified(mut self, time: SystemTime) -> Self {
        let since_1970 = time.duration_since(SystemTime::UNIX_EPOCH);
        if since_1970.is_ok_and(|since_1970| since_1970.as_secs() <= HTTP_DATE_SECONDS_MAX) {
            self.headers.insert(LAST_MODIFIED, text_value(&httpdate::fmt_http_date(time)));
        }
        self
    }

    /// Lets a browser run the scripts of the file. Only for the program's own pages: such a script acts with the cookies of
    /// whoever opens it, an operator's session included.
    pub fn trusted(self) -> Self {
        Self { is_trusted: true, ..self }
    }
}

fn byte_stream<Chunk, E>(
    chunks: impl Stream<Item = Result<Chunk, E>> + Send + 'static,
) -> ByteStream
where
    Chunk: Into<Bytes>,
    E: Into<Box<dyn Error + Send + Sync>>,
{
    chunks.map(|chunk| chunk.map(Into::into).map_err(io::Error::other)).boxed()
}

impl IntoReply for Download {
    const SHAPE: &'static AnswerShape = &AnswerShape::Download(None);

    fn into_reply(self) -> Result<Reply, OperationError> {
        let media_type = self.headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        let is_passive = media_type.is_some_and(is_passive);
        Ok(self.into_http_reply(is_passive).into())
    }
}

impl RawContent for Download {
    const IS_DOWNLOAD: bool = true;

    fn into_content(self, media_type: &str) -> Result<Reply, OperationError> {
        Ok(self.into_http_reply(is_passive(media_type)).into())
    }
}

impl Download {
    /// `is_passive` says that files of the media type cannot contain scripts. They get no sandbox, because browsers do not
    /// show a PDF or a video in a sandbox.
    fn into_http_reply(mut self, is_passive: bool) -> HttpReply {
        if self.is_trusted {
            trust_as_page(&mut self.headers);
        } else {
            // Without a policy, the file would get that of Arsenal's pages, which no page may show in a frame.
            let policy = if is_passive { "frame-ancestors 'self'" } else { "sandbox" };
            self.headers.insert(CONTENT_SECURITY_POLICY, HeaderValue::from_static(policy));
        }
        HttpReply::new(self.headers, self.payload)
    }
}

impl fmt::Debug for Download {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Download").field("headers", &self.headers).finish_non_exhaustive()
    }
}
