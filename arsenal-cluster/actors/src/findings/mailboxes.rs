//! Detects mailboxes that receive more messages than are handled.

use arsenal_node::findings::wording::{many, span};

use super::{
    Facts, Finding, FindingCode, FindingLevel,
    declaration::Declaration,
    next,
    processes::{Group, about, count, grouped, who, worst},
};
use crate::process::ProcessTrouble;

/// Fraction of its life from which a process counts as busy. Below it, the handlers of the process
/// mostly wait.
const BUSY_MIN: f64 = 0.5;

/// The combined backlog of all nodes.
#[derive(Default)]
struct Backlog {
    depth: u64,
    oldest_ms: u64,
    growth_per_s: Option<f64>,
    busy_share: f64,
    /// The longest waiting time of the processes whose messages are not counted.
    waited_ms: u64,
    /// The longest time without a break of the processes whose mailboxes are not measured.
    never_idle_ms: u64,
}

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let behind = |trouble: &ProcessTrouble| {
        matches!(
            trouble,
            ProcessTrouble::Behind { .. }
                | ProcessTrouble::Late { .. }
                | ProcessTrouble::NeverIdle { .. }
        )
        .then_some(())
    };
    let groups = grouped(facts, behind).into_iter();
    groups.map(|((kind, ()), group)| describe(facts, kind, &group)).collect()
}

fn describe(facts: &Facts, kind: &str, group: &Group<'_>) -> Finding {
    let number = count(group);
    let backlog = Backlog::of(group);
    let mut found = about(FindingCode::MailboxGrowth, kind, group);
    found.summary = format!(
        "{} {} behind",
        who(facts, kind, group),
        if number == 1 { "falls" } else { "fall" }
    );
    found.evidence = backlog.evidence();
    found.measure = Some(String::from("mailbox_depth"));
    found.meaning = String::from(if backlog.growth_per_s.is_some_and(|growth| growth < 0.1) {
        "Responses are late until the backlog is cleared."
    } else {
        "More messages arrive than are handled: responses are late, and memory grows."
    });
    found.advice = String::from(if backlog.busy_share < BUSY_MIN {
        "The handler spends its time waiting, not computing. Find out what it waits for, and which \
         messages are slow."
    } else {
        "The actor is busy: spread its work over more actors, or send it fewer messages."
    });
    if backlog.is_counted() {
        found.number("mailbox_depth", backlog.depth);
        found.number("oldest_message_ms", backlog.oldest_ms);
    } else if backlog.waited_ms > 0 {
        found.measure = Some(String::from("waited_ms"));
        found.number("waited_ms", backlog.waited_ms);
    } else {
        let verb = if number == 1 { "is" } else { "are" };
        found.summary = format!("{} {verb} never idle", who(facts, kind, group));
        found.measure = Some(String::from("not_idle_ms"));
        found.number("not_idle_ms", backlog.never_idle_ms);
    }
    let rates = [("growth_per_s", backlog.growth_per_s), ("busy_share", Some(backlog.busy_share))];
    for (name, rate) in rates {
        if let Some(rate) = rate.and_then(serde_json::Number::from_f64) {
            found.number(name, rate);
        }
    }
    add_diagnosis(&mut found, kind, &backlog, group);
    let Some(worst) = worst(group) else { return found };
    found.next = vec![
        next::show_process(&worst.pid),
        next::list_messages(kind),
        next::trace_process(&worst.pid),
    ];
    if worst.can_restart {
        found.next.push(next::restart_process(&worst.pid));
    }
    if number > 1 {
        let sort = if backlog.is_counted() { "mailbox_depth" } else { "busy" };
        found.next.push(next::list_processes(kind, sort));
    }
    found
}

/// Says whether the backlog keeps growing. One that does not may be normal, so the advice offers to declare it.
fn add_diagnosis(finding: &mut Finding, actor_type: &str, backlog: &Backlog, group: &Group<'_>) {
    let diagnoses = || group.iter().map(|(_, unhealthy)| &unhealthy.diagnosis);
    if finding.level == FindingLevel::Critical
        || diagnoses().any(|diagnosis| diagnosis.keeps_growing)
    {
        return;
    }
    finding.mark_as_maybe_healthy();
    let waited_ms = backlog.oldest_ms.max(backlog.waited_ms);
    let is_measured = backlog.is_counted() || waited_ms > 0;
    finding.meaning = String::from(if is_measured {
        "Responses are late. If the backlog keeps growing, memory use grows with it."
    } else {
        "Either more messages arrive than are handled, or the actor always has work by design."
    });
    let declaration = Declaration {
        actor_type,
        place: diagnoses().next().map_or_default(|diagnosis| diagnosis.limits_place),
    };
    let line = declaration.time("backlog", None, is_measured.then_some(waited_ms));
    let caveat = if is_measured {
        ""
    } else {
        "; after that, Arsenal detects an overload only with `arsenal::with_waiting_times`"
    };
    finding.advice = format!("{} If this is normal, declare {line}{caveat}.", finding.advice);
}

impl Backlog {
    fn of(group: &Group<'_>) -> Self {
        let mut all = Self::default();
        for (_, unhealthy) in group {
            if let ProcessTrouble::Behind { mailbox_depth, oldest_ms, growth_per_s, busy_share } =
                unhealthy.trouble
            {
                all.depth = all.depth.saturating_add(mailbox_depth);
                all.oldest_ms = all.oldest_ms.max(oldest_ms);
                all.busy_share = all.busy_share.max(busy_share);
                if let Some(growth) = growth_per_s {
                    *all.growth_per_s.get_or_insert_default() += growth;
                }
            } else if let ProcessTrouble::Late { waited_ms, busy_share } = unhealthy.trouble {
                all.waited_ms = all.waited_ms.max(waited_ms);
                all.busy_share = all.busy_share.max(busy_share);
            } else if let ProcessTrouble::NeverIdle { longest_ms, busy_share } = unhealthy.trouble {
                all.never_idle_ms = all.never_idle_ms.max(longest_ms);
                all.busy_share = all.busy_share.max(busy_share);
            }
        }
        all
    }

    const fn is_counted(&self) -> bool {
        self.depth > 0 || (self.waited_ms == 0 && self.never_idle_ms == 0)
    }

    fn evidence(&self) -> String {
        if !self.is_counted() && self.waited_ms > 0 {
            let time = span(self.waited_ms);
            return format!(
                "The last message had waited for {time}; the number of waiting messages is not \
                 known"
            );
        }
        if !self.is_counted() {
            let time = span(self.never_idle_ms);
            return format!(
                "Messages have been handled without a break for {time}; the mailbox is not \
                 measured"
            );
        }
        let waiting = many(self.depth, "message");
        let verb = if self.depth == 1 { "waits" } else { "wait" };
        let oldest = span(self.oldest_ms);
        let growth = match self.growth_per_s {
            Some(growth) if growth >= 0.1 => format!("; {growth:.1} more each second"),
            Some(growth) if growth <= -0.1 => format!("; {:.1} fewer each second", -growth),
            Some(_) => String::from("; not growing at the moment"),
            None => String::new(),
        };
        format!("{waiting} {verb}, the oldest for {oldest}{growth}")
    }
}
