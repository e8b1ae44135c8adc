//! The rules of the code base that no compiler checks: see ARCHITECTURE.md.

#[cfg(test)]
mod builds;
#[cfg(test)]
mod features;
#[cfg(test)]
mod layout;
#[cfg(test)]
mod modules;
#[cfg(test)]
mod naming;
#[cfg(test)]
mod workspace;

use std::{collections::BTreeSet, fs, path::Path};

use naming::assert_named_only;
use workspace::{cargo, manifests, metadata, packages, root, sources};

/// The crates of this workspace, each with its allowed dependencies in the workspace.
const OURS: [(&str, &[&str]); 52] = [
    ("arsenal-macros", &[]),
    ("arsenal-core", &["arsenal-macros"]),
    ("arsenal-actors", &["arsenal-core", "arsenal-health", "arsenal-macros", "arsenal-node"]),
    ("arsenal-network", &["arsenal-core"]),
    ("arsenal-membership", &["arsenal-core", "arsenal-network"]),
    ("arsenal-directory", &["arsenal-core", "arsenal-network"]),
    ("arsenal-health", &[]),
    ("arsenal-access", &["arsenal-core"]),
    ("arsenal-sso", &["arsenal-client", "arsenal-core"]),
    ("arsenal-http", &["arsenal-access", "arsenal-core", "arsenal-sso"]),
    ("arsenal-node", &["arsenal-access", "arsenal-core", "arsenal-health", "arsenal-macros"]),
    ("arsenal-stacks", &["arsenal-core"]),
    ("arsenal-profiler", &["arsenal-actors", "arsenal-core", "arsenal-node", "arsenal-stacks"]),
    (
        "arsenal-runtime",
        &[
            "arsenal-access",
            "arsenal-actors",
            "arsenal-core",
            "arsenal-directory",
            "arsenal-membership",
            "arsenal-network",
            "arsenal-node",
        ],
    ),
    (
        "arsenal-supervisor",
        &[
            "arsenal-actors",
            "arsenal-core",
            "arsenal-directory",
            "arsenal-membership",
            "arsenal-network",
            "arsenal-node",
            "arsenal-runtime",
        ],
    ),
    (
        "arsenal-sandbox",
        &[
            "arsenal-actors",
            "arsenal-core",
            "arsenal-directory",
            "arsenal-membership",
            "arsenal-node",
            "arsenal-runtime",
            "arsenal-supervisor",
        ],
    ),
    (
        "arsenal-simulation",
        &[
            "arsenal-actors",
            "arsenal-core",
            "arsenal-directory",
            "arsenal-network",
            "arsenal-node",
            "arsenal-runtime",
        ],
    ),
    (
        "arsenal-cluster",
        &[
            "arsenal-experiments",
            "arsenal-remedies",
            "arsenal-actors",
            "arsenal-core",
            "arsenal-directory",
            "arsenal-membership",
            "arsenal-network",
            "arsenal-node",
            "arsenal-profiler",
            "arsenal-runtime",
            "arsenal-sandbox",
            "arsenal-simulation",
            "arsenal-supervisor",
        ],
    ),
    ("arsenal-cli", &["arsenal-access", "arsenal-client", "arsenal-core", "arsenal-sso"]),
    ("arsenal-client", &[]),
    ("arsenal-dashboard", &["arsenal-core"]),
    ("arsenal-mcp", &["arsenal-client", "arsenal-core"]),
    (
        "arsenal-operations",
        &[
            "arsenal-access",
            "arsenal-experiments",
            "arsenal-fleet",
            "arsenal-remedies",
            "arsenal-actors",
            "arsenal-cluster",
            "arsenal-core",
            "arsenal-node",
            "arsenal-profiler",
            "arsenal-runtime",
            "arsenal-sandbox",
            "arsenal-supervisor",
        ],
    ),
    (
        "arsenal-service",
        &[
            "arsenal-access",
            "arsenal-cli",
            "arsenal-core",
            "arsenal-http",
            "arsenal-mcp",
            "arsenal-sso",
        ],
    ),
    (
        "arsenal-server",
        &[
            "arsenal-experiments",
            "arsenal-export",
            "arsenal-fleet",
            "arsenal-runtime",
            "arsenal-search",
            "arsenal-access",
            "arsenal-cli",
            "arsenal-client",
            "arsenal-core",
            "arsenal-cluster",
            "arsenal-dashboard",
            "arsenal-http",
            "arsenal-mcp",
            "arsenal-node",
            "arsenal-operations",
            "arsenal-service",
            "arsenal-supervisor",
        ],
    ),
    (
        "arsenal",
        &[
            "arsenal-actors",
            "arsenal-cluster",
            "arsenal-core",
            "arsenal-dashboard",
            "arsenal-macros",
            "arsenal-node",
            "arsenal-access",
            "arsenal-experiments",
            "arsenal-export",
            "arsenal-fleet",
            "arsenal-http",
            "arsenal-mcp",
            "arsenal-operations",
            "arsenal-remedies",
            "arsenal-profiler",
            "arsenal-server",
            "arsenal-service",
            "arsenal-async-trait-on-node",
            "arsenal-experiments-on-node",
            "arsenal-fleet-on-node",
            "arsenal-profiles-on-node",
            "arsenal-remedies-on-node",
        ],
    ),
    ("arsenal-async-trait-on-node", &["arsenal-server"]),
    ("arsenal-experiments-on-node", &["arsenal-server"]),
    ("arsenal-fleet-on-node", &["arsenal-server"]),
    ("arsenal-profiles-on-node", &["arsenal-server"]),
    ("arsenal-remedies-on-node", &["arsenal-server"]),
    ("arsenal-remedies", &["arsenal-access", "arsenal-actors", "arsenal-core", "arsenal-node"]),
    (
        "arsenal-export",
        &["arsenal-access", "arsenal-client", "arsenal-core", "arsenal-node", "arsenal-service"],
    ),
    ("arsenal-fleet", &["arsenal-access", "arsenal-client", "arsenal-core", "arsenal-node"]),
    ("self-healing", &["arsenal"]),
    ("arsenal-experiments", &["arsenal-access", "arsenal-actors", "arsenal-core", "arsenal-node"]),
    (
        "arsenal-search",
        &[
            "arsenal-actors",
            "arsenal-core",
            "arsenal-experiments",
            "arsenal-network",
            "arsenal-runtime",
            "arsenal-simulation",
        ],
    ),
    ("booking", &["arsenal"]),
    ("shop", &["arsenal"]),
    ("custom-operation", &["arsenal"]),
    ("embed", &["arsenal"]),
    ("greeter", &["arsenal"]),
    ("notes", &["arsenal"]),
    ("own-component", &["arsenal"]),
    ("realworld", &["arsenal"]),
    ("slow-shop", &["arsenal"]),
    ("arsenal-compiler-tests", &[]),
    (
        "arsenal-same-features",
        &[
            "arsenal-client",
            "arsenal-cluster",
            "arsenal-core",
            "arsenal-health",
            "arsenal-node",
            "arsenal-operations",
        ],
    ),
    ("arsenal-public-tests", &["arsenal-core", "arsenal-service"]),
    ("arsenal-service-tests", &["arsenal-core", "arsenal-service"]),
    ("arsenal-test-support", &[]),
    ("arsenal-tests", &["arsenal-client", "arsenal-core", "arsenal-cluster", "arsenal-server"]),
];

