//! Groups the unhealthy processes of a node by type and problem, in one walk over all records.

use std::{cmp::Reverse, collections::BTreeMap, time::Duration};

use arsenal_core::lean::SharedSort as _;

use super::{
    Diagnosis, FactoryBacklog, GROUPS_MAX, ProcessTrouble, ProcessTroubles, UnhealthyProcess,
    UnhealthyProcesses,
    group::{Group, Kind},
    waiting::Waiting,
};
use crate::{
    process::{HealthStatus, ProcessTable, observing::Checkup},
    recording::{Awaited, Callback, Record, TypeRecord, clock, records, short_type, stamps},
};

/// Maximum number of new handlers, and of known ones, that one report asks a profiler to look at.
const UNPROBED_MAX: usize = 24;

impl ProcessTable {
    /// Returns everything but the failures and these factories, whose workers fall behind for the same cause.
    pub(super) fn unhealthy(&self, factories: &[FactoryBacklog]) -> ProcessTroubles {
        let is_explained = |record: &Record| {
            let mut pids = factories.iter().filter_map(|factory| factory.pid.as_ref());
            pids.any(|pid| Some(pid.local) == record.supervisor())
        };
        let checkup = self.checkup();
        let mut instrumented = 0;
        let mut uncounted = 0;
        let mut unprobed = Vec::new();
        let mut to_probe_again = Vec::new();
        let mut replies = Waiting::default();
        let mut groups: BTreeMap<(&'static str, Kind), Group> = BTreeMap::new();
        let mut waiting: BTreeMap<&'static str, u64> = BTreeMap::new();
        records::each(|record| {
            if record.home != self.home {
                return;
            }
            instrumented += 1;
            uncounted += usize::from(record.depth().is_none() && record.waited().is_none());
            replies.look(record, checkup.now);
            let vitals = checkup.vitals(record);
            if vitals.mailbox_depth > 0 {
                *waiting.entry(record.types.actor).or_default() += vitals.mailbox_depth;
            }
            if vitals.needs_stack {
                let is_new = record.awaited() == Awaited::Unknown;
                let list = if is_new { &mut unprobed } else { &mut to_probe_again };
                if list.len() < UNPROBED_MAX {
                    list.push(record.local);
                }
            }
            if vitals.status() == HealthStatus::Ok {
                return;
            }
            for (kind, status) in Kind::of(record, vitals, checkup.now).into_iter().flatten() {
                if matches!(kind, Kind::Late | Kind::NeverIdle) && is_explained(record) {
                    continue;
                }
                let group = groups.entry((record.types.actor, kind)).or_insert_with(Group::new);
                group.status = group.status.max(status);
                group.add(record.local, vitals, kind.time_ms(record, vitals));
            }
        });
        for ((actor, _), group) in &mut groups {
            group.waiting = waiting.get(actor).copied().unwrap_or_default();
        }
        let mut groups: Vec<_> = groups.into_iter().collect();
        groups.shared_sort_by_key(|(_, group)| Reverse((group.status, group.count)));
        groups.truncate(GROUPS_MAX);
        let told = groups
            .into_iter()
            .map(|((actor, kind), group)| self.describe_group(actor, kind, group, &checkup));
        let unobserved = self.uninstrumented(instrumented);
        unprobed.append(&mut to_probe_again);
        ProcessTroubles {
            unprobed,
            processes: instrumented + unobserved,
            unhealthy: told.collect(),
            waiting: replies.longest(self),
            unobserved,
            uncounted,
            why_uncounted: stamps::obstacle().filter(|_| uncounted > 0).map(String::from),
            ..ProcessTroubles::default()
        }
    }

    fn describe_group(
        &self,
        actor: &'static str,
        kind: Kind,
        mut group: Group,
        checkup: &Checkup,
    ) -> UnhealthyProcesses {
        group.keep_worst();
        let Group { status, count, depth, waiting, longest_ms, handler, worst } = group;
        let handler = handler.filter(|_| matches!(kind, Kind::Stuck { .. }));
        let busy_share = worst.first().map_or(0.0, |(_, local)| busy_share(*local, checkup.now));
        let trouble = match kind {
            Kind::Stuck { message, waits, .. } => {
                ProcessTrouble::Stuck { message: message.map(str::to_owned), waits, longest_ms }
            }
            Kind::Behind => ProcessTrouble::Behind {
                mailbox_depth: depth,
                oldest_ms: longest_ms,
                growth_per_s: self.backlogs().growth(actor, waiting, checkup.now),
                busy_share,
            },
            Kind::Late => ProcessTrouble::Late { waited_ms: longest_ms, busy_share },
            Kind::NeverIdle => ProcessTrouble::NeverIdle { longest_ms, busy_share },
            Kind::Paused => ProcessTrouble::Paused { rest_ms: longest_ms },
        };
        let began = || {
            let lasts =
                Duration::from_millis(handler.map_or(longest_ms, |verdict| verdict.problem_ms))
                    .as_nanos();
            checkup.now.saturating_sub(u64::try_from(lasts).unwrap_or(u64::MAX))
        };
        let since = (kind != Kind::Paused).then(|| self.clock.at(clock::instant_of(began())));
        let worst = worst.into_iter().map(|(_, local)| self.unhealthy_process(local, kind));
        UnhealthyProcesses {
            actor_type: short_type(actor).into_owned(),
            trouble,
            status,
            count,
            since,
            worst: worst.collect(),
            diagnosis: Diagnosis {
                handler,
                callee: self.callees.usual_callee(actor, checkup.now),
                keeps_growing: checkup.rules.growing_backlogs.contains(&actor),
                limits_place: TypeRecord::named(actor).limits_place(),
            },
        }
    }

    fn unhealthy_process(&self, local: u64, kind: Kind) -> UnhealthyProcess {
        let cell = self.source.get(local);
        let is_free = cell.as_ref().is_some_and(|cell| !self.is_protected(&**cell));
        // Before 0.16, a kill waits for the start and the cleanup of an actor. Only the linked version is known.
        let is_shielded = matches!(kind, Kind::Stuck { message: Some(name), .. }
            if Callback::named(name).is_some_and(|callback| callback != Callback::HandleSupervisorEvt));
        UnhealthyProcess {
            pid: self.id(local),
            can_restart: is_free && self.recipe(local).is_some(),
            resists_kill: !is_free || is_shielded && !cell.is_some_and(|cell| cell.is_linked()),
        }
    }
}

/// Returns the share of its life for which a process kept a thread busy, to two digits.
fn busy_share(local: u64, now: u64) -> f64 {
    let Some(record) = records::get(local) else { return 0.0 };
    let busy = Duration::from_nanos(record.counts().busy_nanos).as_secs_f64();
    let life = Duration::from_nanos(now.saturating_sub(record.started_at)).as_secs_f64();
    ((busy / life.max(0.001)).min(1.0) * 100.0).round() / 100.0
}
