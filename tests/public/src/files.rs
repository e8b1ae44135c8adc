//! Uploads and downloads.

use std::{fs, io, path::PathBuf};

use anyhow::Result;
use arsenal_core::{answer::Download, prelude::*, request::Upload};
use arsenal_service::Setup;
use futures_util::stream;
use schemars::JsonSchema;
use serde::Serialize;

use crate::Member;

/// The folder `pictures` in the data directory.
#[derive(Clone, Debug)]
pub struct Folder(PathBuf);

impl Folder {
    /// Creates the folder.
    pub async fn open(setup: Setup) -> io::Result<Self> {
        let folder = setup.data_dir().join("pictures");
        fs::create_dir_all(&folder)?;
        Ok(Self(folder))
    }
}

/// A picture that has been stored.
#[derive(Serialize, JsonSchema)]
struct Stored {
    name: String,
    content_type: Option<String>,
    length: u64,
    caption: Option<String>,
}

impl Folder {
    async fn store(&self, name: &str, picture: &Upload, caption: Option<String>) -> Result<Stored> {
        picture.save(self.0.join(name)).await?;
        let content_type = picture.content_type().map(str::to_owned);
        Ok(Stored { name: name.to_owned(), content_type, length: picture.length(), caption })
    }
}

/// Stores pictures under their own names.
#[operation(post, "/pictures", name = "picture.upload", body_limit = "4MiB")]
async fn upload(
    #[caller] _member: Member,
    #[state] folder: Folder,
    #[param(length(max = 20))] caption: Option<String>,
    #[param(length(min = 1, max = 3))] pictures: Vec<Upload>,
) -> Result<Vec<Stored>> {
    let mut stored = Vec::new();
    for picture in pictures {
        stored.push(
            folder
                .store(picture.file_name().unwrap_or("unnamed"), &picture, caption.clone())
                .await?,
        );
    }
    Ok(stored)
}

/// Stores one picture of any size.
#[operation(put, "/originals/{name}", name = "picture.put", body_limit = "2GiB")]
async fn put(
    #[caller] _member: Member,
    #[state] folder: Folder,
    #[param(pattern = "^[a-z0-9]+\\.[a-z]+$")] name: String,
    #[param(body)] picture: Upload,
) -> Result<Stored> {
    folder.store(&name, &picture, None).await
}

/// Returns a picture.
#[operation(get, "/pictures/{*path}", name = "picture.download", access = public)]
async fn download(
    #[state] folder: Folder,
    path: String,
    /// The name under which a browser saves the picture.
    save_as: Option<String>,
) -> Result<Download, OperationError> {
    let picture = Download::from_folder(&folder.0, &path).await?;
    Ok(save_as.into_iter().fold(picture, Download::attachment))
}

/// Returns an archive while it is being written.
#[operation(get, "/archive", name = "picture.archive", access = public)]
async fn archive(
    /// Lets the archive break after its first part.
    #[param(default = false)]
    breaks: bool,
) -> Result<Download> {
    let last = if breaks { Err("the archive is damaged") } else { Ok("second") };
    Ok(Download::from_stream(stream::iter([Ok("first "), last])).attachment("archive.bin"))
}
