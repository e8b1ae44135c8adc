//! The habits of other command lines that synonyms do not explain.

use std::ops::RangeInclusive;

use arsenal_core::vocabulary::{SYNONYMS, meanings};

use super::{
    Commands, Typed,
    arguments::{NEEDLESS_IN_DRAIN, has_limit},
    flags::GivenFlag,
    meant_below,
};
use crate::catalogue::Operation;

/// Stands in a command for the value that follows the typed phrase. Without such a value, it is left out with its flag.
const VALUE: &str = "VALUE";

/// The command for the recent events. They come as a stream, which has no end of its own.
const EVENTS: &str = "cluster activity";

/// The command for the children of an actor. Without the name of one, the children of the cluster are meant.
const CHILDREN: &str = "actor list --supervisor VALUE";

/// The command for the tree below an actor, or for all trees.
const TREES: &str = "supervisor trees --root VALUE";

/// The command for the first ten actors. It takes no other limit.
const TOP: &str = "health top";

/// The command that moves the children off a node.
const DRAIN: &str = "supervisor drain";

/// Typed phrases with their commands. The first phrase that fits wins.
///
/// In a phrase of two words, the first word may also be typed as a synonym, and the two in either order. The second word is
/// taken literally, because `kill` is a synonym of `stop`, and the two must not be mixed up.
const PHRASES: &[(&str, &str)] = &[
    ("actor kill", "actor stop --mode kill"),
    ("actor delete", "actor stop"),
    ("actor rm", "actor stop"),
    ("actor logs", "log search --actor VALUE"),
    ("actor log", "log search --actor VALUE"),
    ("actor children", CHILDREN),
    ("actor events", "actor history"),
    ("actor mailbox", "actor show"),
    ("actor move", "child move"),
    ("actor restarts", "actor failures --name VALUE"),
    ("actor stats", "actor show"),
    ("actor top", TOP),
    ("actor tree", TREES),
    ("alert silence", "silence create --alert"),
    ("alert mute", "silence create --alert"),
    ("all get", "actor list"),
    ("approval get", "remedy proposals"),
    ("approval list", "remedy proposals"),
    ("audit log", "audit list"),
    ("audit logs", "audit list"),
    ("auth login", "login"),
    ("auth logout", "logout"),
    ("auth status", "caller show"),
    ("auth whoami", "caller show"),
    ("cluster info", "status"),
    ("cluster members", "node list"),
    ("cluster nodes", "node list"),
    ("cluster view", "status"),
    ("config current-context", "context show"),
    ("config delete-context", "context remove"),
    ("config get-contexts", "context list"),
    ("config list", "context list"),
    ("config set-context", "context set"),
    ("config use-context", "context use"),
    ("config view", "context show"),
    ("context add", "context set"),
    ("context current", "context show"),
    ("context switch", "context use"),
    ("event get", EVENTS),
    ("event list", EVENTS),
    ("event watch", "cluster events --include-activity"),
    ("experiment start", "experiment run"),
    ("log get", "log search --actor VALUE"),
    ("log list", "log search"),
    ("link cut", "fault inject"),
    ("fault clear", "fault end"),
    ("fault create", "fault inject"),
    ("fault cut", "fault inject"),
    ("fault delete", "fault end"),
    ("fault partition", "fault inject"),
    ("message top", "actor messages"),
    ("node drain", DRAIN),
    ("node logs", "log search --node VALUE"),
    ("node metrics", "health metrics --node VALUE"),
    ("node profile", "profile create --nodes VALUE"),
    ("node top", "health metrics --node VALUE"),
    ("node uncordon", "supervisor undrain"),
    ("node undrain", "supervisor undrain"),
    ("profile record", "profile create"),
    ("profile start", "profile create"),
    ("profile cpu", "profile create --kind cpu"),
    ("registry get", "registry list --name VALUE"),
    ("registry lookup", "registry list --name VALUE"),
    ("supervision tree", TREES),
    ("supervisor tree", TREES),
    ("trace start", "trace create"),
    ("tree get", TREES),
    ("voter get", "cluster quorum"),
    ("voter list", "cluster quorum"),
    ("get children", CHILDREN),
    ("list children", CHILDREN),
    ("backup take", "backup create"),
    ("run cancel", "operation cancel-run"),
    ("run view", "operation show-run"),
    ("api-resources", "operation list"),
    ("cluster-info", "status"),
    ("completion", "completions"),
    ("drain", DRAIN),
    ("events", EVENTS),
    ("explain", "operation show"),
    ("health", "status"),
    ("logs", "log search --actor VALUE"),
    ("ps", "actor list"),
    ("tree", TREES),
    ("uncordon", "supervisor undrain"),
    ("use-context", "context use"),
    ("version", "--version"),
    ("whoami", "caller show"),
];

