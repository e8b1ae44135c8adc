//! The things that labels name, numbered for the whole process.

use std::{collections::BTreeMap, sync::Mutex};

use crate::locks::IgnorePoison as _;

/// As many as a label has room for. The work of further ones belongs to nobody.
const SUBJECTS_MAX: u16 = (1 << 15) - 1;

/// The subjects by number, from 1, and their numbers.
static KNOWN: Mutex<(Vec<Subject>, BTreeMap<Subject, u16>)> =
    Mutex::new((Vec::new(), BTreeMap::new()));

/// The owner of some work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// The actors of a type, with its modules.
    Actor(&'static str),
    /// An operation.
    Operation(&'static str),
    /// A component of a node.
    Component(&'static str),
}

impl Subject {
    pub(super) fn number(self) -> u16 {
        let (subjects, numbers) = &mut *KNOWN.lock().ignore_poison();
        if let Some(number) = numbers.get(&self) {
            return *number;
        }
        let next = u16::try_from(subjects.len() + 1).ok().filter(|next| *next <= SUBJECTS_MAX);
        let Some(number) = next else { return 0 };
        subjects.push(self);
        numbers.insert(self, number);
        number
    }

    pub(super) fn with_number(number: u16) -> Option<Self> {
        KNOWN.lock().ignore_poison().0.get(usize::from(number.checked_sub(1)?)).copied()
    }
}