/// Crates with external dependencies that they must not have directly.
const FORBIDDEN: [(&str, &[&str]); 12] = [
    ("arsenal-core", &["ractor", "ractor_cluster"]),
    ("arsenal-dashboard", &["ractor", "ractor_cluster"]),
    ("arsenal-actors", &["ractor_cluster"]),
    ("arsenal-network", &["axum"]),
    ("arsenal-membership", &["axum", "ractor_cluster"]),
    ("arsenal-directory", &["axum", "ractor", "ractor_cluster"]),
    ("arsenal-runtime", &["axum", "hickory-resolver", "ractor_cluster"]),
    ("arsenal-supervisor", &["axum", "hickory-resolver", "ractor_cluster"]),
    ("arsenal-sandbox", &["axum", "hickory-resolver", "ractor_cluster"]),
    ("arsenal-simulation", &["axum", "hickory-resolver", "ractor_cluster"]),
    ("arsenal-cluster", &["axum", "hickory-resolver", "ractor_cluster"]),
    ("arsenal-operations", &["axum", "ractor", "ractor_cluster"]),
];

const FILE_LINES_MAX: usize = 500;

/// Files that a program writes. They are looked up, not read from top to bottom.
const GENERATED: [&str; 2] = ["clients/rust/src/generated", "tests/released/src/paths"];

