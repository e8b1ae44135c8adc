//! Flags whose meaning depends on their value.

use super::flags::GivenFlag;
use crate::{catalogue::Catalogue, commands::typed_operation};

/// A flag of a built-in operation with values that other command lines have, and that would be refused here.
struct Habit {
    operation: &'static str,
    flag: &'static str,
    values: &'static [&'static str],
    /// The words that take the place of the flag and its value.
    meant: &'static [&'static str],
}

const HABITS: [Habit; 4] = [
    Habit {
        operation: "alert.list",
        flag: "--state",
        values: &["active", "firing", "open"],
        meant: &["--ended=0"],
    },
    Habit { operation: "alert.list", flag: "--state", values: &["all"], meant: &[] },
    // In kubectl, too, it is `--force` that kills, and this flag alone does not.
    Habit { operation: "process.stop", flag: "--grace-period", values: &["0"], meant: &[] },
    Habit {
        operation: "token.create",
        flag: "--role",
        values: &["read-only", "reader", "readonly", "view", "viewer"],
        meant: &["--role=read"],
    },
];

/// Returns the command line with the meant words in place of one such flag. clap may accept the flag, and only the server refuse it.
pub(crate) fn with_known_value(catalogue: &Catalogue, words: &[String]) -> Option<Vec<String>> {
    HABITS.iter().find_map(|habit| {
        let corrected = habit.replaced_in(words)?;
        let operation = typed_operation(catalogue, words)?;
        (operation.is_built_in() && operation.name == habit.operation).then_some(corrected)
    })
}

impl Habit {
    /// Returns the words with the meant ones in place of the flag; `None` unless they have the flag with one of the values.
    fn replaced_in(&self, words: &[String]) -> Option<Vec<String>> {
        let given = GivenFlag::find(words, self.flag)?;
        self.values.contains(&given.value).then(|| given.replaced_by(self.meant))
    }
}
