//! Says how a job is done that a refused command line seems to ask for.

use clap::{Arg, Command};

use super::{Commands, Typed};

/// The words by which people ask for the dashboard.
const DASHBOARD_WORDS: [&str; 5] = ["browse", "dashboard", "open", "ui", "web"];

/// Advice for a job that the typed command does not do, nor one with a similar name.
struct Advice {
    /// Words that the refused command line has, one after the other. Any of the entries will do.
    typed: &'static [&'static str],
    /// A command that shows that the program has what the advice is about.
    needs: &'static str,
    sentence: &'static str,
}

const ADVICE: [Advice; 12] = [
    Advice {
        typed: &["--jq", "--template", "-q", "custom-columns", "go-template", "jsonpath"],
        needs: "api",
        sentence: "To choose fields, use `--columns` or `--output name`, or pipe `--output json` into jq.",
    },
    Advice {
        typed: &["backup create", "backup -o", "backup --output"],
        needs: "backup create",
        sentence: "A backup is the output of its command. To save one, run `backup create > FILE`.",
    },
    Advice {
        typed: &["chrome", "perfetto"],
        needs: "trace export",
        sentence: "`trace export ID --format chrome` prints a trace for Perfetto and Chrome.",
    },
    Advice {
        typed: &["flamegraph", "pprof", "svg"],
        needs: "profile export",
        sentence: "`profile export ID` prints a flame graph, and with `--format` a file for other tools.",
    },
    Advice {
        typed: &["health metrics"],
        needs: "health history",
        sentence: "`health history --series NAME --from 2h` shows how a measurement has developed.",
    },
    Advice {
        typed: &["cluster activity --for"],
        needs: "actor history",
        sentence: "For one actor, use `actor history NAME` or `actor failures --name NAME`.",
    },
    Advice {
        typed: &["cordon"],
        needs: "supervisor drain",
        sentence: "A drained node gets no new children, and those that it has move away. For a sandbox, choose the nodes with `--nodes`.",
    },
    Advice {
        typed: &["fault create", "fault inject"],
        needs: "experiment run",
        sentence: "This command only cuts links. For a slow link, and for faults of actors, use `experiment run`; `new experiment` writes its file.",
    },
    Advice {
        typed: &["findings --level", "findings --severity"],
        needs: "actor list",
        sentence: "`findings` needs no such flag: it lists the critical findings first. `--columns level,summary` gives one line for each.",
    },
    Advice {
        typed: &["findings"],
        needs: "actor list",
        sentence: "`findings` shows each finding in full, and takes no name. `findings --at TIME` shows those of an earlier time.",
    },
    Advice {
        typed: &["threshold set"],
        needs: "threshold set",
        sentence: "A threshold has two levels, so give both `--warning` and `--critical`. `--type` limits it to one type of actor.",
    },
    Advice {
        typed: &["wait"],
        needs: "node show",
        sentence: "`--watch` repeats a command until Ctrl-C. In a script, wait until `/readyz` of the node answers with 200.",
    },
];

/// Returns the advice for a refused command line, if there is some.
pub(crate) fn advice(commands: Commands<'_>, words: &[String]) -> Option<&'static str> {
    // `--output=jsonpath=…` has three parts.
    let parts: Vec<&str> = words.iter().flat_map(|word| word.split('=')).collect();
    let is_typed = |text: &&str| {
        let wanted = words_of(text);
        parts.windows(wanted.len()).any(|window| window == wanted)
    };
    let applies = |advice: &&Advice| {
        advice.typed.iter().any(is_typed)
            && commands.named_exactly(&words_of(advice.needs)).is_some()
    };
    ADVICE.iter().find(applies).map(|advice| advice.sentence)
}

/// Returns the sentence for an unknown argument that is another verb of the same group, as `state` is in `actor show stock state`.
pub(crate) fn other_command(
    commands: Commands<'_>,
    words: &[String],
    unknown: &str,
) -> Option<String> {
    let (typed, _) = commands.named_exactly(words)?;
    let group = words.first()?;
    let (other, _) = commands.named_exactly(&[group.clone(), unknown.to_owned()])?;
    let program = commands.whole.get_name();
    let verb = other.get_name();
    (verb != typed.get_name())
        .then(|| format!("`{program} {group} {verb}` is a command of its own."))
}

/// Returns true if words that are no command ask for the dashboard, and the program has one.
pub(crate) fn asks_for_dashboard(commands: Commands<'_>, words: &[String]) -> bool {
    let names = Typed::of(words).names;
    !names.is_empty()
        && names.iter().all(|name| DASHBOARD_WORDS.contains(&name.as_str()))
        && commands.named_exactly(&words_of("actor list")).is_some()
}

fn words_of(text: &str) -> Vec<String> {
    text.split(' ').map(str::to_owned).collect()
}

/// Returns the sentence that lists the flags for the parameters of an operation; `None` for a command without any.
pub(crate) fn parameters_of(command: &Command) -> Option<String> {
    let is_parameter =
        |arg: &&Arg| arg.get_help_heading() == Some("Parameters") && !arg.is_hide_set();
    let names = command.get_arguments().filter(is_parameter).filter_map(Arg::get_long);
    let flags: Vec<String> = names.map(|name| format!("--{name}")).collect();
    match flags.as_slice() {
        [] => None,
        [only] => Some(format!("The only parameter of this command is {only}.")),
        several => Some(format!("The parameters of this command are {}.", several.join(", "))),
    }
}

#[cfg(test)]
pub(super) fn needed_commands() -> impl Iterator<Item = &'static str> {
    ADVICE.iter().map(|advice| advice.needs)
}
