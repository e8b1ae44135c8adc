//! The tools: a few for all operations, and one for each operation that the profile chooses.

mod budget;
mod callers;
mod convert;
mod diagnose;
mod general;
mod invocation;
mod long;
mod lookup;
mod next;
mod own;
mod presentation;
mod results;
mod run;
mod typed;

pub(crate) use self::{
    callers::instructions as instructions_about_callers,
    lookup::{description, operation_of},
    results::{shortened, text_of},
    run::call,
};

use arsenal_core::{described::DescribedOperation, lean::SharedSort as _};
use rmcp::model::Tool;

use crate::{catalogue::Catalogue, profile::CheckedProfile};

/// Maximum number of operations that a model chooses from without searching.
const UNSEARCHED_MAX: usize = 20;

/// The tools of one client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Toolbox<'a> {
    pub(crate) catalogue: &'a Catalogue,
    pub(crate) profile: &'a CheckedProfile,
}

impl Toolbox<'_> {
    /// Returns all tools.
    pub(crate) fn list(self) -> Vec<Tool> {
        self.without_general_tools()
            .unwrap_or_else(|| budget::fit(general::tools(self), self.operation_tools()))
    }

    /// Returns true if the list has the general tools.
    pub(crate) fn has_general(self) -> bool {
        self.without_general_tools().is_none()
    }

    /// Returns the tools of single operations, if a model needs no others: the program has no cluster and only a few
    /// operations, and each of them has a tool.
    fn without_general_tools(self) -> Option<Vec<Tool>> {
        let operations = self.catalogue.operations().iter();
        let admitted: Vec<_> = operations.filter(|spec| self.profile.admits(spec)).collect();
        // Only `read_operation` can continue a stream.
        let has_stream = admitted.iter().any(|spec| spec.is_stream);
        if self.catalogue.has_cluster || admitted.len() > UNSEARCHED_MAX || has_stream {
            return None;
        }
        let tools = budget::fit(Vec::new(), self.operation_tools());
        (tools.len() == admitted.len()).then_some(tools)
    }

    /// Returns a tool for each operation that the profile chooses. Those of the program come first, because the end of a
    /// long list is left out.
    fn operation_tools(self) -> Vec<Tool> {
        let Self { catalogue, profile } = self;
        let mut chosen: Vec<_> =
            catalogue.operations().iter().filter(|spec| profile.has_tool_for(spec)).collect();
        chosen.shared_sort_by_key(|spec| spec.is_built_in);
        // `a.b_c` and `a_b.c` have the same name as tools, and that name calls only the first of the two.
        let calls = |tool: &Tool, spec: &DescribedOperation| {
            catalogue.get(&tool.name).is_some_and(|first| first.name == spec.name)
        };
        chosen
            .into_iter()
            .filter_map(|spec| own::tool(catalogue, spec).filter(|tool| calls(tool, spec)))
            .collect()
    }
}
