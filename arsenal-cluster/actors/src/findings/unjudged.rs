//! Says which processes the detectors could not judge, so that the lack of findings is not taken for health.

use arsenal_node::findings::{NotJudged, wording::many};

use super::Facts;
use crate::process::open::ProcessTroubles;

/// The advice for actors that have no record.
const ADVICE_TO_OBSERVE: &str = "Put `#[arsenal::observed]` on the `impl Actor` of each type.";
/// The advice for mailboxes that are not measured, in a program that has not asked for waiting times.
const ADVICE_TO_MEASURE: &str = "For waiting times, wrap the `tracing` subscriber in `arsenal::with_waiting_times`, or call \
                       `arsenal::waiting_times()` if there is none.";

/// Returns an entry for each blind spot: no actors at all, actors without a record, mailboxes that are not
/// measured, and thresholds for unknown types.
pub(super) fn list(facts: &Facts) -> Vec<NotJudged> {
    let sum = |count_of: fn(&ProcessTroubles) -> usize| -> usize {
        facts.shares.values().map(|share| count_of(&share.processes)).sum()
    };
    let entry = |what: &str, count: usize, summary: String, advice: &str| NotJudged {
        what: what.to_owned(),
        count,
        summary,
        advice: advice.to_owned(),
    };
    let mut list = Vec::new();
    if !facts.shares.is_empty() && sum(|troubles| troubles.processes) == 0 {
        let advice = format!(
            "{ADVICE_TO_OBSERVE} Without that attribute, Arsenal sees an actor only with the \
             feature `cluster`, and only if the actor uses the same version of ractor as Arsenal; \
             `cargo tree -d` shows whether there are two versions."
        );
        list.push(entry(
            "actors",
            0,
            String::from("Arsenal sees none of the program's actors"),
            &advice,
        ));
    }
    let actors = sum(|troubles| troubles.unobserved);
    if actors > 0 {
        let summary = format!("Not observed: {}", many(actors as u64, "actor"));
        let advice = format!(
            "{ADVICE_TO_OBSERVE} The actors of libraries, such as a factory of ractor, stay in this number."
        );
        list.push(entry("actors", actors, summary, &advice));
    }
    let mailboxes = sum(|troubles| troubles.uncounted);
    if mailboxes > 0 {
        let summary =
            format!("Not measured: the waiting messages of {}", many(mailboxes as u64, "actor"));
        let obstacle =
            facts.shares.values().find_map(|share| share.processes.why_uncounted.as_deref());
        let advice = format!(
            "An actor that is never idle is still reported, unless that is normal for its type. {}",
            obstacle.unwrap_or(ADVICE_TO_MEASURE)
        );
        list.push(entry("mailboxes", mailboxes, summary, &advice));
    }
    let unknown = unknown_types(facts);
    if !unknown.is_empty() {
        let summary = format!("Not applied: the thresholds for `{}`", unknown.join("`, `"));
        let advice = "No actor of such a type has run yet. Check the spelling: `arsenal actor \
            types` lists the names of the types.";
        list.push(entry("thresholds", unknown.len(), summary, advice));
    }
    list
}

/// Returns the types of thresholds that no node knows.
fn unknown_types(facts: &Facts) -> Vec<&str> {
    let lists = || facts.shares.values().map(|share| &share.processes.unknown_types);
    let of_first = lists().next().into_iter().flatten();
    of_first.filter(|name| lists().all(|list| list.contains(name))).map(String::as_str).collect()
}
