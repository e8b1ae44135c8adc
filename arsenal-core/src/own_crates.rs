//! Tells the operations and types of Arsenal from those of a program.

/// The crates of Arsenal that have operations, or types in their schemas.
const OWN_CRATES: [&str; 21] = [
    "arsenal_core",
    "arsenal_access",
    "arsenal_service",
    "arsenal_actors",
    "arsenal_membership",
    "arsenal_network",
    "arsenal_directory",
    "arsenal_health",
    "arsenal_node",
    "arsenal_runtime",
    "arsenal_supervisor",
    "arsenal_sandbox",
    "arsenal_simulation",
    "arsenal_cluster",
    "arsenal_operations",
    "arsenal_dashboard",
    "arsenal_server",
    "arsenal_profiler",
    "arsenal_experiments",
    "arsenal_remedies",
    "arsenal_fleet",
];

/// Returns true if a crate, or the package of that name, is part of Arsenal.
pub fn is_own_crate(name: &str) -> bool {
    OWN_CRATES.contains(&name.replace('-', "_").as_str())
}
