//! Fuzzes forms with files: the way in which a body is cut into chunks changes nothing.

use std::convert::Infallible;

use axum::body::Body;
use bytes::Bytes;
use futures_util::stream;
use serde::Deserialize;
use serde_json::json;
use tokio::runtime::{Builder, Runtime};

use super::{ConvertedBody, Form, FormObject, Incoming, read_parts};
use crate::{
    context::Services, error::Code, extensions::UPLOAD_KEYWORD, request::Upload, schema::SchemaView,
};

crate::fuzz_target!(multipart, SAMPLES, read);

const SAMPLES: [&str; 4] = [
    "--B\r\nContent-Disposition: form-data; name=\"text\"\r\n\r\na\r\n-\r\n--b\r\n--B--\r\n",
    "before\r\n--B\r\nContent-Disposition: form-data; name=\"files\"; filename=\"a%22.txt\"\r\n\
     Content-Type: text/plain\r\n\r\n\r\n\r\n--\r\n--B--after",
    "--B\r\nContent-Disposition: form-data; name=list\r\n\r\n1\r\n\
     --B \r\nContent-Disposition: form-data; name=other\r\n\r\n\r\n--B--",
    "--B\r\nContent-Disposition: form-data; name=files; filename*=utf-8''%C3%BC\r\n\r\na\r\n--B--",
];

/// Low, so that inputs reach it.
const TEXT_BYTES_MAX: usize = 64;

/// Maximum length of the chunks whose lengths vary.
const CHUNK_BYTES_MAX: u8 = 13;

thread_local! {
    static RUNTIME: Runtime = Builder::new_current_thread().enable_time().build().expect("a runtime");
}

/// All that an operation could see of a form.
#[derive(Debug, PartialEq)]
struct Received {
    json: Bytes,
    files: Vec<ReceivedFile>,
}

#[derive(Debug, PartialEq)]
struct ReceivedFile {
    name: Option<String>,
    content_type: Option<String>,
    content: Bytes,
}

#[derive(Deserialize)]
struct Files {
    #[serde(default)]
    files: Vec<Upload>,
}

fn read(input: &[u8]) -> bool {
    let whole = receive(input, &mut std::iter::repeat(input.len()));
    assert_eq!(receive(input, &mut std::iter::repeat(1)), whole, "byte by byte");
    // The input itself chooses the lengths, so that the fuzzer varies them.
    let mut lengths = input.iter().rev().map(|byte| usize::from(byte % CHUNK_BYTES_MAX) + 1);
    assert_eq!(receive(input, &mut lengths), whole, "in chunks");
    whole.is_some()
}

/// Reads a body that arrives in chunks of these lengths; `None` if it is refused.
fn receive(input: &[u8], lengths: &mut dyn Iterator<Item = usize>) -> Option<Received> {
    let mut rest = Bytes::copy_from_slice(input);
    let next_chunk =
        |length: usize| (!rest.is_empty()).then(|| rest.split_to(length.min(rest.len())));
    let chunks: Vec<Result<Bytes, Infallible>> = lengths.map_while(next_chunk).map(Ok).collect();
    let mut incoming = Incoming::new(Body::from_stream(stream::iter(chunks)), input.len());
    let schema = json!({ "type": "object", "properties": {
        "text": { "type": "string" },
        "list": { "type": "array", "items": { "type": "integer" } },
        "files": { "type": "array", "items": { UPLOAD_KEYWORD: true } },
    } });
    let object = FormObject::new(SchemaView::new(&schema, &schema));
    let form = Form { boundary: String::from("B"), object, text_bytes_max: TEXT_BYTES_MAX };
    RUNTIME.with(|runtime| {
        runtime.block_on(async {
            // A body with two faults may be refused for either.
            let converted = read_parts(form, &Services::default(), &mut incoming).await;
            let converted =
                converted.inspect_err(|error| assert_ne!(*error.code(), Code::Internal));
            Some(received(converted.ok()?).await)
        })
    })
}

async fn received(ConvertedBody { json, uploads }: ConvertedBody) -> Received {
    let sent: Files = uploads.lend(|| serde_json::from_slice(&json)).expect("the result is JSON");
    let mut files = Vec::new();
    for upload in sent.files {
        files.push(ReceivedFile {
            name: upload.file_name().map(str::to_owned),
            content_type: upload.content_type().map(str::to_owned),
            content: upload.bytes().await.expect("the file was written"),
        });
    }
    Received { json, files }
}
