//! The programs and data of releases. They are beside the repository (`../shared/released`), or in `ARSENAL_RELEASED`.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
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

/// Returns the program of a released state. Unpacking takes seconds, so all tests share the result in `scratch`.
pub fn released_program(state: &Path, scratch: &Path) -> PathBuf {
    let folder =
        scratch.join("released").join(state.file_name().expect("a state is named by its commit"));
    fs::create_dir_all(&folder).expect("the folder can be written");
    let lock = fs::File::create(folder.join("lock")).expect("the folder can be written");
    lock.lock().expect("the file system has locks");
    let program = folder.join("arsenal");
    if !program.exists() {
        let unpack = r#"xz -dc "$0" > "$1.part" && chmod +x "$1.part" && mv "$1.part" "$1""#;
        let status = Command::new("sh")
            .args(["-c", unpack])
            .arg(state.join("arsenal.xz"))
            .arg(&program)
            .status();
        assert!(status.is_ok_and(|status| status.success()), "cannot unpack {}", state.display());
    }
    program
}
