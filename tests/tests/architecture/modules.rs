//! The top modules of a crate import each other in one direction only.

use std::{
    assert_matches,
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use crate::workspace::{manifests, root, sources};

/// Each top module, with those that it imports.
type Imports = BTreeMap<String, BTreeSet<String>>;

/// The one circle, in `arsenal-core`. It follows from released types: an `OperationSpec` has a function that takes
/// a `NodeContext`, and that holds the `Registry` of all specs and the state of their runs. No module may join it.
const AROUND_THE_CONTEXT: &str = "answer arguments context envelope error execution fan_out gather hooks membership \
    openapi registry spec streams target telemetry versions";

#[test]
fn top_modules_import_each_other_in_one_direction() {
    let files = sources();
    for manifest in manifests() {
        let folder = manifest.parent().unwrap().strip_prefix(root()).unwrap();
        let source = folder.join("src");
        let files = files.iter().filter_map(|file| {
            let text = || fs::read_to_string(root().join(file)).unwrap();
            file.strip_prefix(&source).ok().map(|inside| (inside.to_owned(), text()))
        });
        let circle = in_circles(imports(files));
        let known = if folder == Path::new("arsenal-core") { AROUND_THE_CONTEXT } else { "" };
        let is_known = circle.keys().eq(known.split_whitespace());
        assert!(is_known, "circle in {}: {circle:?}", folder.display());
    }
}

#[test]
fn a_circle_is_found_however_its_imports_are_written() {
    let circle = |last: &str| {
        let files = [
            ("lib.rs", "pub use low::Low;"),
            ("high/mod.rs", "use super::{middle::{self, Middle}, Low};"),
            ("middle.rs", "fn f() { crate::low::g() }"),
            ("low/deep.rs", last),
        ];
        let files = files.into_iter().map(|(file, text)| (PathBuf::from(file), text.to_owned()));
        in_circles(imports(files)).into_keys().collect::<Vec<_>>()
    };
    assert_matches!(circle("use super::high; // crate::high")[..], []);
    assert_eq!(circle("use super::super::middle::Middle;"), ["low", "middle"]);
    assert_eq!(circle("use crate::{\n    high::High,\n};"), ["high", "low", "middle"]);
}

/// Reads the imports of files, whose paths begin below `src`. Tests do not count.
fn imports(files: impl Iterator<Item = (PathBuf, String)>) -> Imports {
    let (mut imports, mut exported_from) = (Imports::new(), BTreeMap::new());
    let is_test = |file: &str| file.contains("tests") || file.contains("test_support");
    for (file, text) in files.filter(|(file, _)| !is_test(&file.to_string_lossy())) {
        let module = file.with_extension("");
        let module: Vec<&str> =
            module.iter().filter_map(|name| name.to_str()).filter(|name| *name != "mod").collect();
        let paths = paths(&text);
        if let ["lib" | "main"] = module[..] {
            let inside = paths.into_iter().map(|path| path.trim_start_matches("self::").to_owned());
            exported_from.extend(inside.filter_map(|path| {
                Some((path.rsplit_once("::")?.1.to_owned(), path.split_once("::")?.0.to_owned()))
            }));
            continue;
        }
        let up = "super::".repeat(module.len());
        let from_root = paths.iter().filter_map(|path| {
            path.strip_prefix("crate::").or_else(|| path.strip_prefix(&up))?.split("::").next()
        });
        imports.entry(module[0].to_owned()).or_default().extend(from_root.map(str::to_owned));
    }
    let top = |name: &String| exported_from.get(name).filter(|_| !imports.contains_key(name));
    let resolved = imports.iter().map(|(module, names)| {
        let names = names.iter().map(|name| top(name).unwrap_or(name).clone());
        (module.clone(), names.filter(|name| name != module).collect())
    });
    resolved.collect()
}

/// Returns the paths in code, with the braces of `use` multiplied out.
fn paths(text: &str) -> Vec<String> {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let code = code.lines().map(|line| line.split("//").next().unwrap_or_default());
    let (mut paths, mut prefixes, mut path) = (Vec::new(), vec![String::new()], String::new());
    for letter in code.flat_map(|line| line.chars().chain([' '])) {
        if letter.is_alphanumeric() || "_:".contains(letter) {
            path.push(letter);
            continue;
        }
        let whole = format!("{}{path}", prefixes.last().map_or("", String::as_str));
        if letter == '{' {
            prefixes.push(if path.ends_with("::") { whole } else { String::new() });
        } else if !path.is_empty() && whole.contains("::") {
            paths.push(whole);
        }
        if letter == '}' {
            prefixes.pop();
        }
        path.clear();
    }
    paths
}

/// Removes the modules that are in no circle: those that import none of the others, or that none imports.
fn in_circles(mut imports: Imports) -> Imports {
    loop {
        let before = imports.clone();
        imports.retain(|module, names| {
            names.retain(|name| before.contains_key(name));
            !names.is_empty() && before.values().any(|names| names.contains(module))
        });
        if imports == before {
            return imports;
        }
    }
}
