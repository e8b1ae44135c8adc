//! Says which processes the detectors could not judge, so that the lack of findings is not taken for health.

use arsenal_node::findings::{NotJudged, wording::many};

use super::Facts;
use crate::process::ProcessTroubles;

const OBSERVE: &str = "Put `#[arsenal::observed]` on the `impl Actor` of each type.";
const MEASURE: &str = "For waiting times, wrap the `tracing` subscriber in `arsenal::with_waiting_times`, or call \
                       `arsenal::waiting_times()` if there is none.";

pub(super) fn list(facts: &Facts) -> Vec<NotJudged> {
    let sum = |of: fn(&ProcessTroubles) -> usize| -> usize {
        facts.shares.values().map(|share| of(&share.processes)).sum()
    };
    let entry = |what: &str, count: usize, summary: String, advice: &str| NotJudged {
        what: what.to_owned(),
        count,
        summary,
        advice: advice.to_owned(),
    };
    let mut list = Vec::new();
    if !facts.shares.is_empty() && sum(|it| it.processes) == 0 {
        let advice = format!(
            "{OBSERVE} Without it, actors are seen only with the feature `cluster` and on the ractor that Arsenal \
             links; `cargo tree -d` shows a second version."
        );
        list.push(entry("actors", 0, String::from("No actor of the program is seen"), &advice));
    }
    let actors = sum(|it| it.unobserved);
    if actors > 0 {
        let summary = format!("Not observed: {}", many(actors as u64, "actor"));
        list.push(entry("actors", actors, summary, OBSERVE));
    }
    let mailboxes = sum(|it| it.uncounted);
    if mailboxes > 0 {
        let summary =
            format!("Not measured: the waiting messages of {}", many(mailboxes as u64, "actor"));
        let why = facts.shares.values().find_map(|share| share.processes.why_uncounted.as_deref());
        let advice =
            format!("An actor that is never idle is still reported. {}", why.unwrap_or(MEASURE));
        list.push(entry("mailboxes", mailboxes, summary, &advice));
    }
    list
}