/// The verbs that need no noun, as in `inspect stock`. Each has its command, and the number of names that follow it.
///
/// `restart`, `stop` and `delete` are missing, because the same name may be that of an actor, a child and a sandbox, and the
/// wrong choice would lose something.
const LONE_VERBS: &[(&str, &str, RangeInclusive<usize>)] = &[
    ("ack", "alert acknowledge", 1..=1),
    ("acknowledge", "alert acknowledge", 1..=1),
    ("approve", "remedy approve", 1..=1),
    ("describe", "actor show", 1..=1),
    ("heal", "fault end", 0..=0),
    ("history", "actor history", 1..=1),
    ("inspect", "actor show", 1..=1),
    ("move", "child move", 1..=1),
    ("partition", "fault inject", 2..=2),
    ("pause", "actor pause", 1..=1),
    ("rebalance", "supervisor rebalance", 0..=0),
    ("restore", "backup restore", 0..=1),
    ("resume", "actor resume", 1..=1),
    ("send", "actor send", 1..=2),
    ("state", "actor state", 1..=1),
    ("trace", "actor trace", 1..=1),
    ("undrain", "supervisor undrain", 1..=1),
];

/// Words that follow such a verb without being a name, beside the words of commands and their synonyms.
const NO_NAMES: [&str; 4] = ["all", "clear", "off", "on"];

/// The flags by which `kubectl drain` shows what would move. Here a dry run only checks the request.
const DRY_RUN_FLAGS: [&str; 3] = ["--dry-run", "--dry-run=client", "--dry-run=server"];

/// The flags that turn a search in the log into a stream.
const FOLLOW_FLAGS: [&str; 2] = ["-f", "--follow"];

/// The flags by which the user asks for events as they happen.
const WATCH_FLAGS: [&str; 4] = ["-f", "--follow", "-w", "--watch"];

/// The flags by which the user says where a stream of events begins.
const EVENT_CHOICES: [&str; 3] = ["--replay", "--since", "--tail"];

/// Returns the command line for the first phrase that the typed words begin with.
pub(super) fn translated(commands: Commands<'_>, typed: &Typed) -> Option<Vec<String>> {
    // `rollout restart actor/stock` means the same without its first word.
    if typed.name(0)? == "rollout"
        && typed.names.len() > 2
        && commands.whole.find_subcommand("rollout").is_none()
    {
        return Some(typed.names.iter().skip(1).chain(&typed.flags).cloned().collect());
    }
    // A command that exists keeps its meaning, whatever is wrong with its flags.
    let exact_length = commands.named_exactly(&typed.names).map_or(0, |(_, length)| length);
    PHRASES.iter().find_map(|(phrase, command)| {
        let length = phrase.split(' ').count();
        let lacks_actor = *command == CHILDREN && typed.names.len() == length;
        let fits = length > exact_length && !lacks_actor && begins_with(commands, typed, phrase);
        let is_meant =
            fits && is_arsenals(commands, command) && !names_own_group(commands, typed, length);
        is_meant.then(|| filled(command, typed, length))
    })
}

