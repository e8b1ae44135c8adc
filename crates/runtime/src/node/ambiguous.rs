//! Guards against process names that look like the address `name@node`.
//!
//! A new name of that form is refused if the node exists. Such names can exist nevertheless: in
//! stored children, in names that programs give, and if the node joins later. In that case the text
//! is refused as an address, so that a request never reaches the wrong process.

use arsenal_core::{
    error::{OperationError, Violation},
    membership::Cluster as _,
    name::NodeName,
    process::{ProcessAddress, ProcessName},
};
use arsenal_directory::Scope;

use super::ClusterNode;

impl ClusterNode {
    /// Checks that a new name does not address another process.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the name ends with `@` and a node of the cluster.
    pub fn check_new_name(&self, name: &ProcessName) -> Result<(), OperationError> {
        let Ok(ProcessAddress::NameOn(other, node)) = name.as_str().parse() else { return Ok(()) };
        if self.view().member(node.as_str()).is_none() {
            return Ok(());
        }
        let message = format!("is the address of the actor `{other}` on node `{node}`");
        let error = OperationError::invalid_input([Violation::of_body("name", message)]);
        Err(error.suggest(format!("choose a name that does not end with `@{node}`")))
    }

    /// Checks that the address `name@node` is unambiguous: no process may have that whole text as
    /// its name.
    ///
    /// # Errors
    ///
    /// `conflict` if such a process exists, or `not_found` if the node does not exist either. Both
    /// suggest the process ids to use instead.
    pub(super) fn check_address(
        &self,
        name: &ProcessName,
        node: &NodeName,
    ) -> Result<(), OperationError> {
        let Ok(address) = format!("{name}@{node}").parse::<ProcessName>() else { return Ok(()) };
        let names = self.directory().names();
        let Some((namesake, _)) = names.first(&Scope::default(), &address) else { return Ok(()) };
        let suggestion = format!("use `{namesake}` for the actor that is called `{address}`");
        if self.view().member(node.as_str()).is_none() {
            let error = OperationError::not_found(format!("no node `{node}` in this cluster"));
            return Err(error.suggest(suggestion));
        }
        let mut addressees = names.find(&Scope::default(), name).into_iter();
        let suggestion = match addressees.find(|other| other.process.node == *node) {
            Some(other) => format!("{suggestion}, or `{}` for `{name}`", other.process),
            None => suggestion,
        };
        let detail = format!(
            "`{address}` is the name of an actor, and also the address of `{name}` on node \
             `{node}`"
        );
        Err(OperationError::conflict(detail).suggest(suggestion))
    }
}
