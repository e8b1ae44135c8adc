//! The former place of [`crate::registry`], for programs that name it.

/// The former place of [`crate::registry::list`].
pub mod registry {
    use arsenal_core::prelude::*;

    use crate::registry::list;

    /// A name and its process.
    #[deprecated(note = "use `registry::list::RegisteredName`")]
    pub type RegisteredName = list::RegisteredName;

    /// Lists the registered names of processes of any class and value.
    #[deprecated(note = "use `registry::list::list_registry`")]
    #[expect(clippy::too_many_arguments, reason = "the signature that was released")]
    pub async fn list_registry(
        context: NodeContext,
        name: Option<String>,
        prefix: String,
        node: Option<NodeName>,
        limit: u32,
        cursor: Option<Cursor>,
    ) -> Result<Page<list::RegisteredName>, OperationError> {
        list::list_registry(context, name, prefix, None, None, None, node, limit, cursor).await
    }
}
