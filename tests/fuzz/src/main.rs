//! Hands the inputs of libFuzzer to the target that `ARSENAL_FUZZ_TARGET` names. All targets are in one program, so
//! that a new one needs no entry here.
//!
//! With `ARSENAL_FUZZ_CORPUS`, the program only writes the samples of all targets below that folder, and prints the
//! names of the targets.

#![no_main]

use std::{env, fs, io, path::Path, process, sync::LazyLock};

use arsenal_core::fuzz::Target;
use arsenal_health::store::fuzz as history;
// The linker drops a crate that no code refers to, and its targets with it.
use {
    arsenal_cli as _, arsenal_directory as _, arsenal_experiments as _, arsenal_http as _,
    arsenal_membership as _, arsenal_network as _, arsenal_runtime as _,
};

// Its crate does not depend on core.
arsenal_core::fuzz_target!(history, history::samples(), history::read);

static TARGET: LazyLock<&Target> = LazyLock::new(|| {
    let name = env::var("ARSENAL_FUZZ_TARGET").unwrap_or_default();
    Target::all().find(|target| target.name == name).expect("ARSENAL_FUZZ_TARGET names a target")
});

libfuzzer_sys::fuzz_target!(init: start(), |input: &[u8]| {
    (TARGET.read)(input);
});

fn start() {
    if let Some(corpus) = env::var_os("ARSENAL_FUZZ_CORPUS") {
        write_samples(corpus.as_ref()).expect("the corpus can be written");
        process::exit(0);
    }
    LazyLock::force(&TARGET);
}

fn write_samples(corpus: &Path) -> io::Result<()> {
    for target in Target::all() {
        let folder = corpus.join(target.name);
        fs::create_dir_all(&folder)?;
        for (number, sample) in (target.samples)().iter().enumerate() {
            assert!((target.read)(sample), "`{}` refuses its sample {number}", target.name);
            fs::write(folder.join(format!("sample-{number}")), sample)?;
        }
        println!("{}", target.name);
    }
    Ok(())
}
