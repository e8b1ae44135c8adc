//! The new experiment of a program without a cluster, in which only actors can have faults.

use std::path::Path;

use super::{
    code::{Actor, CrateCode},
    error::NewError,
    linking::Build,
    members::{Member, Members},
    size::Size,
};

/// The name that gives this experiment in a crate of any size.
const NAME: &str = "kill-actors";

const TEMPLATE: &str = include_str!("experiments/kill-actors.toml");

/// The target if no observed actor is found. Unlike `*`, it kills nothing that the user has not chosen.
const PLACEHOLDER: &str = "YourActor";

/// Returns the experiment without its name, if that name or the size of the crates at a folder calls for it.
pub(super) fn text(name: &str, folder: &Path) -> Result<Option<String>, NewError> {
    // An experiment may also be written outside of any crate.
    let members = Members::around(folder).unwrap_or_default();
    let crates = members.at(folder);
    let size = crates.iter().filter_map(|member| Size::of(member)).max();
    if name != NAME && size != Some(Size::Actors) {
        return Ok(None);
    }
    let actors = observed_actors(&members, &crates)?;
    // A supervisor is often the root, which nothing restarts, and with which the program ends.
    let victim = actors.iter().min_by_key(|actor| actor.is_supervisor);
    let pattern = victim.and_then(|actor| actor.type_pattern.as_deref());
    Ok(Some(TEMPLATE.replace("{actors}", pattern.unwrap_or(PLACEHOLDER))))
}

/// Returns the commands that run the experiment in this file.
pub(super) fn next_steps(file: &str) -> String {
    format!(
        "\nNext, check `actors` in the file, and start your program with ARSENAL_ALLOW_FAULTS=true. Then:\n  \
         arsenal experiment run {file}"
    )
}

/// Returns the observed actors with a known type in these crates, and in the libraries that they link.
fn observed_actors(members: &Members, crates: &[&Member]) -> Result<Vec<Actor>, NewError> {
    let builds: Vec<_> = crates.iter().map(|member| Build::by_default(members, member)).collect();
    let mut actors = Vec::new();
    for member in members.iter().filter(|member| builds.iter().any(|build| build.links(member))) {
        actors.extend(CrateCode::read(members, member)?.actors().cloned());
    }
    actors.retain(|actor| actor.is_observed && actor.type_pattern.is_some());
    Ok(actors)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const PROGRAM: &str = "
        impl Actor for Unobserved { type Msg = (); }
        #[arsenal::observed]
        impl Actor for Root { type Msg = (); async fn handle_supervisor_evt() {} }
        #[arsenal::observed]
        impl<T> Actor for staff::Cook<T> where T: Send { type Msg = T; }";

    /// Returns the target of the experiment with this name, in a crate with this feature of `arsenal`.
    fn target(name: &str, feature: &str, program: &str) -> Option<String> {
        let folder = tempfile::tempdir().unwrap();
        let manifest = format!(
            "package.name = 'shop'\ndependencies.arsenal = {{ version = '0.2', features = ['{feature}'] }}"
        );
        fs::write(folder.path().join("Cargo.toml"), manifest).unwrap();
        fs::create_dir(folder.path().join("src")).unwrap();
        fs::write(folder.path().join("src/main.rs"), program).unwrap();
        let text = text(name, &folder.path().canonicalize().unwrap()).unwrap()?;
        let experiment: toml::Table = text.parse().unwrap();
        Some(experiment["faults"][0]["actors"].as_str().unwrap().to_owned())
    }

    #[test]
    fn a_crate_without_a_cluster_kills_one_of_its_observed_actors() {
        assert_eq!(target("chaos", "actors", PROGRAM).as_deref(), Some("Cook<*>"));
        assert_eq!(target("chaos", "history", "").as_deref(), Some(PLACEHOLDER));
        assert_eq!(target("chaos", "cluster", PROGRAM), None);
        assert_eq!(target("kill-actors", "cluster", PROGRAM).as_deref(), Some("Cook<*>"));
    }
}
