//! Sends files, which are read while they are sent: as the parts of a form (RFC 7578), or one as the whole body.

use std::{
    fs::{self, File},
    hash::{BuildHasher as _, RandomState},
    io::{self, Cursor, Read},
    path::{Path, PathBuf},
    pin::pin,
    sync::Arc,
    time::Duration,
};

use arsenal_client::{Client, RawAnswer, Request, StreamedBody};
use arsenal_core::{
    media_types::{BYTES_MEDIA_TYPE, MULTIPART_MEDIA_TYPE, media_type_of},
    sizes::read_at_most,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use futures_util::stream;
use serde_json::{Value, json};
use tokio::{task::spawn_blocking, time::timeout};

use super::file::{self, STANDARD_INPUT};
use crate::{
    catalogue::{Details, Parameter},
    error::{Exit, Failure},
    settings::expanded,
    waiting::{Bar, STALL_MAX},
};

/// The number of bytes that are read from a file at once.
const CHUNK_BYTES: usize = 256 << 10;

/// The status with which a server refuses the media type of a body.
const UNSUPPORTED_MEDIA_TYPE: u16 = 415;

/// A source of bytes that can move to the thread which reads it.
type Reader = Box<dyn Read + Send + Sync>;

/// A file that the user has named for a parameter.
#[derive(Clone, Debug)]
pub(super) struct FileArgument {
    /// The name of the parameter.
    pub(super) field: String,
    /// The path; `-` for standard input.
    path: PathBuf,
    /// The length; `None` for a pipe, which can be read only once.
    length: Option<u64>,
}

/// A body with files.
#[derive(Clone, Debug)]
pub(super) struct Upload {
    media_type: String,
    /// True if the media type was guessed from the name of the file.
    is_guessed: bool,
    pieces: Vec<Piece>,
}

/// A stretch of a body.
#[derive(Clone, Debug)]
enum Piece {
    Text(String),
    File(FileArgument),
}

impl FileArgument {
    /// Looks at a file, so that a wrong path is refused before anything is asked or sent.
    pub(super) fn new(parameter: &Parameter, path: &Path) -> Result<Self, Failure> {
        let mut file = Self { field: parameter.name.clone(), path: expanded(path), length: None };
        if !file.is_standard_input() {
            let metadata = fs::metadata(&file.path).map_err(|error| file.unreadable(&error))?;
            if metadata.is_dir() {
                return Err(file.unreadable(&io::ErrorKind::IsADirectory.into()));
            }
            file.length = metadata.is_file().then_some(metadata.len());
        }
        Ok(file)
    }

    /// Returns the file as JSON carries it.
    pub(super) fn to_json(&self, bytes_max: usize) -> Result<Value, Failure> {
        let content = STANDARD.encode(file::read(&self.path, bytes_max)?);
        let name = self.name();
        Ok(json!({ "name": name, "content_type": media_type_of(&name), "content": content }))
    }

    fn is_standard_input(&self) -> bool {
        self.path.as_os_str() == STANDARD_INPUT
    }

    /// Returns the name that the server is told. The folder is none of its business.
    fn name(&self) -> String {
        let name = self.path.file_name().filter(|_| !self.is_standard_input());
        name.map_or_else(|| self.field.clone(), |name| name.to_string_lossy().into_owned())
    }

    fn open(&self) -> Result<Reader, Failure> {
        if self.is_standard_input() {
            return Ok(Box::new(io::stdin()));
        }
        let file = File::open(&self.path).map_err(|error| self.unreadable(&error))?;
        // A file that grows meanwhile must not outgrow the length that the request announces.
        Ok(Box::new(file.take(self.length.unwrap_or(u64::MAX))))
    }

    fn unreadable(&self, error: &io::Error) -> Failure {
        Failure::usage(format!("cannot read {}: {error}", self.path.display()))
    }
}

impl Upload {
    /// Creates the body that is one file. `declared` is the media type that the operation names.
    pub(super) fn whole(file: FileArgument, declared: Option<&str>) -> Self {
        let demanded = declared.filter(|declared| *declared != BYTES_MEDIA_TYPE);
        let media_type = demanded.unwrap_or_else(|| media_type_of(&file.name())).to_owned();
        let is_guessed = demanded.is_none() && media_type != BYTES_MEDIA_TYPE;
        Self { media_type, is_guessed, pieces: vec![Piece::File(file)] }
    }

    /// Creates a form. Its texts come before its files.
    pub(super) fn multipart(fields: &[(String, String)], files: Vec<FileArgument>) -> Self {
        // The keys of the hasher are random, so no file has been made to contain the boundary.
        let random = RandomState::new();
        let boundary = format!("{:016x}{:016x}", random.hash_one(0), random.hash_one(1));
        let head = |name: &str| {
            format!("--{boundary}\r\nContent-Disposition: form-data; name=\"{}\"", quotable(name))
        };
        let mut pieces = Vec::new();
        for (name, text) in fields {
            pieces.push(Piece::Text(format!("{}\r\n\r\n{text}\r\n", head(name))));
        }
        for file in files {
            let name = file.name();
            let about = format!(
                "filename=\"{}\"\r\nContent-Type: {}",
                quotable(&name),
                media_type_of(&name)
            );
            pieces.push(Piece::Text(format!("{}; {about}\r\n\r\n", head(&file.field))));
            pieces.extend([Piece::File(file), Piece::Text(String::from("\r\n"))]);
        }
        pieces.push(Piece::Text(format!("--{boundary}--\r\n")));
        Self {
            media_type: format!("{MULTIPART_MEDIA_TYPE}; boundary={boundary}"),
            is_guessed: false,
            pieces,
        }
    }

    /// Returns true unless the body is a form with texts alone.
    pub(super) fn has_files(&self) -> bool {
        self.pieces.iter().any(|piece| matches!(piece, Piece::File(_)))
    }

    /// Refuses a body that is too large for its operation. The refusal of the server can be lost with the connection.
    pub(super) fn refuse_large(&self, details: &Details) -> Result<(), Failure> {
        match self.length().zip(details.body_limit) {
            Some((bytes, bytes_max)) if bytes > bytes_max as u64 => Err(Failure::usage(format!(
                "the body has {bytes} bytes, and may have {bytes_max}; nothing was sent"
            ))),
            Some(_) | None => Ok(()),
        }
    }

    /// Reads the whole body into a request.
    pub(super) fn into_body_of(
        self,
        request: Request,
        bytes_max: usize,
    ) -> Result<Request, Failure> {
        let bytes = read_at_most(self.open()?, bytes_max)
            .map_err(|error| Failure::usage(format!("cannot read the files: {error}")))?;
        Ok(request.raw(self.media_type, bytes))
    }

    /// Sends a request with this body, and shows the progress under `label`. `answer_wait` is the time that the operation may
    /// take once the body has arrived.
    pub(super) async fn send(
        &self,
        client: &Client,
        request: &Request,
        label: &str,
        answer_wait: Duration,
    ) -> Result<RawAnswer, Failure> {
        let stall_max = STALL_MAX + answer_wait;
        let outcome = self.send_once(client, request, label, stall_max).await;
        let problem = outcome.as_ref().err().and_then(|failure| failure.problem.as_ref());
        let is_type_refused =
            problem.is_some_and(|problem| problem.status == UNSUPPORTED_MEDIA_TYPE);
        if !(is_type_refused && self.is_guessed && self.length().is_some()) {
            return outcome;
        }
        // A document has the same media type for "any file" as for an operation that insists on that type.
        let as_bytes = Self { media_type: BYTES_MEDIA_TYPE.to_owned(), ..self.clone() };
        as_bytes.send_once(client, request, label, stall_max).await
    }

    async fn send_once(
        &self,
        client: &Client,
        request: &Request,
        label: &str,
        stall_max: Duration,
    ) -> Result<RawAnswer, Failure> {
        let bar = Arc::new(Bar::of_bytes(label, self.length()));
        // The connection may outlive an early answer, and must not keep the bar on the screen.
        let shown = Arc::downgrade(&bar);
        let chunks = stream::try_unfold((self.open()?, shown), |(reader, shown)| async move {
            let (reader, chunk) = spawn_blocking(|| read_chunk(reader)).await??;
            if let Some(bar) = shown.upgrade() {
                bar.add_bytes(chunk.len());
            }
            Ok((!chunk.is_empty()).then_some((chunk, (reader, shown))))
        });
        let body = StreamedBody::new(&self.media_type, self.length(), chunks);
        let mut sending = pin!(client.upload(request, body));
        loop {
            let sent_before = bar.bytes();
            match timeout(stall_max, &mut sending).await {
                Ok(answer) => return Ok(answer?),
                Err(_elapsed) if bar.bytes() > sent_before => {}
                Err(_elapsed) => {
                    let seconds = stall_max.as_secs();
                    let message = format!(
                        "{} has neither taken more bytes nor answered for {seconds} s",
                        client.server()
                    );
                    return Err(Failure::new(Exit::Unreachable, message));
                }
            }
        }
    }

    /// Returns the number of all bytes, if the length of each file is known.
    fn length(&self) -> Option<u64> {
        let length_of = |piece: &Piece| match piece {
            Piece::Text(text) => Some(text.len() as u64),
            Piece::File(file) => file.length,
        };
        self.pieces.iter().map(length_of).sum()
    }

    /// Opens all files, and returns the reader of the whole body.
    fn open(&self) -> Result<Reader, Failure> {
        let mut body: Reader = Box::new(io::empty());
        for piece in self.pieces.iter().rev() {
            let reader: Reader = match piece {
                Piece::Text(text) => Box::new(Cursor::new(text.clone())),
                Piece::File(file) => file.open()?,
            };
            body = Box::new(reader.chain(body));
        }
        Ok(body)
    }
}

/// Reads the next bytes, and returns them with the reader. They are empty at the end.
fn read_chunk(mut reader: Reader) -> io::Result<(Reader, Vec<u8>)> {
    let mut chunk = Vec::with_capacity(CHUNK_BYTES);
    reader.by_ref().take(CHUNK_BYTES as u64).read_to_end(&mut chunk)?;
    Ok((reader, chunk))
}

/// Returns a name without the characters that would end its quotes or its header. They are escaped as browsers do it.
fn quotable(name: &str) -> String {
    let escaped = |letter: char| {
        if letter.is_ascii_control() || ['"', '\\'].contains(&letter) {
            format!("%{:02X}", u32::from(letter))
        } else {
            letter.to_string()
        }
    };
    name.chars().map(escaped).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_form_has_the_length_that_it_announces() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("ä.png");
        fs::write(&path, "PNG").unwrap();
        let parameter = Parameter { name: String::from("photo"), ..Parameter::default() };
        let file = FileArgument::new(&parameter, &path).unwrap();
        let upload =
            Upload::multipart(&[(String::from("title"), String::from("a\nb"))], vec![file]);
        fs::write(&path, "PNG that has grown").unwrap();

        let body = io::read_to_string(upload.open().unwrap()).unwrap();
        assert_eq!(upload.length(), Some(body.len() as u64));
        let (_, boundary) = upload.media_type.split_once("boundary=").unwrap();
        let expected = "--B\r\nContent-Disposition: form-data; name=\"title\"\r\n\r\na\nb\r\n\
            --B\r\nContent-Disposition: form-data; name=\"photo\"; filename=\"ä.png\"\r\n\
            Content-Type: image/png\r\n\r\nPNG\r\n--B--\r\n";
        assert_eq!(body.replace(boundary, "B"), expected);
    }

    #[test]
    fn a_name_cannot_add_a_header() {
        assert_eq!(quotable("a\"\r\nX: \\"), "a%22%0D%0AX: %5C");
    }
}
