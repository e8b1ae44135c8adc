//! Compiles the Rust blocks of the README and of the manual as doctests.
//!
//! A block with nothing to run is `no_run`, which saves linking it. A block with a test is
//! `test_harness`. The blocks of the guides are parts of programs, which `tests/test_guides.py`
//! builds and runs.

/// Declares the pages with Rust blocks, by their paths in the repository.
macro_rules! pages {
    ($($item:ident: $path:literal,)*) => {
        $(
            #[cfg(doctest)]
            #[doc = include_str!(concat!("../../", $path))]
            struct $item;
        )*

        #[cfg(test)]
        const PAGES: &[&str] = &[$($path),*];
    };
}

pages! {
    Readme: "README.md",
    Actors: "docs/actors.md",
    Answers: "docs/answers.md",
    Applications: "docs/applications.md",
    Callers: "docs/callers.md",
    CommandLine: "docs/command-line.md",
    Embedding: "docs/embedding.md",
    Health: "docs/health.md",
    Logs: "docs/logs.md",
    Monitoring: "docs/monitoring.md",
    NamesAndSupervision: "docs/names-and-supervision.md",
    Experiments: "docs/experiments.md",
    Profiles: "docs/profiles.md",
    Secrets: "docs/secrets.md",
    Service: "docs/service.md",
    WritingOperations: "docs/writing-operations.md",
}

/// The programs of the released manuals that depend on this crate. Those of earlier ones are in `arsenal-server`.
#[cfg(doctest)]
#[doc = include_str!("../../tests/released/1796ec6.md")]
struct ReleasedPrograms;

#[cfg(test)]
mod tests {
    use std::{fs, path::Path};

    use super::PAGES;

    #[test]
    fn every_rust_block_is_compiled_as_it_is_shown() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let mut pages = vec!["README.md".to_owned()];
        for folder in ["docs", "docs/tasks"] {
            let files = fs::read_dir(root.join(folder)).unwrap().map(|file| file.unwrap().path());
            for file in files.filter(|file| file.is_file()) {
                pages.push(format!("{folder}/{}", file.file_name().unwrap().display()));
            }
        }
        for page in pages {
            let text = fs::read_to_string(root.join(&page)).unwrap();
            for rest in text.split("```rust").skip(1) {
                let (attributes, rest) = rest.split_once('\n').unwrap();
                let (code, _) = rest.split_once("```").unwrap();
                let is_hidden = |line: &str| line == "#" || line.starts_with("# ");
                assert!(PAGES.contains(&page.as_str()), "add {page} to `pages!`");
                assert!(!attributes.contains("ignore"), "{page} has a block that is ignored");
                assert!(!code.lines().map(str::trim).any(is_hidden), "{page} has a hidden line");
            }
        }
    }
}
