//! Names the commands that may be meant by words that are no command.

use std::cmp::Reverse;

use arsenal_core::{lean::SharedSort as _, nearest::text_distance, vocabulary::meanings};
use clap::Command;

use super::{Commands, Typed, is_looking};
use crate::harmless::plain;

/// The number of commands that are suggested.
const SUGGESTED_MAX: usize = 5;

/// A word resembles another one if at most one of so many letters differs.
pub(crate) const LETTERS_PER_TYPO: usize = 3;

/// Weights of a typed word, by the way in which it fits a command.
const MEANS_WORD: u32 = 4;
const RESEMBLES_WORD: u32 = 3;
const IN_SENTENCE: u32 = 1;

/// The further weight of a word that means the group of a command: a noun says more than a verb that most groups have.
const MEANS_GROUP: u32 = 2;

/// Words of other command lines that have no exact match here, each with the commands that come closest.
const CLOSEST: &[(&str, &[&str])] = &[
    ("apply", &["sandbox create", "child start", "remedy set", "experiment run"]),
    ("cordon", &["supervisor drain"]),
    ("dashboard", &["top"]),
    ("exec", &["actor send"]),
    ("init", &["new app", "new observer"]),
    ("join", &["serve"]),
    ("kill", &["actor stop", "node leave", "child delete", "simulation fail-node"]),
    ("log-level", &["log raise"]),
    ("partition", &["fault inject", "simulation inject-partition", "cluster partitions"]),
    ("rollout", &["child restart", "child show", "actor restart"]),
    ("run", &["experiment run", "actor start", "operation list-runs", "serve"]),
    ("shutdown", &["node leave"]),
    ("up", &["dev", "serve"]),
    ("wait", &["node show", "status"]),
];

/// The verbs that remove something. In these groups, the command for that has a verb that is no synonym of theirs.
const REMOVALS: [(&str, &str); 2] = [("child", "child delete"), ("node", "node leave")];

/// A command that help shows.
struct Candidate {
    words: String,
    sentence: String,
}

/// Returns the message for words that are no command.
pub(crate) fn refusal(commands: Commands<'_>, words: &[String]) -> String {
    let program = commands.whole.get_name();
    let typed = Typed::of(words);
    let names: Vec<String> = (0..2).filter_map(|index| typed.name(index)).collect();
    let mut lines = vec![format!("{program}: `{}` is not a command", plain(&names.join(" ")))];
    let candidates = candidates(commands.whole);
    let suggested = suggested(&candidates, &names);
    if !suggested.is_empty() {
        lines.push(String::from("\nYou may mean:"));
    }
    let width = suggested.iter().map(|candidate| candidate.words.len()).max().unwrap_or_default();
    for Candidate { words, sentence } in suggested {
        lines.push(format!("  {program} {words:width$}  {sentence}"));
    }
    let group = names.first().and_then(|first| commands.whole.find_subcommand(first));
    match group.filter(|group| !group.is_hide_set()) {
        Some(group) => lines.push(format!("\n{}", verbs_of(program, group))),
        None => lines.push(format!(
            "\n`{program} --help` lists the commands. Those of another program are known while it runs; see --server."
        )),
    }
    lines.join("\n")
}

/// Returns the sentence that lists the verbs of a group.
pub(crate) fn verbs_of(program: &str, group: &Command) -> String {
    let verbs: Vec<&str> = visible_below(group).map(Command::get_name).collect();
    format!("`{program} {}` has {}.", group.get_name(), verbs.join(", "))
}

