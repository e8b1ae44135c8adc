//! The programs and data of releases. They are beside the repository (`../shared/released`), or in `ARSENAL_RELEASED`.

use std::{
    env,
    path::{Path, PathBuf},
};

use crate::skip;

/// The commits of all releases, the oldest first.
pub const RELEASES: [&str; 3] = ["816309b", "af27b3e", LAST_RELEASE];

/// The release whose nodes form one cluster with those of today.
pub const LAST_RELEASE: &str = "1796ec6";

/// Returns the folder of a release. If the machine lacks it, this reports a skipped check.
#[track_caller]
pub fn released_state(commit: &str) -> Option<PathBuf> {
    let beside = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../shared/released");
    let folder = env::var("ARSENAL_RELEASED").map_or(beside, PathBuf::from).join(commit);
    if !folder.is_dir() {
        skip(
            &format!("compatibility with {commit}"),
            &format!("its state in {}", folder.display()),
        );
        return None;
    }
    Some(folder)
}
