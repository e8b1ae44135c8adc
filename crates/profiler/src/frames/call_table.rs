//! The functions at the addresses that have been resolved so far, and what their names lack.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::lean::CollectInserting as _;
use arsenal_stacks::{ProgramFile, Stack, Symbol};

use super::{Call, folding::trim, origin::CodeOrigins};

/// The functions at some addresses of the program.
#[derive(Debug, Default)]
pub(crate) struct CallTable {
    /// The functions at each address, the outermost first. There are several if functions were inlined.
    calls: BTreeMap<usize, Vec<Call>>,
    /// The origins of code, as far as the symbols until now have shown them.
    origins: CodeOrigins,
    /// The reason why the table is filled without reading the line tables.
    lines_obstacle: Option<LinesObstacle>,
}

/// A reason not to read the line tables of the program, even if it has some.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinesObstacle {
    /// The executable file on the disk is no longer the one that runs, so its lines would be wrong.
    ProgramReplaced,
    /// The node is close to its limit of memory.
    MemoryShort,
}

impl CallTable {
    /// Creates an empty table. With an obstacle, the table is to be filled from the symbol table alone.
    pub(crate) fn new(lines_obstacle: Option<LinesObstacle>) -> Self {
        Self { lines_obstacle, ..Self::default() }
    }

    /// Creates an empty table that classifies code by these origins.
    #[cfg(test)]
    pub(super) fn with_origins(origins: CodeOrigins) -> Self {
        Self { origins, ..Self::default() }
    }

    /// Returns the reason why this table is filled without lines, if there is one.
    pub(crate) const fn lines_obstacle(&self) -> Option<LinesObstacle> {
        self.lines_obstacle
    }

    /// Returns the number of addresses in the table.
    pub(crate) fn address_count(&self) -> usize {
        self.calls.len()
    }

    /// Returns the addresses of these stacks that the table lacks, sorted and each once.
    pub(crate) fn missing_addresses<'a, I: IntoIterator<Item = &'a Stack>>(
        &self,
        stacks: I,
    ) -> Vec<usize> {
        let addresses = stacks.into_iter().flat_map(|stack| stack.addresses.iter().copied());
        let missing: BTreeSet<usize> =
            addresses.filter(|address| !self.calls.contains_key(address)).collect_inserting();
        missing.into_iter().collect()
    }

    /// Adds the symbols at some addresses.
    pub(crate) fn add(&mut self, symbols_by_address: &BTreeMap<usize, Vec<Symbol>>) {
        for symbol in symbols_by_address.values().flatten() {
            self.origins.learn_from(symbol);
        }
        for (address, symbols) in symbols_by_address {
            let calls = symbols.iter().map(|symbol| Call::new(symbol, &self.origins));
            self.calls.insert(*address, calls.collect());
        }
    }

    /// Returns the calls of a stack from the start of its handler to the start of the profiler's own code, the
    /// outermost first.
    pub(crate) fn calls_of(&self, stack: &Stack) -> Vec<&Call> {
        let outermost_first = stack.addresses.iter().rev();
        let calls = outermost_first.filter_map(|address| self.calls.get(address)).flatten();
        trim(calls.collect(), stack.label)
    }

    /// Returns a note for users that says what the names in the table lack, and how to get it.
    ///
    /// `read_program_file` is called only if the table has no lines, to find out why.
    pub(crate) fn note_on_names(
        &self,
        read_program_file: impl FnOnce() -> ProgramFile,
    ) -> Option<String> {
        if self.origins.has_lines() || self.calls.is_empty() {
            return self.note_on_nameless_functions();
        }
        let program = read_program_file();
        if program.is_stripped {
            let build_id = program.build_id.as_deref().unwrap_or("none");
            return Some(format!(
                "The program is stripped, so its functions are offsets (build id: {build_id}). For names and lines, set \
                 `strip = false` and `debug = \"limited\"` under `[profile.release]` in Cargo.toml."
            ));
        }
        if !program.has_lines {
            return Some(String::from(
                "The program has no line tables. For files and lines, add `debug = \"limited\"` under \
                 `[profile.release]` in Cargo.toml.",
            ));
        }
        self.lines_obstacle.map(|obstacle| obstacle.note().to_owned())
    }

    /// Returns a note for users if an `async fn` of the program has no name.
    fn note_on_nameless_functions(&self) -> Option<String> {
        let mut calls = self.calls.values().flatten();
        calls.any(|call| call.is_own && call.is_nameless_async_fn()).then(|| {
            String::from(
                "An inlined `async fn` has no name. For its name, set `debug = \"limited\"` under \
                 `[profile.release]` in Cargo.toml.",
            )
        })
    }
}

impl LinesObstacle {
    /// Returns the note that tells users why a stack has no lines.
    const fn note(self) -> &'static str {
        match self {
            Self::ProgramReplaced => {
                "The file of the program was replaced since its start. Restart the program to see files and lines."
            }
            Self::MemoryShort => "Memory is low, so source files and lines are not read.",
        }
    }
}
