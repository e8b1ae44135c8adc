//! Bodies that are not JSON: forms, with or without files, and a body that is one file.
//!
//! Each is converted to the JSON that a client could have sent instead. So the decoder, the audit, idempotency keys and the
//! way to other nodes know one format only. The schema of the operation says which texts are numbers or lists.

mod fields;
mod incoming;
#[cfg(feature = "multipart")]
mod multipart;

use axum::body::{Body, HttpBody as _};
use bytes::Bytes;
use http::{
    HeaderMap,
    header::{CONTENT_RANGE, CONTENT_TYPE},
};
use serde_json::Value;
use tokio::{sync::SemaphorePermit, time::Instant};

pub(crate) use self::fields::{FormObject, urlencoded};
use self::incoming::Incoming;
use super::body;
use crate::{
    context::NodeContext,
    error::{Code, OperationError},
    execution::check_rate,
    limits::{BODY_BYTES_MAX, UPLOADS_MAX},
    media_types::{FORM_MEDIA_TYPE, MULTIPART_MEDIA_TYPE, essence},
    openapi::input_schema,
    request::{Spool, Upload, Uploads},
    schema::SchemaView,
    spec::{Location, OperationSpec, supplement::BodyFormats},
};

/// A body as the decoder reads it.
#[derive(Debug, Default)]
pub(super) struct ConvertedBody {
    pub(super) json: Bytes,
    /// The files for which the JSON has numbers.
    pub(super) uploads: Uploads,
}

/// The reader of the bodies of one operation.
#[derive(Debug)]
pub(super) struct BodyReader {
    spec: &'static OperationSpec,
    formats: BodyFormats,
    /// The schema of all parameters as one object.
    input_schema: Value,
}

impl BodyReader {
    pub(super) fn new(spec: &'static OperationSpec) -> Self {
        Self {
            spec,
            formats: spec.supplement().body_formats,
            input_schema: input_schema(spec).into(),
        }
    }

    /// Reads a body in any of the formats of the operation. The time that files take is added to the deadline.
    pub(super) async fn read(
        &self,
        context: &mut NodeContext,
        headers: &HeaderMap,
        body: Body,
    ) -> Result<ConvertedBody, OperationError> {
        let content_type = headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        let is_of = |wanted: &str| {
            content_type.is_some_and(|sent| essence(sent).eq_ignore_ascii_case(wanted))
        };
        if self.formats.upload || (self.formats.multipart && is_of(MULTIPART_MEDIA_TYPE)) {
            let began = Instant::now();
            let converted = self.read_files(context, headers, body).await;
            context.invocation.deadline += began.elapsed();
            return converted;
        }
        let deadline = context.invocation.deadline;
        let json = if self.formats.form && is_of(FORM_MEDIA_TYPE) {
            let expected = body::Expected {
                media_type: Some(FORM_MEDIA_TYPE),
                bytes_max: self.text_bytes_max(),
            };
            urlencoded(self.object(), &body::read(headers, body, expected, deadline).await?)?.into()
        } else if body.is_end_stream() || (self.formats.json && body::is_json(headers)) {
            body::read(headers, body, body::Expected::of(self.spec), deadline).await?
        } else {
            body::discard(headers, body).await;
            return Err(body::unsupported(&self.formats.media_types(), headers));
        };
        Ok(ConvertedBody { json, uploads: Uploads::default() })
    }

    async fn read_files(
        &self,
        context: &NodeContext,
        headers: &HeaderMap,
        body: Body,
    ) -> Result<ConvertedBody, OperationError> {
        let mut incoming = Incoming::new(body, self.spec.limits.body_bytes_max);
        let converted = async {
            incoming.check_length()?;
            body::check_coding(headers)?;
            check_whole(headers)?;
            let _permit = self.admit(context)?;
            #[cfg(feature = "multipart")]
            if !self.formats.upload {
                return multipart::read(self, context, headers, &mut incoming).await;
            }
            self.read_one_file(context, headers, &mut incoming).await
        };
        let converted = converted.await;
        if converted.as_ref().is_err_and(|error| *error.code() != Code::RequestTimeout) {
            incoming.discard(headers).await;
        }
        converted
    }

    /// Refuses, before any file is on disk, a request that the rate would refuse afterwards, or for which the node has no room.
    fn admit<'a>(&self, context: &'a NodeContext) -> Result<SemaphorePermit<'a>, OperationError> {
        check_rate(self.spec, context)?;
        context.node.uploads.try_acquire().map_err(|_none| {
            let detail = format!(
                "at most {UPLOADS_MAX} uploads can be received at once on {}",
                context.node.place()
            );
            OperationError::new(Code::Overloaded, detail)
                .suggest("try again when one of these uploads has finished")
        })
    }

    /// Reads a body that is one file. An empty body is no file, unless the operation needs one.
    async fn read_one_file(
        &self,
        context: &NodeContext,
        headers: &HeaderMap,
        incoming: &mut Incoming,
    ) -> Result<ConvertedBody, OperationError> {
        let parameter =
            self.spec.parameters.iter().find(|parameter| parameter.location.is_in_body());
        let mut chunk = incoming.next_chunk().await?;
        if chunk.is_none() && parameter.is_some_and(|parameter| !parameter.is_required()) {
            return Ok(ConvertedBody::default());
        }
        if let Some(wanted) = parameter.and_then(|parameter| parameter.media_type)
            && !body::is_of(wanted, headers)
        {
            return Err(body::unsupported(&[wanted], headers));
        }
        let mut spool = Spool::new(&context.node.services);
        while let Some(bytes) = chunk {
            spool.write(&bytes).await.map_err(unwritable)?;
            chunk = incoming.next_chunk().await?;
        }
        let (file, length) = spool.finish().await.map_err(unwritable)?;
        let content_type = headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        let mut uploads = Uploads::default();
        let json = uploads.add(Upload::spooled(file, length).described(None, content_type));
        Ok(ConvertedBody { json: json.into(), uploads })
    }

    /// Returns the empty object that the fields of a form are added to.
    fn object(&self) -> FormObject<'_> {
        let parameters = SchemaView::new(&self.input_schema, &self.input_schema);
        let whole_body =
            self.spec.parameters.iter().find(|parameter| parameter.location == Location::WholeBody);
        FormObject::new(match whole_body {
            Some(parameter) => parameters.field(parameter.name),
            None => parameters,
        })
    }

    /// Returns the limit of the fields of a form that are not files. They are held in memory.
    fn text_bytes_max(&self) -> usize {
        let bytes_max = self.spec.limits.body_bytes_max;
        if self.formats.has_uploads() { bytes_max.min(BODY_BYTES_MAX) } else { bytes_max }
    }
}

/// Refuses a part of a file, which the operation would take for the whole (RFC 9110, section 14.5).
fn check_whole(headers: &HeaderMap) -> Result<(), OperationError> {
    if !headers.contains_key(CONTENT_RANGE) {
        return Ok(());
    }
    let error =
        OperationError::new(Code::Malformed, "an upload cannot be resumed or sent in parts");
    Err(error.suggest("send the whole file, without `Content-Range`"))
}

/// Returns the error for a file that cannot be written.
fn unwritable(error: std::io::Error) -> OperationError {
    let detail = "the upload cannot be stored; the operation did not run";
    OperationError::new(Code::Internal, detail).because(error)
}
