//! Stores and serves files in the folder `files`, with operations.

use arsenal::{answer::Download, prelude::*, request::Upload};

/// Stores the body as a file.
#[operation(put, "/file", name = "file.put", access = public, body_limit = "2GiB")]
async fn put(#[param(body)] file: Upload) -> anyhow::Result<u64> {
    file.save("files/stored").await?;
    Ok(file.length())
}

/// Stores the file of a form.
#[operation(post, "/form", name = "file.submit", access = public, body_limit = "2GiB")]
async fn submit(file: Upload) -> anyhow::Result<u64> {
    file.save("files/stored").await?;
    Ok(file.length())
}

/// Returns the file.
#[operation(get, "/file", name = "file.get", access = public)]
async fn get() -> Result<Download, OperationError> {
    Download::from_folder("files", "stored").await
}

fn main() -> std::process::ExitCode {
    arsenal::run()
}
