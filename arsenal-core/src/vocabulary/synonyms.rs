//! Words that people use for the same thing, in a search or as a guess at a command.

/// Sets of words with one meaning. A word may be in several sets.
pub const SYNONYMS: &[&[&str]] = &[
    &["actor", "process", "pod", "proc"],
    &["alert", "alarm"],
    &["backup", "snapshot"],
    &["child", "children", "deployment", "singleton"],
    &["component", "tool"],
    &["context", "ctx"],
    &["experiment", "chaos"],
    &["findings", "finding", "problem", "issue", "incident", "diagnose", "doctor"],
    &["fleet", "clusters"],
    &["node", "member", "host", "machine", "peer"],
    &["profile", "profiler", "flamegraph"],
    &["registry", "name"],
    &["remedy", "rule", "remediation"],
    &["simulation", "sim", "simulator"],
    &["status", "health"],
    &["trace", "tracing"],
    &["acknowledge", "ack"],
    &["compare", "diff"],
    &["create", "add", "new", "start", "spawn", "inject", "record", "take"],
    &["delete", "remove", "rm", "del", "revoke", "unregister"],
    &["failures", "errors", "crashes"],
    &["follow", "watch", "tail", "stream"],
    &["list", "ls", "ps"],
    &["move", "mv", "migrate"],
    &["pause", "suspend"],
    &["resume", "unpause", "continue"],
    &["search", "find", "grep", "query"],
    &["send", "message", "call", "cast", "tell"],
    &["show", "inspect", "describe", "get", "view", "info"],
    &["silence", "mute", "snooze"],
    &["stop", "end", "kill", "terminate", "cancel", "abort", "heal"],
    &["update", "edit", "change"],
];

/// Returns all that a word in lower case may stand for: the word itself, its singular, and their synonyms, in this order.
pub fn meanings(word: &str) -> Vec<String> {
    let mut meanings = vec![word.to_owned()];
    meanings.extend(singular(word));
    let forms = meanings.clone();
    for set in SYNONYMS {
        if !forms.iter().any(|form| set.contains(&form.as_str())) {
            continue;
        }
        for synonym in *set {
            if !meanings.iter().any(|meaning| meaning == synonym) {
                meanings.push((*synonym).to_owned());
            }
        }
    }
    meanings
}

/// Returns the singular of a regular plural; `None` for other words.
fn singular(word: &str) -> Option<String> {
    if let Some(stem) = word.strip_suffix("ies") {
        return Some(format!("{stem}y"));
    }
    if ["sses", "xes", "ches"].iter().any(|ending| word.ends_with(ending)) {
        return word.strip_suffix("es").map(str::to_owned);
    }
    let stem = word.strip_suffix('s')?;
    // `ls`, `status` and `process` are no plurals.
    let is_plural = stem.len() > 2 && !stem.ends_with(['s', 'u']);
    is_plural.then(|| stem.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_means_itself_its_singular_and_their_synonyms() {
        assert_eq!(meanings("processes"), ["processes", "process", "actor", "pod", "proc"]);
        assert_eq!(meanings("remedies")[..2], ["remedies", "remedy"]);
        assert_eq!(meanings("sandboxes"), ["sandboxes", "sandbox"]);
        assert_eq!(meanings("status"), ["status", "health"]);
        assert_eq!(meanings("zebra"), ["zebra"]);
    }
}
