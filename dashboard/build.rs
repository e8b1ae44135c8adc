//! Puts all files of `app/` into the crate, each also compressed, so that a program needs no other files.

use std::{
    env,
    ffi::OsStr,
    fs,
    io::{self, Write as _},
    path::{Path, PathBuf},
};

use flate2::{Compression, write::GzEncoder};

fn main() -> io::Result<()> {
    let app = PathBuf::from(variable("CARGO_MANIFEST_DIR")?).join("app");
    let out = PathBuf::from(variable("OUT_DIR")?);
    println!("cargo::rerun-if-changed=app");
    let mut list = String::from("&[\n");
    for (index, name) in names(&app)?.iter().enumerate() {
        let packed_name = format!("{index}.gz");
        let plain = fs::read(app.join(name))?;
        fs::write(out.join(&packed_name), compressed(&shortened(name, plain))?)?;
        list += &entry(name, &packed_name);
    }
    list.push(']');
    fs::write(out.join("embedded.rs"), list)
}

fn variable(name: &str) -> io::Result<String> {
    env::var(name).map_err(io::Error::other)
}

/// All files below a folder, as `pages/now.js`, sorted. What only tools read is left out.
fn names(app: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    let mut folders = vec![app.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder)? {
            let path = entry?.path();
            if path.is_dir() {
                folders.push(path);
            } else if let Some(name) = path.strip_prefix(app).ok().and_then(Path::to_str)
                && !name.ends_with(".d.ts")
            {
                names.push(name.replace('\\', "/"));
            }
        }
    }
    names.sort();
    Ok(names)
}

/// Returns a module or a style sheet without its comments, which are a quarter of what would be sent.
///
/// Only comments that begin a line and the type casts of `JSDoc` are removed. Nothing is parsed, so a template literal
/// in `app/` must have no line that begins with `//` or `/*`, and a string must contain no such cast.
fn shortened(name: &str, bytes: Vec<u8>) -> Vec<u8> {
    let Ok(text) = std::str::from_utf8(&bytes) else { return bytes };
    match Path::new(name).extension().and_then(OsStr::to_str) {
        Some("js") => without_casts(&without_leading_comments(text)).into_bytes(),
        Some("css") => without_leading_comments(text).into_bytes(),
        _ => bytes,
    }
}

/// Removes the comments that begin a line.
fn without_leading_comments(text: &str) -> String {
    let mut code = String::new();
    let mut rest = text;
    while let Some(line) = rest.split_inclusive('\n').next() {
        let unindented = line.trim_start();
        if unindented.starts_with("/*")
            && let Some((_, behind)) = rest.split_once("*/")
        {
            rest = behind.strip_prefix('\n').unwrap_or(behind);
            continue;
        }
        if !unindented.starts_with("//") {
            code.push_str(line);
        }
        rest = rest.strip_prefix(line).unwrap_or_default();
    }
    code
}

/// Removes the comments that give an expression or a parameter a type.
fn without_casts(module: &str) -> String {
    let mut code = String::new();
    let mut rest = module;
    while let Some((before, cast)) = rest.split_once("/** @type {")
        && let Some((_, behind)) = cast.split_once("*/")
    {
        code.push_str(before);
        rest = behind;
    }
    code.push_str(rest);
    code
}

fn compressed(bytes: &[u8]) -> io::Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    encoder.finish()
}

/// Returns the code for one file. It has no absolute path, because cargo keeps that code if the repository is moved.
fn entry(name: &str, packed_name: &str) -> String {
    let plain =
        format!(r#"include_bytes!(concat!(env!("CARGO_MANIFEST_DIR"), "/app/", {name:?}))"#);
    let packed = format!(r#"include_bytes!(concat!(env!("OUT_DIR"), "/", {packed_name:?}))"#);
    format!("({name:?}, {plain}, {packed}),\n")
}