/// Returns true if one of the first typed words is a group that only the program has, as `tree` may be in `get tree 5`.
fn names_own_group(commands: Commands<'_>, typed: &Typed, word_count: usize) -> bool {
    let is_own_group = |word: String| {
        let Some(group) = meant_below(commands.whole, &word) else { return false };
        let operations = commands.catalogue.operations();
        let mut members =
            operations.filter(|member| member.command.group == group.get_name()).peekable();
        members.peek().is_some() && !members.any(Operation::is_built_in)
    };
    (0..word_count).filter_map(|index| typed.name(index)).any(is_own_group)
}

/// Returns the command line for a verb that is followed by no noun, but only by names.
pub(super) fn for_lone_verb(commands: Commands<'_>, typed: &Typed) -> Option<Vec<String>> {
    let command = command_of_lone_verb(typed)?;
    let is_synonym = |word: &String| SYNONYMS.iter().any(|set| set.contains(&word.as_str()));
    let is_name = |word: String| {
        let is_command_word =
            meant_below(commands.whole, &word).is_some() || meanings(&word).iter().any(is_synonym);
        !is_command_word && !NO_NAMES.contains(&word.as_str())
    };
    // The user may mean a command of the program, and has only left out its group.
    let verb = typed.name(0)?;
    let has_verb = |operation: &Operation| operation.command.verb.as_ref() == Some(&verb);
    let mut own_operations = commands.catalogue.operations().filter(|one| !one.is_built_in());
    let is_meant = typed.name(1).is_none_or(is_name)
        && is_arsenals(commands, command)
        && !own_operations.any(has_verb);
    is_meant.then(|| typed.with_command(command, 1))
}

fn command_of_lone_verb(typed: &Typed) -> Option<&'static str> {
    let verb = typed.name(0)?;
    let name_count = typed.names.len() - 1;
    let has_flag = |flag: &str| GivenFlag::find(&typed.flags, flag).is_some();
    // As `kubectl run NAME --image`. Without the flag, an experiment or a node may be meant.
    if verb == "run" && has_flag("--blueprint") {
        return Some("actor start");
    }
    // Without a node, a move would undo an earlier one.
    if verb == "move" && !has_flag("--to") && !has_flag("--node") {
        return None;
    }
    let (_, command, counts) = LONE_VERBS.iter().find(|(lone, ..)| *lone == verb)?;
    counts.contains(&name_count).then_some(command)
}

/// Returns true if the typed words begin with a phrase.
fn begins_with(commands: Commands<'_>, typed: &Typed, phrase: &str) -> bool {
    let Some(first) = typed.name(0) else { return false };
    let second = typed.name(1);
    let Some((noun, verb)) = phrase.split_once(' ') else {
        // In `logs follow` and `health metrcs`, the second word is meant as a verb of the group.
        let has_verb = second.is_some_and(|second| {
            let is_group = commands.whole.find_subcommand(&first).is_some();
            is_group || commands.by_noun_and_verb(&first, &second, false).is_some()
        });
        return first == phrase && !has_verb;
    };
    let Some(second) = second else { return false };
    let means_noun = |word: &str| meanings(word).iter().any(|meaning| meaning == noun);
    (means_noun(&first) && second == verb) || (first == verb && means_noun(&second))
}

/// Returns true if the program has a command, and has not given its words a meaning of its own.
fn is_arsenals(commands: Commands<'_>, command: &str) -> bool {
    let words: Vec<String> = command.split(' ').map(str::to_owned).collect();
    let Some((_, length)) = commands.named_exactly(&words) else { return command == "--version" };
    let name = words.into_iter().take(length).collect::<Vec<String>>().join(" ");
    commands.catalogue.called_by_words(&name).is_none_or(Operation::is_built_in)
}

