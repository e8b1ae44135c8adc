//! Finds Arsenal's packages, which are not published.

use std::path::{Component, Path, PathBuf};

use super::error::NewError;

/// The place of Arsenal's repository.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Folder(PathBuf),
    Git(String),
}

impl Source {
    /// Returns the place that the user names, or else a copy in or beside a folder above the new
    /// crate, or else the copy that this program was built from.
    pub(super) fn find(named: Option<&str>, from: &Path, package: &Path) -> Result<Self, NewError> {
        if let Some(named) = named {
            return Self::named(named, from);
        }
        let above = package.ancestors().flat_map(|above| [above.to_owned(), above.join("arsenal")]);
        // This crate is in `crates/cli` of the repository.
        let built_from =
            Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).map(Path::to_owned);
        // Cargo removes its own copies when it likes.
        let built_from = built_from.filter(|folder| !is_of_cargo(folder));
        let found = above.chain(built_from).find(|folder| is_copy(folder));
        found.and_then(|folder| folder.canonicalize().ok()).map(Self::Folder).ok_or_else(|| {
            NewError::usage(
                "there is no copy of Arsenal's repository nearby, and its packages are not \
                 published; name a copy or the address of the repository with --arsenal PATH_OR_URL",
            )
        })
    }

    fn named(named: &str, from: &Path) -> Result<Self, NewError> {
        if named.contains("://") || named.starts_with("git@") {
            // Cargo knows only the long form of addresses for SSH.
            let address = named.strip_prefix("git@").and_then(|rest| rest.split_once(':'));
            let address = address.map(|(host, path)| format!("ssh://git@{host}/{path}"));
            return Ok(Self::Git(address.unwrap_or_else(|| named.to_owned())));
        }
        let folder = from.join(named);
        let folder = folder.canonicalize().map_err(|error| {
            NewError::usage(format!(
                "--arsenal {named}: {error}; it is a folder, or a URL with `://`"
            ))
        })?;
        if !is_copy(&folder) {
            let message =
                format!("--arsenal {named}: the folder is no copy of Arsenal's repository");
            return Err(NewError::usage(message));
        }
        Ok(Self::Folder(folder))
    }

    /// Refuses a copy without the package in this folder of the repository.
    pub(super) fn require(&self, folder: &str) -> Result<(), NewError> {
        match self {
            Self::Folder(copy) if !copy.join(folder).join("Cargo.toml").is_file() => {
                Err(NewError::usage(format!(
                    "the copy of Arsenal in {} is older than this program, and lacks the folder \
                     `{folder}`; update it, or name another one with --arsenal PATH_OR_URL",
                    copy.display()
                )))
            }
            Self::Folder(_) | Self::Git(_) => Ok(()),
        }
    }

    /// Returns the keys of a dependency on the package in this folder of the repository.
    pub(super) fn keys(&self, folder: &str, package: &Path) -> String {
        match self {
            Self::Git(address) => format!("git = {}", quoted(address)),
            Self::Folder(copy) => {
                let path = relative(&copy.join(folder), package);
                format!("path = {}", quoted(&path.to_string_lossy()))
            }
        }
    }
}

fn is_copy(folder: &Path) -> bool {
    ["arsenal-core", "server"].iter().all(|part| folder.join(part).join("Cargo.toml").is_file())
}

fn is_of_cargo(folder: &Path) -> bool {
    folder.components().any(|part| part.as_os_str() == "checkouts")
}

pub(super) fn quoted(text: &str) -> String {
    toml::Value::from(text).to_string()
}

/// Returns `path` as seen from a folder, if both have more in common than the root.
fn relative(path: &Path, from: &Path) -> PathBuf {
    let same = path.components().zip(from.components()).take_while(|(a, b)| a == b).count();
    if same < 2 {
        return path.to_owned();
    }
    let up = from.components().skip(same).map(|_| Component::ParentDir);
    up.chain(path.components().skip(same)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_beside_the_crate_has_a_relative_path() {
        let source = Source::Folder("/home/me/arsenal".into());
        let keys = |package: &str| source.keys("server", Path::new(package));
        assert_eq!(keys("/home/me/greeter"), r#"path = "../arsenal/server""#);
        assert_eq!(keys("/srv/greeter"), r#"path = "/home/me/arsenal/server""#);
    }

    #[test]
    fn an_address_or_a_copy_can_be_named() {
        let named = |text: &str| Source::find(Some(text), Path::new("/"), Path::new("/"));
        let git = |address: &str| Source::Git(address.to_owned());
        assert_eq!(named("https://example.org/a").unwrap(), git("https://example.org/a"));
        assert_eq!(named("git@example.org:a/b").unwrap(), git("ssh://git@example.org/a/b"));
        for (text, expected) in [("/nowhere", "a folder, or a URL"), ("/", "is no copy")] {
            let error = named(text).unwrap_err();
            assert!(error.to_string().contains(expected), "{error}");
        }
    }

    #[test]
    fn the_copy_of_this_program_is_found() {
        let found = Source::find(None, Path::new("/"), Path::new("/")).unwrap();
        let copy = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap();
        assert_eq!(found, Source::Folder(copy.to_owned()));
    }
}
