//! Settings as arguments of clap, for programs that have other commands.

use arsenal_core::lean::CollectInserting as _;
use clap::{Arg, ArgAction, ArgMatches};

use super::{
    Flags, Setting, Table,
    table::{Count, Owner},
};

impl Table {
    /// Returns an argument for each setting.
    pub fn arguments(self) -> impl Iterator<Item = Arg> {
        self.settings().map(argument)
    }

    /// Returns the flags that clap has matched for the arguments of [`Self::arguments`].
    pub fn matched(self, matches: &ArgMatches) -> Flags {
        let flags = self.settings().filter_map(|setting| {
            let texts = matched_texts(setting, matches)?;
            Some((setting.key, texts))
        });
        Flags(flags.collect_inserting())
    }
}

/// Returns the values of a setting on the command line, or `None` if its flag is absent.
fn matched_texts(setting: &Setting, matches: &ArgMatches) -> Option<Vec<String>> {
    let is_switch = setting.value_name.is_none();
    if is_switch && setting.owner == Owner::Arsenal {
        return matches.get_flag(setting.key).then(|| vec![String::from("true")]);
    }
    Some(matches.get_many(setting.key)?.cloned().collect())
}

/// Converts a setting to an argument. `-h` shows the first paragraph of its help, and `--help` shows all paragraphs.
fn argument(setting: &Setting) -> Arg {
    let argument = Arg::new(setting.key).long(setting.key);
    let argument = match setting.help.split_once("\n\n") {
        Some((summary, _details)) => argument.help(summary).long_help(setting.help),
        None => argument.help(setting.help),
    };
    let argument = match (setting.value_name, setting.owner) {
        (None, Owner::Arsenal) => return argument.action(ArgAction::SetTrue),
        // A switch of the program may be on by default, so `--switch=false` must work.
        (None, Owner::Program | Owner::ProgramSecret) => argument
            .value_name("BOOL")
            .num_args(0..=1)
            .require_equals(true)
            .default_missing_value("true"),
        (Some(value_name), Owner::Arsenal) => argument.value_name(value_name),
        (Some(value_name), Owner::Program | Owner::ProgramSecret) => {
            argument.value_name(value_name).allow_negative_numbers(true)
        }
    };
    let argument = argument.hide(setting.owner == Owner::ProgramSecret);
    match setting.count {
        Count::One => argument,
        Count::List => argument.action(ArgAction::Append).value_delimiter(','),
        Count::Repeated => argument.action(ArgAction::Append),
    }
}
