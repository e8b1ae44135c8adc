//! Describes the types whose number of actors only rises, with what is known of where the actors come from.

use std::sync::atomic::Ordering::Relaxed;

use arsenal_health::judging::growth::Rise;
use serde::{Deserialize, Serialize};

use super::GROUPS_MAX;
use crate::{
    limits::LimitsPlace,
    process::{HealthStatus, ProcessId, ProcessTable, trends::Followed},
    recording::{TypeRecord, records},
};

/// A type whose number of actors only rises.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct GrowingActors {
    pub(crate) status: HealthStatus,
    pub(crate) rise: Rise,
    /// `None` for the actors that are not observed.
    pub(crate) origin: Option<Origin>,
}

/// The known facts about the actors of a growing type.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Origin {
    pub(crate) actor_type: String,
    pub(crate) limits_place: LimitsPlace,
    /// Number of actors of the type that have ended since the start; `None` on a simulated node.
    pub(crate) ended: Option<u64>,
    /// The actor that has started last.
    pub(crate) newest: ProcessId,
    pub(crate) newest_name: Option<String>,
    /// The type and the id of the supervisor of that actor.
    pub(crate) supervisor: Option<String>,
}

impl ProcessTable {
    /// Returns the types that keep growing, and have reached their thresholds.
    pub(super) fn growing_actors(&self) -> Vec<GrowingActors> {
        let of_actors = |(followed, rise): (&Followed, Rise)| match followed {
            Followed::Actors(name) => Some((name.map(TypeRecord::named), rise)),
            Followed::Backlog(_) | Followed::Jobs(_) => None,
        };
        let rises: Vec<_> = self.trends().growing().filter_map(of_actors).collect();
        let described =
            rises.into_iter().filter_map(|(of_type, rise)| self.describe_growth(of_type, rise));
        described.take(GROUPS_MAX).collect()
    }

    fn describe_growth(&self, of_type: Option<&TypeRecord>, rise: Rise) -> Option<GrowingActors> {
        if of_type.is_some_and(|of_type| self.is_entity_type(of_type.name)) {
            return None;
        }
        let rules = self.rules();
        let threshold =
            of_type.map_or(rules.growing_actors, |of_type| rules.of(of_type).growing_actors());
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a count")]
        let status = threshold?.status(rise.to as u64)?;
        let Some(of_type) = of_type else {
            return Some(GrowingActors { status, rise, origin: None });
        };

        let newest = self.busy().sums.get(of_type.name)?.newest;
        let supervisor = newest.supervisor.map(|local| {
            let record = records::get(local);
            let supervisor_type = record.map_or("the actor", |record| &record.of_type().short_name);
            format!("{supervisor_type} {}", self.id(local))
        });
        let origin = Origin {
            actor_type: of_type.short_name.to_string(),
            limits_place: of_type.limits_place(),
            ended: (!self.home.is_simulated()).then(|| of_type.ended.load(Relaxed)),
            newest: self.id(newest.local),
            newest_name: self.short_name(newest.local),
            supervisor,
        };
        Some(GrowingActors { status, rise, origin: Some(origin) })
    }
}
