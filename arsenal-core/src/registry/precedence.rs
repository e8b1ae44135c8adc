//! The operations of a program win over built-in ones, so that no release keeps a program from starting.

use super::routes::share_a_route;
use crate::spec::OperationSpec;

/// The tags in which released programs have built-in operations beside their own. No tag joins them: a program may
/// have had it first, with commands and token scopes that are named after it.
const SHARED_TAGS: [&str; 20] = [
    "alert",
    "blueprint",
    "caller",
    "cluster",
    "fault",
    "group",
    "health",
    "node",
    "operation",
    "process",
    "registry",
    "sandbox",
    "silence",
    "simulation",
    "supervisor",
    "threshold",
    "tool",
    "trace",
    "trouble",
    "voter",
];

/// Removes each built-in operation whose name, route or tag an operation of the program has, and returns those.
pub(super) fn give_way(all: &mut Vec<&'static OperationSpec>) -> Vec<&'static OperationSpec> {
    let mut own = all.clone();
    own.retain(|spec| !spec.is_built_in());
    let mut taken_tags = Vec::new();
    for spec in all.iter().filter(|spec| spec.is_built_in() && !SHARED_TAGS.contains(&spec.tag)) {
        if own.iter().any(|own| own.tag == spec.tag || has_path_below(own, spec.path)) {
            taken_tags.push(spec.tag);
        }
    }
    let is_replaced = |spec: &mut &'static OperationSpec| {
        // Nodes go on calling the internal operations of a tag on each other.
        let has_taken_tag = taken_tags.contains(&spec.tag) && !spec.is_internal;
        let clashes = |own: &&OperationSpec| own.name == spec.name || share_a_route(own, spec);
        spec.is_built_in() && (has_taken_tag || own.iter().any(clashes))
    };
    all.extract_if(.., is_replaced).collect()
}

fn has_path_below(spec: &OperationSpec, base: &str) -> bool {
    let mut below =
        spec.aliases.iter().chain([&spec.path]).filter_map(|path| path.strip_prefix(base));
    below.any(|rest| rest.is_empty() || rest.starts_with('/'))
}
