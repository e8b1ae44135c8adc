//! The part of the operations that a client wants, from the query of its address.

use std::{collections::BTreeSet, fmt};

use arsenal_core::{
    described::DescribedOperation, effect::Effect, lean::CollectInserting as _, nearest::meant,
    spec::Access,
};

use crate::{catalogue::Catalogue, echo::echoed};

/// The operations that a client may run, and those that are tools of their own.
///
/// It is the query of the address: `/mcp?tags=process,node&access=read`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Profile {
    /// The tags whose operations are tools of their own; if empty, the operations of the user's
    /// program are.
    pub tags: Vec<String>,
    /// The highest role that operations may need: `read`, `operate` or `admin`. Without it, only
    /// the role of the caller counts. `read` also rules out every operation that changes something.
    pub access: Option<String>,
}

/// A profile that is not valid on this node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidProfile(String);

impl Profile {
    /// Returns the query of the address; empty for the default profile.
    pub fn query(&self) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        if !self.tags.is_empty() {
            query.append_pair("tags", &self.tags.join(","));
        }
        if let Some(access) = &self.access {
            query.append_pair("access", access);
        }
        query.finish()
    }
}

/// A profile whose tags exist.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CheckedProfile {
    tags: Vec<String>,
    pub(crate) access: Option<Access>,
    /// True if built-in operations get tools of their own by default, as in a program without a cluster.
    has_built_in_tools: bool,
}

impl CheckedProfile {
    /// Reads a query.
    pub(crate) fn read(query: &str, catalogue: &Catalogue) -> Result<Self, InvalidProfile> {
        let mut profile = Self { has_built_in_tools: !catalogue.has_cluster, ..Self::default() };
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "tags" => {
                    let tags = value.split(',').map(str::trim).filter(|tag| !tag.is_empty());
                    for tag in tags {
                        profile.tags.push(known_tag(tag, catalogue)?);
                    }
                }
                // The lowest role counts, so that a second parameter cannot lift the first one.
                "access" => {
                    profile.access = profile.access.into_iter().chain([access(&value)?]).min();
                }
                _ => {
                    let name = echoed(&name);
                    return Err(InvalidProfile(format!(
                        "unknown parameter `{name}`: `tags` and `access` are known"
                    )));
                }
            }
        }
        Ok(profile)
    }

    /// Returns true if clients with this profile may run the operation.
    pub(crate) fn admits(&self, spec: &DescribedOperation) -> bool {
        self.objection_to(spec).is_none()
    }

    /// Returns the property for which this profile rules an operation out, as the rest of a sentence.
    pub(crate) fn objection_to(&self, spec: &DescribedOperation) -> Option<String> {
        // The role of an open operation says nothing about who may call it.
        if spec.access > self.access? && !spec.audience.is_open() {
            return Some(format!("needs the role `{}`", spec.access.as_str()));
        }
        let is_change = spec.effect() != Effect::Reads;
        (is_change && self.is_read_only()).then(|| String::from("may change something"))
    }

    /// Returns true if the operation is a tool of its own.
    pub(crate) fn has_tool_for(&self, spec: &DescribedOperation) -> bool {
        let is_chosen = if self.tags.is_empty() {
            // The operations of sandboxes, whose scope is not their tag, would push the other tools out of the list.
            self.has_built_in_tools || (!spec.is_built_in && spec.scope == spec.tag)
        } else {
            self.tags.contains(&spec.tag)
        };
        is_chosen && self.admits(spec)
    }

    /// Returns true if clients with this profile may only read.
    pub(crate) fn is_read_only(&self) -> bool {
        self.access == Some(Access::Read)
    }
}

/// Returns a tag that some operation has. The error for any other tag suggests the tags that exist.
pub(crate) fn known_tag(tag: &str, catalogue: &Catalogue) -> Result<String, InvalidProfile> {
    let tags: BTreeSet<_> =
        catalogue.operations().iter().map(|spec| spec.tag.as_str()).collect_inserting();
    if tags.contains(tag) {
        return Ok(tag.to_owned());
    }
    let hint = match meant(tag, tags.iter().copied()) {
        Some(near) => format!("did you mean `{near}`?"),
        None => format!("there are {}", Vec::from_iter(tags).join(", ")),
    };
    Err(InvalidProfile(format!("unknown tag `{}`: {hint}", echoed(tag))))
}

fn access(text: &str) -> Result<Access, InvalidProfile> {
    let mut roles = [Access::Read, Access::Operate, Access::Admin].into_iter();
    roles.find(|role| role.as_str() == text).ok_or_else(|| {
        InvalidProfile(format!("`access={}` is not `read`, `operate` or `admin`", echoed(text)))
    })
}

impl fmt::Display for InvalidProfile {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl std::error::Error for InvalidProfile {}
