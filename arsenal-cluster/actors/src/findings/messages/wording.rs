//! Puts a story of failing messages into words. Pure.

use arsenal_core::{lean::SharedSort as _, name::NodeName};
use arsenal_node::{
    findings::{
        Finding, FindingCode, FindingLevel, NextOperation, amount,
        wording::{count, list, many, sentence, span},
    },
    health::Unit,
};

use super::{
    Facts,
    delays::{Chain, Link, worst_first},
    story::Story,
};
use crate::{
    findings::next,
    process::{ProcessId, messages::Problems},
    recording::{DelayCause, MessageFate},
};

/// The factor by which a hot actor gets more messages than the next one of its type.
const HOT_FACTOR: f64 = 5.0;

/// The reason of a story in words.
struct Cause {
    /// Completes the summary.
    headline: Option<String>,
    evidence: String,
    advice: &'static str,
}

/// Returns the finding of a story, with the findings of the operations that it explains.
pub(super) fn describe(
    facts: &Facts,
    story: &Story<'_>,
    level: FindingLevel,
    operations: &[Finding],
) -> Finding {
    let subject = format!("{}.{}", story.actor_type, story.outcome.as_str());
    let mut finding = Finding::new(FindingCode::MessagesFailing, level, &subject);
    let main = story.main_problems();
    let Some(last) = main.iter().min_by_key(|problems| problems.last_ago_ms) else {
        return finding;
    };
    let cause = story
        .chain
        .as_ref()
        .map_or_else(|| cause_in_error(last), |chain| cause_in_actor(facts, chain));
    let delayed =
        if story.chain.is_some() { worst_first(facts, &story.actor_type) } else { Vec::new() };
    let pids: Vec<ProcessId> = delayed.iter().map(|link| link.actor.pid.clone()).collect();
    finding.name_processes(&pids);
    finding.nodes = nodes_of(&pids, &main);
    let symptom = symptom(last);
    finding.summary = match cause.headline {
        Some(headline) => format!("{symptom}: {headline}"),
        None if last.outcome == MessageFate::NotDelivered => symptom,
        None => format!("{symptom} on {}", list(&finding.nodes)),
    };
    finding.evidence = cause.evidence;
    add_counts(&mut finding, story, operations);
    finding.since = story.problems.iter().map(|problems| problems.since.clone()).min();
    finding.actor_type = Some(story.actor_type.clone());
    finding.measure = Some(String::from("failed_messages"));
    finding.meaning = String::from(if last.outcome == MessageFate::Slow {
        "Callers have to wait, and may soon get timeouts."
    } else {
        "The senders get errors, or their work is not done."
    });
    cause.advice.clone_into(&mut finding.advice);
    if finding.count("handled_late") > 0 {
        finding.advice += " A call that has timed out stays in the mailbox, so each retry adds to \
            the load. Retry later or not at all, and let the handler skip a message if its reply \
            port `is_closed()`.";
    }
    if story.chain.as_ref().is_some_and(|chain| chain.root().actor.occupies_thread) {
        finding.number("blocked_threads", 1);
    }
    finding.next = first_step(last).into_iter().collect();
    finding.next.push(next::list_messages(&story.actor_type));
    finding.next.extend(pids.first().map(next::show_history));
    finding.next.extend(operations.first().map(|operation| next::read_errors(operation.subject())));
    finding
}

/// Returns the step that shows the cause, if the table of messages would only repeat the finding.
fn first_step(last: &Problems) -> Option<NextOperation> {
    if last.awaits_start {
        return Some(next::list_entities());
    }
    let recipient = last.last.recipient.as_ref()?;
    (last.outcome == MessageFate::NotAnswered).then(|| next::show_history(recipient))
}

/// Adds a story to the finding that names its cause.
pub(super) fn add_effects(
    cause: &mut Finding,
    facts: &Facts,
    story: &Story<'_>,
    operations: &[Finding],
) {
    if cause.code == FindingCode::MailboxGrowth
        && let Some(chain) = &story.chain
    {
        cause.add_evidence(&cause_in_actor(facts, chain).evidence);
    }
    add_counts(cause, story, operations);
    let is_waited_for = worst_first(facts, &story.actor_type)
        .iter()
        .any(|link| cause.processes.contains(&link.actor.pid));
    if cause.may_be_healthy() && is_waited_for {
        cause.advice = String::from(
            "Callers are waiting for this handler. Give its wait a time limit, or move the work \
             out of the handler. No built-in remedy ends the handler, because the work may still \
             succeed.",
        );
    }
}

