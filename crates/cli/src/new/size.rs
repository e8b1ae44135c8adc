//! Tells from the dependencies of a crate how much of Arsenal it has. Pure.

use super::{
    manifest::{ACTORS, ARSENAL, SERVER},
    members::Member,
};

/// The sizes of a program, smallest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Size {
    /// Operations only.
    Service,
    /// Observed actors, without a cluster.
    Actors,
    /// A node of a cluster.
    Cluster,
}

impl Size {
    /// Returns the size of a crate; `None` if it does not depend on Arsenal.
    pub(super) fn of(member: &Member) -> Option<Self> {
        let has = |package| member.dependency(package).is_some();
        if has(SERVER.name) || has("arsenal-cluster") {
            return Some(Self::Cluster);
        }
        let of_light_crate = has(ACTORS.name).then_some(Self::Actors);
        Self::of_front(member).max(of_light_crate)
    }

    /// Returns the size of a crate's dependency on `arsenal` itself.
    pub(super) fn of_front(member: &Member) -> Option<Self> {
        let features = &member.dependency(ARSENAL.name)?.features;
        Some(Self::of_features(features.iter()))
    }

    /// Returns the size that these features of `arsenal` give.
    pub(super) fn of_features(features: impl Iterator<Item = impl AsRef<str>>) -> Self {
        let sizes = features.map(|feature| match feature.as_ref() {
            "cluster" | "node" | "sandboxes" | "search" | "simulation" | "supervisor" => {
                Self::Cluster
            }
            "actors" | "experiments" | "fleet" | "history" | "observer" | "profiles"
            | "remedies" => Self::Actors,
            _ => Self::Service,
        });
        sizes.max().unwrap_or(Self::Service)
    }
}
