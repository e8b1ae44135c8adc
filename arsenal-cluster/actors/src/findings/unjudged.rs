//! Says which processes the detectors could not judge, so that the lack of findings is not taken for health.

use arsenal_node::findings::{NotJudged, wording::many};

use super::Facts;
use crate::process::open::ProcessTroubles;

/// The advice for actors that have no record.
const ADVICE_TO_OBSERVE: &str = "Put `#[arsenal::observed]` on the `impl Actor` of each type.";
/// The advice for mailboxes that are not measured, in a program that has not asked for waiting times.
const ADVICE_TO_MEASURE: &str = "For waiting times, wrap the `tracing` subscriber in `arsenal::with_waiting_times`, or call \
                       `arsenal::waiting_times()` if there is none.";

/// Returns an entry for each blind spot: no actors at all, actors without a record, and mailboxes that are not
/// measured.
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
            "{ADVICE_TO_OBSERVE} Without it, actors are seen only with the feature `cluster` and on the ractor that Arsenal \
             links; `cargo tree -d` shows a second version."
        );
        list.push(entry("actors", 0, String::from("No actor of the program is seen"), &advice));
    }
    let actors = sum(|troubles| troubles.unobserved);
    if actors > 0 {
        let summary = format!("Not observed: {}", many(actors as u64, "actor"));
        list.push(entry("actors", actors, summary, ADVICE_TO_OBSERVE));
    }
    let mailboxes = sum(|troubles| troubles.uncounted);
    if mailboxes > 0 {
        let summary =
            format!("Not measured: the waiting messages of {}", many(mailboxes as u64, "actor"));
        let obstacle =
            facts.shares.values().find_map(|share| share.processes.why_uncounted.as_deref());
        let advice = format!(
            "An actor that is never idle is still reported. {}",
            obstacle.unwrap_or(ADVICE_TO_MEASURE)
        );
        list.push(entry("mailboxes", mailboxes, summary, &advice));
    }
    list
}
