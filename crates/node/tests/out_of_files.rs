//! A separate test binary, because its test uses up the files of its process.

#![cfg(target_os = "linux")]

use std::{fs::File, iter};

use arsenal_node::health::own_process;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use sysinfo::System;

#[test]
fn a_process_without_free_files_has_no_reading_instead_of_an_old_one() {
    let mut system = System::new().unwrap();
    assert!(own_process(&mut system).is_some());

    let limit = Rlimit { current: Some(64), ..getrlimit(Resource::Nofile) };
    setrlimit(Resource::Nofile, limit).unwrap();
    let mut files: Vec<File> = iter::from_fn(|| File::open("/").ok()).collect();
    assert!(own_process(&mut system).is_none());

    // `is_out_of_files` relies on two free descriptors being enough.
    files.truncate(files.len() - 2);
    assert!(own_process(&mut system).is_some());
}
