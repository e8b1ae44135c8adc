//! Stores and serves files in the folder `files`, with hand-written axum.

use std::{env, io};

use axum::{
    BoxError, Router,
    body::{Body, Bytes},
    extract::{DefaultBodyLimit, Multipart},
    http::header::CONTENT_LENGTH,
    response::IntoResponse,
    routing::{get, post},
};
use futures_util::{Stream, TryStreamExt as _};
use tokio::{
    fs::{self, File},
    io::{AsyncWriteExt as _, BufWriter},
    net::TcpListener,
};
use tokio_util::io::ReaderStream;

/// The size of a read or a write. With the defaults of tokio, 4 and 8 KiB, the comparison would be too easy.
const BUFFER_BYTES: usize = 256 << 10;

const STORED: &str = "files/stored";

async fn store(chunks: impl Stream<Item = Result<Bytes, impl Into<BoxError>>>) -> String {
    const PARTIAL: &str = "files/partial";
    let mut chunks = std::pin::pin!(chunks.map_err(io::Error::other));
    let file = File::create(PARTIAL).await.expect("the file can be created");
    let mut writer = BufWriter::with_capacity(BUFFER_BYTES, file);
    let mut length = 0;
    while let Some(chunk) = chunks.try_next().await.expect("the body is whole") {
        writer.write_all(&chunk).await.expect("the disk has room");
        length += chunk.len();
    }
    writer.flush().await.expect("the disk has room");
    fs::rename(PARTIAL, STORED).await.expect("the file can be renamed");
    length.to_string()
}

async fn upload(body: Body) -> String {
    store(body.into_data_stream()).await
}

async fn submit(mut form: Multipart) -> String {
    store(form.next_field().await.expect("the form is valid").expect("the form has a file")).await
}

async fn download() -> impl IntoResponse {
    let file = File::open(STORED).await.expect("a file is stored");
    let length = file.metadata().await.expect("the file has a length").len();
    ([(CONTENT_LENGTH, length)], Body::from_stream(ReaderStream::with_capacity(file, BUFFER_BYTES)))
}

#[tokio::main]
async fn main() -> io::Result<()> {
    let routes = Router::new()
        .route("/file", get(download).put(upload))
        .route("/form", post(submit))
        .layer(DefaultBodyLimit::disable());
    let address = env::var("ARSENAL_HTTP").map_err(io::Error::other)?;
    axum::serve(TcpListener::bind(address).await?, routes).await
}