fn nodes_of(delayed: &[ProcessId], main: &[&Problems]) -> Vec<NodeName> {
    let mut nodes: Vec<NodeName> = delayed.iter().map(|pid| pid.node.clone()).collect();
    if nodes.is_empty() {
        nodes.extend(main.iter().map(|problems| problems.node.clone()));
    }
    nodes.shared_sort();
    nodes.dedup();
    nodes
}

fn symptom(problems: &Problems) -> String {
    let recipient = problems.kind.shown_type();
    match problems.outcome {
        MessageFate::TimedOut | MessageFate::HandledLate => {
            format!("Calls to {recipient} time out")
        }
        MessageFate::Slow => format!("Calls to {recipient} are slow"),
        MessageFate::NotAnswered | MessageFate::Failed => {
            format!("Calls to {recipient} are not answered")
        }
        MessageFate::NotDelivered | MessageFate::LeftInMailbox => {
            format!("Messages to {recipient} are not delivered")
        }
        MessageFate::Unreadable => format!("Messages of {recipient} cannot be read"),
        MessageFate::TooLarge => format!("Messages of {recipient} are too large"),
    }
}

/// Adds the number of failed messages, and who suffers from them.
fn add_counts(finding: &mut Finding, story: &Story<'_>, operations: &[Finding]) {
    let main = story.main_problems();
    let Some(most) = main.iter().max_by_key(|problems| problems.last_minute) else { return };
    let failed: u64 = main.iter().map(|problems| problems.last_minute).sum();
    let message = most
        .kind
        .message
        .as_ref()
        .map_or_else(|| String::from("one"), |message| format!("`{message}`"));
    let sender = most.last.caller.as_ref().map_or_default(|caller| format!(" from {caller}"));
    let outcome = most.outcome.as_str().replace('_', " ");
    if failed > 0 {
        let example = if most.kind.message.is_none() && sender.is_empty() {
            String::new()
        } else {
            format!(", such as {message}{sender}")
        };
        finding.add_evidence(&format!(
            "{} in the last minute: {} to {}{example}",
            sentence(&outcome),
            many(failed, "message"),
            most.kind.shown_type()
        ));
    }
    finding.number("failed_messages", failed + finding.count("failed_messages"));
    let late = story.problems.iter().filter(|problems| {
        problems.outcome == MessageFate::HandledLate
            && problems.kind.shown_type() == story.actor_type
    });
    let late: u64 = late.map(|problems| problems.last_minute).sum();
    if late > 0 {
        finding.add_evidence(&format!(
            "{} worked on {} after the caller had given up",
            story.actor_type,
            many(late, "call")
        ));
        finding.number("handled_late", late);
    }
    for operation in operations {
        let (verb, number) = if operation.code == FindingCode::OperationFailing {
            ("fails", "faults")
        } else if operations
            .iter()
            .any(|other| other.code != operation.code && other.subject() == operation.subject())
        {
            // It also fails, which says more.
            continue;
        } else {
            ("is slow", "slow")
        };
        finding.add_evidence(&format!(
            "As a result, {} {verb} in {} of {}",
            operation.subject(),
            count(operation.count(number)),
            many(operation.count("runs"), "run")
        ));
    }
}

/// Returns what the error of the last message says.
fn cause_in_error(last: &Problems) -> Cause {
    let recipient = last.last.recipient.as_ref().map_or_default(|name| format!(", to `{name}`"));
    let advice = match last.outcome {
        MessageFate::NotDelivered if last.awaits_start => {
            "A message waits while its entity loads its state, saves it, or moves. Find out which \
             of these steps is slow. `supervisor.list_entities` shows a start of two seconds or \
             more as the last problem."
        }
        MessageFate::Unreadable => {
            "The sender and the recipient have different definitions of the message. Finish the \
             upgrade or roll it back, and send a new kind of message only once all nodes know it."
        }
        MessageFate::TooLarge => {
            "Send the data in parts, or store it and send its key. The size limit applies only \
             between nodes, so a test on one node does not reveal the problem."
        }
        MessageFate::NotAnswered | MessageFate::Failed => {
            "Look for a path through the handler that drops the reply port or stops the actor."
        }
        MessageFate::NotDelivered | MessageFate::LeftInMailbox => {
            "Check that the name is right, and that the actor is meant to be running. An actor id \
             changes with a restart or a move; a name does not."
        }
        MessageFate::TimedOut | MessageFate::HandledLate | MessageFate::Slow => {
            "These calls were not seen waiting at any recipient, so they are delayed before they \
             reach the mailbox. Look for an actor that starts slowly, a busy node, or a slow \
             network."
        }
    };
    Cause {
        headline: None,
        evidence: format!(
            "The last such message{recipient}, {} ago: {}",
            span(last.last_ago_ms),
            last.last.detail
        ),
        advice,
    }
}