/// Returns the commands that fit the typed names best.
fn suggested<'a>(candidates: &'a [Candidate], names: &[String]) -> Vec<&'a Candidate> {
    let closest = closest_commands(names);
    let is_closest = |candidate: &Candidate| closest.contains(&candidate.words.as_str());
    // A word that some command has is no typo of another word.
    let is_known =
        |name: &&String| candidates.iter().any(|other| weight(name, other, false) >= MEANS_WORD);
    let known: Vec<&String> = names.iter().filter(is_known).collect();
    let mut ranked: Vec<(u32, &Candidate)> = Vec::new();
    for candidate in candidates {
        let weights = names.iter().map(|name| weight(name, candidate, !known.contains(&name)));
        let by_words: u32 = weights.sum();
        ranked.push((by_words + if is_closest(candidate) { 2 * MEANS_WORD } else { 0 }, candidate));
    }
    ranked.shared_sort_by_key(|(rank, _)| Reverse(*rank));
    let best_rank = ranked.first().map_or(0, |(rank, _)| *rank);
    let is_near_best = |rank: u32| rank > 0 && rank + IN_SENTENCE >= best_rank;
    ranked.retain(|(rank, candidate)| is_near_best(*rank) || is_closest(candidate));
    ranked.into_iter().take(SUGGESTED_MAX).map(|(_, candidate)| candidate).collect()
}

/// Returns the commands that the tables above have for the typed names.
fn closest_commands(names: &[String]) -> Vec<&'static str> {
    let all_meanings: Vec<String> = names.iter().flat_map(|name| meanings(name)).collect();
    let is_meant = |word: &str| all_meanings.iter().any(|meaning| meaning == word);
    let mut commands = Vec::new();
    for (word, closest) in CLOSEST {
        if names.iter().any(|name| name == word) {
            commands.extend(*closest);
        }
    }
    if is_meant("delete") || is_meant("stop") {
        let removals = REMOVALS.iter().filter(|(group, _)| is_meant(group));
        commands.extend(removals.map(|(_, command)| *command));
    }
    // A node is added by starting it.
    if is_meant("create") && is_meant("node") {
        commands.push("serve");
    }
    if is_meant("create") && is_meant("registry") {
        commands.push("registry register");
    }
    commands
}

/// Returns how well one typed word fits a command.
fn weight(name: &str, candidate: &Candidate, may_be_typo: bool) -> u32 {
    let words: Vec<&str> =
        candidate.words.split(' ').chain(candidate.words.split([' ', '-'])).collect();
    let meanings = meanings(name);
    if meanings.iter().any(|meaning| words.first() == Some(&meaning.as_str())) {
        return MEANS_WORD + MEANS_GROUP;
    }
    if meanings.iter().any(|meaning| words.contains(&meaning.as_str())) {
        return MEANS_WORD;
    }
    // A group without `show` has its details in its list.
    if is_looking(name) && words.last() == Some(&"list") {
        return RESEMBLES_WORD;
    }
    let typos_max = name.len().div_ceil(LETTERS_PER_TYPO);
    let is_similar =
        |word: &&str| text_distance(name, word).is_some_and(|typos| typos <= typos_max);
    if may_be_typo && words.iter().any(is_similar) {
        return RESEMBLES_WORD;
    }
    let sentence = candidate.sentence.to_lowercase();
    let is_in_sentence = name.len() > 3 && sentence.split(' ').any(|word| word.starts_with(name));
    if is_in_sentence { IN_SENTENCE } else { 0 }
}

/// Returns all commands that help shows.
fn candidates(whole: &Command) -> Vec<Candidate> {
    let candidate = |words: String, command: &Command| Candidate {
        words,
        sentence: command.get_about().map_or_default(ToString::to_string),
    };
    let mut candidates = Vec::new();
    for first in visible_below(whole) {
        if !first.has_subcommands() {
            candidates.push(candidate(first.get_name().to_owned(), first));
        }
        for second in visible_below(first) {
            let words = format!("{} {}", first.get_name(), second.get_name());
            candidates.push(candidate(words, second));
        }
    }
    candidates
}

fn visible_below(parent: &Command) -> impl Iterator<Item = &Command> {
    parent.get_subcommands().filter(|command| !command.is_hide_set())
}

#[cfg(test)]
pub(super) fn commands_of_tables() -> impl Iterator<Item = &'static str> {
    let closest = CLOSEST.iter().flat_map(|(_, commands)| commands.iter().copied());
    let removals = REMOVALS.iter().map(|(_, command)| *command);
    closest.chain(removals)
}
