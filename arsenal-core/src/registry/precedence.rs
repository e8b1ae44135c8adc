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

/// A built-in operation that is left out.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Replacement {
    /// The operation that is left out.
    pub built_in: &'static OperationSpec,
    /// The operation of the program that has its name, route or tag.
    pub own: &'static OperationSpec,
}

/// Removes each built-in operation whose name, route or tag an operation of the program has, and returns those.
pub(super) fn give_way(all: &mut Vec<&'static OperationSpec>) -> Vec<Replacement> {
    let mut of_program = all.clone();
    of_program.retain(|spec| !spec.is_built_in());
    let mut taken_tags = Vec::new();
    for spec in all.iter().filter(|spec| spec.is_built_in() && !SHARED_TAGS.contains(&spec.tag)) {
        let taker =
            of_program.iter().find(|own| own.tag == spec.tag || has_path_below(own, spec.path));
        taken_tags.extend(taker.map(|own| (spec.tag, own)));
    }
    let mut replacements = Vec::new();
    all.retain(|&spec| {
        if !spec.is_built_in() {
            return true;
        }
        let by_clash =
            of_program.iter().find(|own| own.name == spec.name || share_a_route(own, spec));
        // Nodes go on calling the internal operations of a tag on each other.
        let by_tag = taken_tags.iter().find(|(tag, _)| *tag == spec.tag && !spec.is_internal);
        let winner = by_clash.or_else(|| by_tag.map(|(_, own)| *own));
        replacements.extend(winner.map(|&own| Replacement { built_in: spec, own }));
        winner.is_none()
    });
    replacements
}

fn has_path_below(spec: &OperationSpec, base: &str) -> bool {
    let mut below =
        spec.aliases.iter().chain([&spec.path]).filter_map(|path| path.strip_prefix(base));
    below.any(|rest| rest.is_empty() || rest.starts_with('/'))
}
