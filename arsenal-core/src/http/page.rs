//! The page `/docs`: its files, and the list of operations with which it starts.

use std::{collections::BTreeMap, sync::LazyLock};

use serde_json::{Value, json};

use super::files::{Fixed, media_type_of};
use crate::{registry::Registry, spec::OperationSpec};

/// The file of the page itself.
pub(super) const START: &str = "docs.html";

macro_rules! files {
    ($($name:literal,)*) => {
        /// The files in the folder `page` of this crate.
        const FILES: &[(&str, &str)] = &[$(($name, include_str!(concat!("../../page/", $name)))),*];
    };
}

files! {
    "docs.html",
}

/// Returns a file of the page.
pub(super) fn file(name: &str) -> Option<&'static Fixed> {
    static FIXED: LazyLock<BTreeMap<&str, Fixed>> = LazyLock::new(|| {
        FILES.iter().map(|(name, text)| (*name, Fixed::new(media_type_of(name), *text))).collect()
    });
    FIXED.get(name)
}

/// Returns the program and its operations, its own ones first. It has no schemas, which take half a
/// millisecond for each operation.
pub(super) fn index(registry: &Registry) -> Value {
    let mut operations = registry.in_api_version().documented().operations().to_vec();
    operations.sort_by_cached_key(|spec| spec.is_built_in());
    let (title, version) = registry.title();
    json!({
        "title": title,
        "version": version,
        "command": registry.command(),
        "has_cluster": !registry.is_standalone(),
        "has_swagger": cfg!(feature = "swagger"),
        "operations": operations.into_iter().map(row).collect::<Value>(),
    })
}

fn row(spec: &OperationSpec) -> Value {
    json!({
        "name": spec.name,
        "method": spec.method.as_str(),
        "path": spec.path,
        "summary": spec.summary,
        "access": spec.access.as_str(),
        "is_own": !spec.is_built_in(),
        "is_stream": spec.is_stream(),
        "is_long": spec.is_long(),
        "is_deprecated": spec.is_deprecated,
    })
}