/// Returns the command line that has a command in place of the first `phrase_length` typed words.
fn filled(command: &str, typed: &Typed, phrase_length: usize) -> Vec<String> {
    if command == EVENTS {
        let words = typed.with_command(command, phrase_length);
        return for_events_of_one(&words).unwrap_or_else(|| for_events(words));
    }
    if command == TOP && has_limit(&typed.flags) {
        return as_sorted_list(typed.with_command("actor list", phrase_length));
    }
    let is_dry_run = typed.flags.iter().any(|word| DRY_RUN_FLAGS.contains(&word.as_str()));
    if command == DRAIN && is_dry_run {
        return as_what_if(typed.with_command("supervisor what-if --without", phrase_length));
    }
    let mut words = typed.with_command(command, phrase_length);
    if command.ends_with(VALUE) {
        let placeholder_index = command.split(' ').count() - 1;
        // The typed value stands right behind the placeholder.
        words.remove(placeholder_index);
        if typed.names.len() == phrase_length {
            words.remove(placeholder_index - 1);
        }
    }
    // Whoever names a node for a profile wants a profile of that node, and does not choose where the request goes.
    if command.starts_with("profile create") {
        for word in words.iter_mut().filter(|word| word.split('=').next() == Some("--node")) {
            word.insert("--node".len(), 's');
        }
    }
    let follow_index = words.iter().position(|word| FOLLOW_FLAGS.contains(&word.as_str()));
    if let Some(index) = follow_index.filter(|_| command.starts_with("log search")) {
        words.remove(index);
        words.splice(1..2, [String::from("follow")]);
        // The value may follow the flag: `logs -f stock`.
        if let Some(value) = words.get(2).filter(|word| !word.starts_with('-')) {
            let filter = log_filter(value);
            words.splice(2..3, filter);
        }
    }
    words
}

/// Completes a list of actors so that it has the order of `health top`.
fn as_sorted_list(mut words: Vec<String>) -> Vec<String> {
    if let Some(order) = GivenFlag::find(&words, "--by") {
        return order.replaced_by(&["--sort", order.value]);
    }
    if ["--sort", "--sort-by"].iter().all(|flag| GivenFlag::find(&words, flag).is_none()) {
        words.push(String::from("--sort=mailbox_depth"));
    }
    words
}

/// Removes the switches of a drain from the question what it would move.
fn as_what_if(mut words: Vec<String>) -> Vec<String> {
    let is_of_drain = |word: &str| {
        word == "--force" || DRY_RUN_FLAGS.contains(&word) || NEEDLESS_IN_DRAIN.contains(&word)
    };
    words.retain(|word| !is_of_drain(word));
    words
}

/// Returns the flag and the name for the subject of a log: `node/b`, `actor/stock` or `stock`.
fn log_filter(subject: &str) -> [String; 2] {
    let filter = match subject.split_once('/') {
        Some(("node", name)) => ["--node", name],
        Some(("actor" | "pod", name)) => ["--actor", name],
        Some(_) | None => ["--actor", subject],
    };
    filter.map(str::to_owned)
}

/// Returns the command line for the events of the actor or node that `--for` names, as in `--for actor/stock`.
fn for_events_of_one(words: &[String]) -> Option<Vec<String>> {
    let given = GivenFlag::find(words, "--for")?;
    match given.value.split_once('/')? {
        ("node", name) => Some(for_events(given.replaced_by(&["--node", name]))),
        ("actor" | "pod", name) => {
            let mut history = given.replaced_by(&[]);
            history.splice(..2, ["actor", "history", name].map(str::to_owned));
            Some(history)
        }
        _ => None,
    }
}

/// Completes the command for events so that it acts as in kubectl: it prints the recent ones and ends, unless it is to watch.
fn for_events(mut words: Vec<String>) -> Vec<String> {
    let has_any = |flags: &[&str]| {
        words.iter().any(|word| flags.iter().any(|flag| word.split('=').next() == Some(flag)))
    };
    let has_beginning = has_any(&EVENT_CHOICES);
    let is_end_chosen = has_any(&WATCH_FLAGS) || has_any(&["--timeout"]);
    words.retain(|word| !WATCH_FLAGS.contains(&word.as_str()));
    if !has_beginning {
        words.push(String::from("--replay=20"));
    }
    if !is_end_chosen {
        words.push(String::from("--timeout=2s"));
    }
    words
}

#[cfg(test)]
pub(super) fn commands_of_phrases() -> impl Iterator<Item = &'static str> {
    let of_lone_verbs = LONE_VERBS.iter().map(|(_, command, _)| *command);
    PHRASES.iter().map(|(_, command)| *command).chain(of_lone_verbs)
}
