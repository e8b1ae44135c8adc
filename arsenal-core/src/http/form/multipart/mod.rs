//! Reads a body of the type `multipart/form-data`, and writes its files to disk.
//!
//! multer parses it. Left to itself, multer buffers all bytes that its source has ready, and any number of bytes before a
//! boundary. So it gets a source that has only what [`Feeder`] has put there, when multer could not go on without it.

#[cfg(any(test, fuzzing))]
mod fuzz;

use std::{
    convert::Infallible,
    pin::pin,
    sync::{Arc, Mutex},
    task::Poll,
};

use bytes::Bytes;
use futures_util::{FutureExt as _, stream};
use http::{
    HeaderMap, HeaderValue,
    header::{CONTENT_DISPOSITION, CONTENT_TYPE},
};
use percent_encoding::percent_decode_str;

use super::{BodyReader, ConvertedBody, FormObject, incoming::Incoming, unwritable};
use crate::{
    context::{NodeContext, Services},
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    request::{Spool, Upload, Uploads},
};

/// The bytes that may pass without the beginning of a part or any of its content: the preamble, or the headers of a part.
const PART_HEAD_BYTES_MAX: usize = 16 << 10;

/// Reads all parts.
pub(super) async fn read(
    reader: &BodyReader,
    context: &NodeContext,
    headers: &HeaderMap,
    incoming: &mut Incoming,
) -> Result<ConvertedBody, OperationError> {
    let content_type = headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let boundary = multer::parse_boundary(content_type.unwrap_or_default()).map_err(malformed)?;
    let form = Form { boundary, object: reader.object(), text_bytes_max: reader.text_bytes_max() };
    read_parts(form, &context.node.services, incoming).await
}

/// The facts of a form that are known before its body is read.
struct Form<'a> {
    boundary: String,
    object: FormObject<'a>,
    /// The limit of all fields that are not files.
    text_bytes_max: usize,
}

async fn read_parts(
    Form { boundary, mut object, text_bytes_max }: Form<'_>,
    services: &Services,
    incoming: &mut Incoming,
) -> Result<ConvertedBody, OperationError> {
    let mut feeder = Feeder { incoming, next: Arc::default() };
    let mut parts = multer::Multipart::new(feeder.source(), boundary);
    let mut uploads = Uploads::default();
    let mut memory = TextMemory { bytes_max: text_bytes_max, used_bytes: 0 };
    while let Some(mut part) = feeder.drive(parts.next_field()).await? {
        // The names and the media types of all parts stay in memory, too.
        memory.take(part.headers().values().map(HeaderValue::len).sum())?;
        let field = object.field(part.name().unwrap_or_default())?;
        if field.is_upload() {
            if let Some(upload) = feeder.file(&mut part, services).await? {
                object.add_json(field, &uploads.add(upload));
            }
        } else if field.is_known() {
            let text = feeder.text(&mut part, &mut memory).await?;
            object.add_text(field, &text)?;
        } else {
            // The decoder needs only the name, to refuse or to ignore it.
            while feeder.drive(part.chunk()).await?.is_some() {}
            object.add_json(field, "null");
        }
    }
    // A connection can only be used again if its request was read to the end.
    while feeder.incoming.next_chunk().await?.is_some() {}
    Ok(ConvertedBody { json: object.finish().into(), uploads })
}

/// The memory for everything in a form but the content of its files.
struct TextMemory {
    bytes_max: usize,
    used_bytes: usize,
}

impl TextMemory {
    fn take(&mut self, bytes: usize) -> Result<(), OperationError> {
        self.used_bytes = self.used_bytes.saturating_add(bytes);
        if self.used_bytes <= self.bytes_max {
            return Ok(());
        }
        let detail = format!(
            "the form has more than {} bytes that are not files; the operation did not run",
            self.bytes_max
        );
        Err(OperationError::new(Code::TooLarge, detail))
    }
}

/// Gives multer the body, one chunk at a time.
struct Feeder<'a> {
    incoming: &'a mut Incoming,
    next: Arc<Mutex<Next>>,
}

