//! Merges the profiles of several clusters into one profile.

use std::iter;

use arsenal_core::error::OperationError;

use super::{Frame, FrameKind, NodeProfile, Profile, ProfileBuilder, ProfileSummary};

impl Profile {
    /// Merges profiles, each of which comes with the name of its cluster. Each stack then begins with its cluster.
    ///
    /// The result has the kind, the time and the filters of the first profile.
    ///
    /// # Errors
    ///
    /// `not_found` if there is no profile, `invalid_input` if a profile is malformed, and `conflict` if the profiles are
    /// of different kinds.
    pub fn of_clusters(
        profiles: &[(String, Self)],
        title: Option<String>,
    ) -> Result<Self, OperationError> {
        let Some((first_cluster, first_profile)) = profiles.first() else {
            return Err(OperationError::not_found("no cluster has a profile")
                .suggest("record a profile in each cluster with `profile.create`"));
        };
        let mut summary = ProfileSummary {
            title,
            nodes: Vec::new(),
            failures: Vec::new(),
            notes: Vec::new(),
            ..first_profile.summary.clone()
        };
        let mut builder = ProfileBuilder::default();
        for (cluster, profile) in profiles {
            // The profile comes from another program, and is trusted no more than a file.
            profile.validate()?;
            if profile.summary.kind != summary.kind {
                let first_kind = summary.kind.as_str();
                let kind = profile.summary.kind.as_str();
                return Err(OperationError::conflict(format!(
                    "the profile of `{first_cluster}` has the kind `{first_kind}`, but the profile of `{cluster}` has `{kind}`"
                )));
            }
            summary.add_cluster(cluster, profile.summary.clone());
            let cluster_frame = Frame::new(FrameKind::Cluster, cluster);
            for stack in &profile.stacks {
                builder
                    .add(iter::once(&cluster_frame).chain(profile.frames_of(stack)), stack.value);
            }
        }
        Ok(builder.finish(summary))
    }
}

impl ProfileSummary {
    /// Adds the nodes, the failures and the notes of one cluster's profile, each marked with the name of that cluster.
    fn add_cluster(&mut self, cluster: &str, part: Self) {
        // Values are sums over time, so a cluster that recorded for longer would seem to be busier. A difference of up
        // to a tenth gets no note.
        let tolerance_ms = self.duration_ms / 10;
        if part.duration_ms.abs_diff(self.duration_ms) > tolerance_ms {
            self.notes.push(format!(
                "`{cluster}` recorded for a different duration, {} ms, so its share is not \
                 comparable.",
                part.duration_ms
            ));
        }
        for note in part.notes {
            self.notes.push(format!("{cluster}: {note}"));
        }
        for node in part.nodes {
            self.nodes.push(NodeProfile { cluster: Some(cluster.to_owned()), ..node });
        }
        for mut failure in part.failures {
            failure.detail = format!("{cluster}: {}", failure.detail);
            self.failures.push(failure);
        }
    }
}
