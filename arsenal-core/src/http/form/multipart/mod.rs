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
use http::{HeaderMap, header::CONTENT_TYPE};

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

/// What is known about a form before its body is read.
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
    let mut text_bytes_left = text_bytes_max;
    while let Some(mut part) = feeder.drive(parts.next_field()).await? {
        let field = object.field(part.name().unwrap_or_default())?;
        if field.is_upload() {
            if let Some(upload) = feeder.file(&mut part, services).await? {
                object.add_json(field, &uploads.add(upload));
            }
        } else if field.is_known() {
            let text = feeder.text(&mut part, &mut text_bytes_left, text_bytes_max).await?;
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
            spool.write(chunk).await.map_err(unwritable)?;
        }
        let (file, length) = spool.finish().await.map_err(unwritable)?;
        let name = part.file_name().filter(|name| !name.is_empty());
        if length == 0 && name.is_none() {
            return Ok(None);
        }
        // Browsers write a quote in a name as `%22`, and escape nothing else that a name may keep.
        let name = name.map(|name| name.replace("%22", "\""));
        let content_type = part.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        Ok(Some(Upload::spooled(file, length).described(name.as_deref(), content_type)))
    }

    /// Reads a part into memory, and takes its length from `bytes_left`. `bytes_max` is the limit of all such parts.
    async fn text(
        &mut self,
        part: &mut multer::Field<'_>,
        bytes_left: &mut usize,
        bytes_max: usize,
    ) -> Result<Vec<u8>, OperationError> {
        let mut text = Vec::new();
        while let Some(chunk) = self.drive(part.chunk()).await? {
            *bytes_left = bytes_left.checked_sub(chunk.len()).ok_or_else(|| {
                let detail = format!("the fields that are not files have more than {bytes_max} bytes; the operation did not run");
                OperationError::new(Code::TooLarge, detail)
            })?;
            text.extend_from_slice(&chunk);
        }
        Ok(text)
    }
}

fn malformed(reason: impl std::fmt::Display) -> OperationError {
    OperationError::new(
        Code::Malformed,
        format!("the body is not a valid multipart form: {reason:.200}"),
    )
}