/// What multer finds when it polls its source.
#[derive(Default)]
enum Next {
    #[default]
    Nothing,
    Chunk(Bytes),
    End,
}

impl Feeder<'_> {
    /// Returns the source for multer. It wakes nobody, because [`Self::drive`] polls again by itself.
    fn source(&self) -> impl stream::Stream<Item = Result<Bytes, Infallible>> + Send + use<> {
        let next = Arc::clone(&self.next);
        stream::poll_fn(move |_| match std::mem::take(&mut *next.lock().ignore_poison()) {
            Next::Nothing => Poll::Pending,
            Next::Chunk(chunk) => Poll::Ready(Some(Ok(chunk))),
            Next::End => Poll::Ready(None),
        })
    }

    /// Runs a step of multer, and feeds it until the step is done.
    async fn drive<T>(
        &mut self,
        step: impl Future<Output = multer::Result<T>>,
    ) -> Result<T, OperationError> {
        let mut step = pin!(step);
        let mut fed_bytes = 0;
        let mut has_ended = false;
        loop {
            if let Some(outcome) = step.as_mut().now_or_never() {
                return outcome.map_err(malformed);
            }
            if has_ended {
                return Err(malformed(multer::Error::IncompleteStream));
            }
            if fed_bytes > PART_HEAD_BYTES_MAX {
                return Err(malformed(
                    "no part begins with the boundary of `Content-Type`, or its headers are too long",
                ));
            }
            let chunk = self.incoming.next_chunk().await?;
            fed_bytes += chunk.as_ref().map_or(0, Bytes::len);
            has_ended = chunk.is_none();
            *self.next.lock().ignore_poison() = chunk.map_or(Next::End, Next::Chunk);
        }
    }

    /// Writes a part to disk. Returns `None` for the part that a browser sends if no file was chosen.
    async fn file(
        &mut self,
        part: &mut multer::Field<'_>,
        services: &Services,
    ) -> Result<Option<Upload>, OperationError> {
        let mut spool = Spool::new(services);
        while let Some(chunk) = self.drive(part.chunk()).await? {
            spool.write(&chunk).await.map_err(unwritable)?;
        }
        let (file, length) = spool.finish().await.map_err(unwritable)?;
        let name = file_name(part).filter(|name| !name.is_empty());
        if length == 0 && name.is_none() {
            return Ok(None);
        }
        let content_type = part.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        Ok(Some(Upload::spooled(file, length).described(name.as_deref(), content_type)))
    }

    /// Reads a part into memory.
    async fn text(
        &mut self,
        part: &mut multer::Field<'_>,
        memory: &mut TextMemory,
    ) -> Result<Vec<u8>, OperationError> {
        let mut text = Vec::new();
        while let Some(chunk) = self.drive(part.chunk()).await? {
            memory.take(chunk.len())?;
            text.extend_from_slice(&chunk);
        }
        Ok(text)
    }
}

/// Returns the name of the file in a part.
fn file_name(part: &multer::Field<'_>) -> Option<String> {
    let disposition = part.headers().get(CONTENT_DISPOSITION).and_then(|value| value.to_str().ok());
    // Browsers write a quote in a name as `%22`, and escape nothing else that a name may keep.
    let plain_name = || Some(part.file_name()?.replace("%22", "\""));
    disposition.and_then(extended_file_name).or_else(plain_name)
}

/// Reads `filename*` (RFC 8187). .NET has the real name there, and an encoded word of e-mail in `filename`.
fn extended_file_name(disposition: &str) -> Option<String> {
    const PREFIX: &str = "filename*=utf-8''";
    let (prefix, encoded) =
        disposition.rsplit(';').next()?.trim().split_at_checked(PREFIX.len())?;
    let is_extended = prefix.eq_ignore_ascii_case(PREFIX) && !encoded.contains('"');
    is_extended.then(|| percent_decode_str(encoded).decode_utf8_lossy().into_owned())
}

fn malformed(reason: impl std::fmt::Display) -> OperationError {
    OperationError::new(
        Code::Malformed,
        format!("the body is not a valid multipart form: {reason:.200}"),
    )
}
