//! Saves an answer that is a file, while it arrives.
//!
//! The bytes go to a hidden file, which gets its name once it is complete. A name from the server is made harmless, and
//! replaces no file unless the user says so.

#[cfg(any(test, fuzzing))]
mod fuzz;
mod name;

use std::{
    fs::{self, File},
    io::{self, IsTerminal as _, Write as _},
    path::{Path, PathBuf},
    process,
};

use arsenal_client::RawAnswer;
use http::header::{CONTENT_DISPOSITION, CONTENT_LENGTH};
use tokio::time::timeout;

use super::{flags::AnswerFlags, receive::header_text};
use crate::{
    error::{Exit, Failure},
    output::{Tree, write_bytes},
    settings::expanded,
    waiting::{Bar, STALL_MAX},
};

/// The path that stands for standard output.
const STANDARD_OUTPUT: &str = "-";

/// The highest number that is put into a name to find one that no file has.
const NUMBER_MAX: u32 = 1000;

/// The place to which a file is saved.
pub(super) struct Destination {
    target: Target,
    may_overwrite: bool,
}

enum Target {
    StandardOutput,
    /// A device or a pipe, such as `/dev/null`, which is written and not replaced.
    Device(PathBuf),
    /// The file that the user has named.
    File(PathBuf),
    /// A folder, in which the file gets the name that the answer has.
    Folder(PathBuf),
}

/// A file that is being written under a hidden name. That name is removed on drop, also after Ctrl-C.
struct Unfinished {
    path: PathBuf,
}

impl Destination {
    /// Returns the place that the flags name, or else the current folder.
    ///
    /// # Errors
    ///
    /// The file cannot be saved there. That is known before the request, so that no answer is lost.
    pub(super) fn of(flags: &AnswerFlags) -> Result<Self, Failure> {
        let may_overwrite = flags.overwrite;
        let Some(path) = flags.save.as_deref().map(expanded) else {
            return Ok(Self { target: Target::Folder(PathBuf::new()), may_overwrite });
        };
        let refused =
            |reason: &str| Failure::usage(format!("{} {reason}; nothing ran", path.display()));
        let target = match fs::metadata(&path) {
            _ if path.as_os_str() == STANDARD_OUTPUT && io::stdout().is_terminal() => {
                return Err(Failure::usage(
                    "a file is not written to a terminal; add `> FILE` or a pipe to `--save -`",
                ));
            }
            _ if path.as_os_str() == STANDARD_OUTPUT => Target::StandardOutput,
            Ok(metadata) if metadata.is_dir() => Target::Folder(path),
            Ok(metadata) if !metadata.is_file() => Target::Device(path),
            Ok(_) if !may_overwrite => return Err(refused("exists, and --overwrite is not given")),
            Err(_) if path.to_string_lossy().ends_with(std::path::is_separator) => {
                return Err(refused("is no folder"));
            }
            Err(_) if !Path::new(".").join(folder_of(&path)).is_dir() => {
                return Err(refused("is in no folder that exists"));
            }
            Ok(_) | Err(_) => Target::File(path),
        };
        Ok(Self { target, may_overwrite })
    }

    /// Saves the body of the answer to a request for `address`. Returns the description of the new file, if there is one.
    pub(super) async fn save(
        &self,
        mut answer: RawAnswer,
        address: &str,
    ) -> Result<Option<Tree>, Failure> {
        let media_type = answer.about().media_type.clone();
        let disposition =
            header_text(answer.headers(), CONTENT_DISPOSITION.as_str()).unwrap_or_default();
        let name = name::of_answer(&disposition, address, &media_type);
        let wanted = match &self.target {
            Target::StandardOutput => {
                return copy(&mut answer, &name, &mut write_bytes).await.map(|_length| None);
            }
            Target::Device(path) => {
                let device = File::options()
                    .write(true)
                    .open(path)
                    .map_err(|error| unwritable(path, &error))?;
                if device.is_terminal() {
                    return Err(Failure::usage("a file is not written to a terminal"));
                }
                return copy_to_file(&mut answer, &device, path).await.map(|_length| None);
            }
            Target::File(path) => path.clone(),
            Target::Folder(folder) => folder.join(&name),
        };
        let (unfinished, file) =
            Unfinished::beside(&wanted).map_err(|error| unwritable(&wanted, &error))?;
        let length = copy_to_file(&mut answer, &file, &wanted).await?;
        file.sync_all().map_err(|error| unwritable(&wanted, &error))?;
        drop(file);
        let path =
            self.publish(&unfinished, &wanted).map_err(|error| unwritable(&wanted, &error))?;
        let description = [
            ("path", Tree::Text(path.display().to_string())),
            ("size_bytes", Tree::Number(length.into())),
            ("content_type", Tree::Text(media_type)),
        ];
        Ok(Some(Tree::Object(description.map(|(name, value)| (name.to_owned(), value)).into())))
    }