/// Returns what the actor at the end of a chain was doing.
fn cause_in_actor(facts: &Facts, chain: &Chain<'_>) -> Cause {
    let root = chain.root();
    let who = name_of(root);
    let actor_type = &root.of_type.actor_type;
    let handler = handler_of(root);
    if !chain.cycle.is_empty() {
        let steps: Vec<String> = chain
            .cycle
            .iter()
            .map(|link| format!("{} in {}", name_of(*link), handler_of(*link)))
            .collect();
        return Cause {
            headline: Some(String::from("actors call each other in a cycle")),
            evidence: format!(
                "{} waits for {who}, until one of the calls times out",
                steps.join(" waits for ")
            ),
            advice: "An actor handles one message at a time, so it cannot answer while it waits. \
                Pass the data along with the call, or replace one of the calls with a message \
                that needs no reply.",
        };
    }
    let waiting = root
        .actor
        .mailbox_depth
        .filter(|depth| *depth > 0)
        .map_or_default(|depth| format!(", with {} waiting", many(depth, "message")));
    let running = span(root.actor.handling_ms);
    let (headline, evidence, advice) = match root.actor.cause {
        DelayCause::LongHandler if root.actor.occupies_thread => (
            format!("{handler} blocks its thread"),
            format!("{who} had kept a thread busy in {handler} for {running}{waiting}"),
            "Move the blocking call or the computation to `spawn_blocking`. If other messages must \
             not wait for it, also move it out of the handler.",
        ),
        DelayCause::LongHandler => (
            format!("{handler} waits too long"),
            format!(
                "{who} had waited in {handler} for {running}{waiting}{}",
                usual_duration(facts, root)
            ),
            "Look at what the handler waits for, such as a database or another service. If that time is normal, the callers' time limit is too short.",
        ),
        DelayCause::Queue => {
            return saturation(root, &format!("{waiting}{}", usual_duration(facts, root)));
        }
        DelayCause::NotRunning => (
            format!("{actor_type} does not get to run"),
            format!("{who} was running no handler{waiting}"),
            "Check whether other code blocks the threads of the actor's node, or whether the actor \
             is being moved.",
        ),
        DelayCause::ReplyOutstanding => (
            format!("{actor_type} keeps the reply port and does not answer"),
            format!("{who} was idle, and its handler had returned without replying"),
            "Find where the handler stores the reply port or passes it on, and which code should \
             reply later.",
        ),
    };
    Cause { headline: Some(headline), evidence, advice }
}

fn saturation(root: Link<'_>, backlog: &str) -> Cause {
    let who = name_of(root);
    let actor_type = &root.of_type.actor_type;
    let evidence = format!("{who} handles messages without a break{backlog}");
    match root.of_type.busiest.as_slice() {
        [first, second, ..]
            if first.pid == root.actor.pid && first.per_s >= HOT_FACTOR * second.per_s =>
        {
            Cause {
                headline: Some(format!("{who} gets far more messages than the others")),
                evidence: format!(
                    "{evidence}. It gets {:.0} messages a second; the next busiest {actor_type} on \
                     its node gets {:.1}",
                    first.per_s, second.per_s
                ),
                advice: "More nodes or threads do not help a single actor. Find out who sends so \
                    many messages to this actor, or split its work over several actors.",
            }
        }
        _ => Cause {
            headline: Some(format!("{actor_type} is saturated")),
            evidence,
            advice: "Make the handler faster, or the service that it waits for. Otherwise, spread \
                the work over more actors, or send fewer messages.",
        },
    }
}

fn name_of(link: Link<'_>) -> String {
    let pid = &link.actor.pid;
    link.actor.name.as_ref().map_or_else(
        || format!("{} {pid}", link.of_type.actor_type),
        |name| format!("`{name}` on {}", pid.node),
    )
}

fn handler_of(link: Link<'_>) -> String {
    let actor_type = &link.of_type.actor_type;
    link.actor
        .message
        .as_ref()
        .map_or_else(|| actor_type.clone(), |message| format!("{actor_type}.{message}"))
}

/// Returns a clause with the mean duration of the handler on its node, if that is known.
fn usual_duration(facts: &Facts, link: Link<'_>) -> String {
    let mut handled = facts
        .shares
        .get(&link.actor.pid.node)
        .into_iter()
        .flat_map(|report| &report.messages.handled);
    let of_handler = handled.find(|handled| {
        handled.kind.shown_type() == link.of_type.actor_type
            && handled.kind.message == link.actor.message
    });
    let mean_ms = of_handler.and_then(|handled| handled.mean_ms);
    mean_ms.map_or_default(|mean_ms| {
        format!("; {} takes {} on average", handler_of(link), amount(mean_ms, Unit::Ms))
    })
}
