//! Plans the Cargo feature of `--feature`, which each crate forwards to the libraries below it. Pure.

use super::{
    survey::{Crate, Survey},
    usage::Usage,
};
use crate::new::{
    error::NewError,
    members::{Dependency, Member},
};

/// The feature in one crate.
pub(super) struct Feature<'a> {
    pub(super) member: &'a Member,
    /// The dependencies and features that the feature turns on.
    pub(super) entries: Vec<String>,
}

/// Returns the feature of each crate that uses Arsenal, and of the crates that must pass it on.
pub(super) fn plan<'a>(
    name: &str,
    survey: &Survey<'a>,
    usages: &[Usage<'_>],
) -> Result<Vec<Feature<'a>>, NewError> {
    check_name(name)?;
    let usage_of = |package: &Crate<'_>| {
        let usage = usages.iter().find(|usage| usage.member == package.member)?;
        (usage.lacks_dependency() || usage.existing().is_some()).then_some(usage)
    };
    let users: Vec<_> =
        survey.crates.iter().filter(|package| usage_of(package).is_some()).collect();
    let mut features: Vec<Feature<'a>> = Vec::new();
    let mut pending = users.clone();
    while let Some(package) = pending.pop() {
        let member = package.member;
        if features.iter().any(|feature| feature.member == member) {
            continue;
        }
        refuse_implicit_feature(name, member)?;
        let mut entries = Vec::from_iter(usage_of(package).map(own_entry).transpose()?);
        for dependency in forwarded_to(member, survey, &users) {
            // Observing must not turn on a library that the build would not have otherwise.
            let weak = if dependency.optional { "?" } else { "" };
            entries.push(format!("{}{weak}/{name}", dependency.key()));
            pending.extend(survey.linked_by(dependency));
        }
        features.push(Feature { member, entries });
    }
    Ok(features)
}

/// Returns the dependencies to which a crate forwards the feature: the users of Arsenal, and those that lead to a user
/// which it may not reach otherwise. Cargo unifies features, so other manifests need no change.
fn forwarded_to<'a>(
    member: &'a Member,
    survey: &Survey<'_>,
    users: &[&Crate<'_>],
) -> Vec<&'a Dependency> {
    let reached = always_reached(member, survey, users);
    let is_needed = |library: &Crate<'_>| {
        let mut below = users.iter().filter(|user| library.largest_build.links(user.member));
        below.any(|user| user.member == library.member || !reached.contains(&user.member))
    };
    member
        .dependencies()
        .filter(|dependency| survey.linked_by(dependency).is_some_and(is_needed))
        .collect()
}

/// Returns the users of Arsenal that a crate links in every build, directly or through other users.
fn always_reached<'a>(
    member: &'a Member,
    survey: &Survey<'a>,
    users: &[&Crate<'_>],
) -> Vec<&'a Member> {
    let mut reached = Vec::new();
    let mut pending = vec![member];
    while let Some(dependent) = pending.pop() {
        let certain = dependent
            .dependencies()
            .filter(|dependency| !dependency.optional && dependency.target.is_none());
        for library in certain.filter_map(|dependency| survey.members.linked_by(dependency)) {
            if users.iter().any(|user| user.member == library) && !reached.contains(&library) {
                reached.push(library);
                pending.push(library);
            }
        }
    }
    reached
}

/// Returns the entry that turns on a crate's own dependency on Arsenal.
fn own_entry(usage: &Usage<'_>) -> Result<String, NewError> {
    match usage.existing() {
        None => Ok(format!("dep:{}", usage.needed.name)),
        Some(existing) if existing.optional => Ok(format!("dep:{}", existing.key())),
        Some(existing) => Err(NewError::usage(format!(
            "{} has `{}` in all builds, so no feature can turn it off; nothing was written",
            usage.member.name, existing.name
        ))),
    }
}

fn check_name(name: &str) -> Result<(), NewError> {
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "-_".contains(letter);
    if name.is_empty() || name.starts_with('-') || !name.chars().all(is_allowed) {
        return Err(NewError::usage(
            "the name of the feature has letters, digits, `-` and `_`, as in `--feature arsenal`",
        ));
    }
    Ok(())
}

/// Refuses the name of another optional dependency. The new feature would replace the one that Cargo makes for it.
fn refuse_implicit_feature(name: &str, member: &Member) -> Result<(), NewError> {
    let mut foreign = member.dependencies().filter(|dependency| !dependency.is_on_arsenal());
    if foreign.any(|dependency| dependency.optional && dependency.key() == name) {
        return Err(NewError::usage(format!(
            "{} has an optional dependency `{name}`; choose another name for the feature; nothing was written",
            member.name
        )));
    }
    Ok(())
}