/// The crate with released code. It names all other crates, and cannot follow new lints.
const RELEASED: &str = "arsenal-released";

/// Names without a meaning.
const EMPTY_NAMES: [&str; 7] = ["common", "helper", "helpers", "manager", "misc", "util", "utils"];

#[test]
fn crates_depend_on_each_other_in_one_direction() {
    for (name, dependencies) in packages().into_iter().filter(|(name, _)| name != RELEASED) {
        let (_, allowed) = OURS
            .iter()
            .find(|(ours, _)| *ours == name)
            .unwrap_or_else(|| panic!("`{name}` is missing in the table of this test"));
        let is_ours = |dependency: &&String| OURS.iter().any(|(ours, _)| ours == dependency);
        for dependency in dependencies.iter().filter(is_ours) {
            assert!(allowed.contains(&dependency.as_str()), "{name} depends on {dependency}");
        }
        let forbidden = FORBIDDEN.iter().find(|(ours, _)| *ours == name);
        for dependency in forbidden.map_or(&[][..], |(_, forbidden)| forbidden) {
            assert!(!dependencies.contains(*dependency), "{name} depends on {dependency}");
        }
        if name == "arsenal-macros" {
            let expected = ["proc-macro2", "quote", "syn"].map(String::from);
            assert_eq!(dependencies, expected.into(), "every user has to compile these");
        }
    }
}

#[test]
fn nobody_pays_for_what_they_do_not_use() {
    assert_needs_none("arsenal-core", &["ractor"]);
    assert_needs_none("arsenal", &["chitchat", "openraft", "ractor", "rustls"]);
    assert_needs_none("arsenal --features actors", &["chitchat", "openraft", "ractor", "rustls"]);
    let of_clusters = ["axum", "chitchat", "hickory", "rustls", "tokio-rustls", "ractor_cluster "];
    assert_needs_none("arsenal-actors --features ractor", &of_clusters);
    let of_members = ["ractor", "openraft", "chitchat", "axum", "rustls"];
    assert_needs_none("arsenal-node", &of_members);
    assert_needs_none("arsenal-actors", &of_members);
    assert_needs_none("arsenal-operations --features processes", &of_members);
    assert_needs_none("arsenal-http", &["ractor", "openraft", "chitchat", "rustls"]);
    let tools = ["arsenal-supervisor", "arsenal-sandbox", "arsenal-simulation", "arsenal-stacks"];
    assert_needs_none("arsenal-server", &tools);
    assert_needs_none(
        "arsenal --features node",
        &["arsenal-experiments", "arsenal-fleet", "arsenal-remedies", "arsenal-search"],
    );
    assert_needs_none("arsenal --features observer", &["arsenal-stacks", "backtrace"]);
}

/// The crates that each size compiles on Linux, ours included. A commit that needs more says why.
const CRATES_MAX: [(&str, usize); 3] = [("", 102), ("actors", 207), ("cluster", 397)];

#[test]
fn no_size_compiles_more_crates_than_its_budget() {
    for (features, most) in CRATES_MAX {
        let arguments = "tree --package arsenal --edges normal,build --prefix none --target x86_64-unknown-linux-gnu";
        let arguments: Vec<&str> = arguments.split(' ').chain(["--features", features]).collect();
        let tree = cargo(&arguments);
        let crates: BTreeSet<Vec<&str>> =
            tree.lines().map(|line| line.split(' ').take(2).collect()).collect();
        assert!(crates.len() <= most, "the size `{features}` compiles {} crates", crates.len());
    }
}