    /// Gives a complete file its name, and returns that name. If a file has the name, the new one gets a number.
    fn publish(&self, unfinished: &Unfinished, wanted: &Path) -> io::Result<PathBuf> {
        if self.may_overwrite {
            return fs::rename(&unfinished.path, wanted).map(|()| wanted.to_owned());
        }
        for number in 0..=NUMBER_MAX {
            let path = name::numbered(wanted, number);
            // Unlike a rename, a hard link never replaces a file that has appeared meanwhile.
            match fs::hard_link(&unfinished.path, &path) {
                Ok(()) => return Ok(path),
                Err(_) if path.symlink_metadata().is_ok() => {}
                // Some file systems have no hard links.
                Err(_unsupported) => return fs::rename(&unfinished.path, &path).map(|()| path),
            }
        }
        Err(io::ErrorKind::AlreadyExists.into())
    }
}

impl Unfinished {
    /// Creates a file in the folder of `final_path`.
    fn beside(final_path: &Path) -> io::Result<(Self, File)> {
        let first = folder_of(final_path).join(format!(".unfinished-{}", process::id()));
        // A command that was killed has left its file behind, and in a container each command has the same id.
        let mut paths = (0..=NUMBER_MAX).map(|number| name::numbered(&first, number));
        let path = paths
            .find(|path| path.symlink_metadata().is_err())
            .ok_or(io::ErrorKind::AlreadyExists)?;
        let file = File::create_new(&path)?;
        Ok((Self { path }, file))
    }
}

impl Drop for Unfinished {
    fn drop(&mut self) {
        // After a rename, the hidden name is gone already.
        drop(fs::remove_file(&self.path));
    }
}

/// Writes the body of an answer to a file, which the user knows by `path`. Returns the number of bytes.
async fn copy_to_file(
    answer: &mut RawAnswer,
    mut file: &File,
    path: &Path,
) -> Result<u64, Failure> {
    let mut write = |bytes: &[u8]| file.write_all(bytes).map_err(|error| unwritable(path, &error));
    copy(answer, &path.display().to_string(), &mut write).await
}

/// Passes the body of an answer to `write`, and shows the progress under `label`. Returns the number of bytes.
async fn copy(
    answer: &mut RawAnswer,
    label: &str,
    write: &mut dyn FnMut(&[u8]) -> Result<(), Failure>,
) -> Result<u64, Failure> {
    let length = header_text(answer.headers(), CONTENT_LENGTH.as_str())
        .and_then(|length| length.parse().ok());
    let bar = Bar::of_bytes(label, length);
    loop {
        let reason = match timeout(STALL_MAX, answer.chunk()).await {
            Ok(Ok(Some(chunk))) => {
                write(&chunk)?;
                bar.add_bytes(chunk.len());
                continue;
            }
            Ok(Ok(None)) => return Ok(bar.bytes()),
            Ok(Err(error)) => error.to_string(),
            Err(_elapsed) => format!("nothing has arrived for {} s", STALL_MAX.as_secs()),
        };
        let message = format!("{label} broke off after {} bytes: {reason}", bar.bytes());
        return Err(Failure::new(Exit::Unreachable, message));
    }
}

/// Returns the folder of a file; empty for the current folder.
fn folder_of(path: &Path) -> &Path {
    path.parent().unwrap_or_else(|| Path::new(""))
}

fn unwritable(path: &Path, error: &io::Error) -> Failure {
    Failure::failed(format!("cannot write {}: {error}", path.display()))
}
