//! Tells what most of the open files of this process are, as a hint at the source of a leak.

use std::{fs, path::Path};

use litemap::LiteMap;

/// Maximum number of descriptors that are looked at. The highest ones are taken, which a leak has filled.
const SAMPLE_MAX: usize = 200;

/// Returns a sentence about the most frequent kind of open file; `None` on systems without `/proc`.
pub(super) fn describe() -> Option<String> {
    let descriptors: Vec<_> = fs::read_dir("/proc/self/fd").ok()?.flatten().collect();
    let sample = descriptors.iter().rev().take(SAMPLE_MAX);
    let mut counts: LiteMap<String, usize> = LiteMap::new_vec();
    let mut total = 0;
    for target in sample.filter_map(|descriptor| fs::read_link(descriptor.path()).ok()) {
        *counts.entry(kind_of(&target)).or_default() += 1;
        total += 1;
    }
    let (kind, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
    Some(format!("{count} of the last {total} are {kind}"))
}

/// Returns the kind of the target of a descriptor, in the plural.
fn kind_of(target: &Path) -> String {
    if let Some(folder) = target.parent().filter(|_| target.is_absolute()) {
        return format!("files in {}", folder.display());
    }
    // The others look like `socket:[1234]` and `anon_inode:[eventfd]`.
    let target = target.to_string_lossy();
    match target.split_once(':') {
        Some((kind @ ("socket" | "pipe"), _inode)) => format!("{kind}s"),
        Some(_) | None => format!("descriptors of {target}"),
    }
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use super::*;

    #[test]
    fn the_folder_of_leaked_files_is_named() {
        let folder = tempfile::tempdir().unwrap();
        let create = |number: u8| fs::File::create(folder.path().join(number.to_string())).unwrap();
        let _leaked: Vec<fs::File> = (0..100).map(create).collect();
        let sentence = describe().unwrap();
        let folder = folder.path().canonicalize().unwrap();
        assert!(sentence.starts_with("100 of the last "), "{sentence}");
        assert!(sentence.ends_with(&format!("are files in {}", folder.display())), "{sentence}");
    }
}