/// Asserts that a package without its default features depends on no package with these beginnings of names, not even
/// indirectly. Arguments of cargo may follow the name of the package.
fn assert_needs_none(package: &str, forbidden: &[&str]) {
    let arguments = format!("tree --edges normal --prefix none --no-default-features -p {package}");
    let tree = cargo(&arguments.split(' ').collect::<Vec<_>>());
    assert!(tree.contains("serde_json v"), "{tree}");
    for line in tree.lines() {
        let is_forbidden = forbidden.iter().any(|name| line.starts_with(name));
        assert!(!is_forbidden, "{package} needs {line}");
    }
}

#[test]
fn concrete_parts_are_named_where_they_belong() {
    assert_named_only("arsenal-core/src", "axum", &["arsenal-core/src/http/"]);
    assert_named_only(
        "arsenal-core/src",
        "utoipa",
        &["arsenal-core/src/openapi/frame.rs", "arsenal-core/src/http/swagger.rs"],
    );
    assert_named_only("crates/network/src", "ractor_cluster", &["crates/network/src/ractor/"]);
    assert_named_only(
        "crates/membership/src",
        "hickory_resolver",
        &["crates/membership/src/discovery/dns/"],
    );
    assert_named_only("server/src", "RactorNetwork", &["server/src/run.rs"]);
}

#[test]
fn files_are_short_and_say_what_they_are_for() {
    for file in sources() {
        let text = fs::read_to_string(root().join(&file)).unwrap();
        let lines = text.lines().take_while(|line| *line != "#[cfg(test)]").count();
        let is_generated = GENERATED.iter().any(|folder| file.starts_with(folder));
        let is_short = lines <= FILE_LINES_MAX || is_generated;
        assert!(is_short, "{} has {lines} lines", file.display());
        for part in &file {
            let name = part.to_string_lossy();
            let name = name.trim_end_matches(".rs");
            assert!(
                !EMPTY_NAMES.contains(&name),
                "{} has a name without a meaning",
                file.display()
            );
        }
        let is_of_a_test = file.iter().any(|part| part == "tests");
        let is_introduced = is_of_a_test || text.starts_with("//!");
        assert!(is_introduced, "{} has no module documentation", file.display());
    }
}

#[test]
fn every_crate_takes_the_lints_of_the_workspace() {
    for manifest in manifests() {
        let text = fs::read_to_string(&manifest).unwrap();
        let has_lints = text.contains("\n[lints]\nworkspace = true\n");
        let is_released = text.contains(&format!("name = \"{RELEASED}\""));
        let manifest = manifest.display();
        assert!(has_lints || is_released, "{manifest} has no `[lints] workspace = true`");
    }
}

#[test]
fn the_architecture_names_every_crate() {
    let text = fs::read_to_string(root().join("ARCHITECTURE.md")).unwrap();
    for (name, _) in OURS {
        let folder = name.trim_start_matches("arsenal-");
        assert!(text.contains(folder), "ARCHITECTURE.md does not name {name}");
    }
}

/// An operation of a crate without the mark would count as one of the program, with other rules of access.
#[test]
fn every_crate_of_the_product_marks_itself() {
    let depends_on_core: BTreeSet<String> = packages()
        .into_iter()
        .filter(|(_, dependencies)| dependencies.contains("arsenal-core"))
        .map(|(name, _)| name)
        .collect();
    let mut marked = 0;
    for package in metadata()["packages"].as_array().unwrap() {
        let name = package["name"].as_str().unwrap();
        let is_product = package["publish"].is_null();
        if !is_product || !depends_on_core.contains(name) {
            continue;
        }
        let manifest = Path::new(package["manifest_path"].as_str().unwrap());
        let library = fs::read_to_string(manifest.with_file_name("src/lib.rs")).unwrap();
        assert!(library.contains("\narsenal_core::own_crate!("), "{name} lacks `own_crate!`");
        marked += 1;
    }
    assert!(marked > 20, "only {marked} crates were looked at");
}
