//! The operations `registry.*` and their types.

use super::*;

impl Client {
    /// Lists the registered names of actors on all nodes.
    ///
    /// `registry.list_members` shows whether a node is up to date with the names of the other
    /// nodes.
    ///
    /// `GET /api/v1/horde/registry`
    #[inline]
    pub fn registry_list(
        &self,
        query: &RegistryListQuery,
    ) -> Call<Gathered<Page<RegisteredName>>> {
        Call::json(self, Request::get("/api/v1/horde/registry").query_of(query))
    }

    /// Shows whether this node has the latest names of the other nodes.
    ///
    /// Each node writes its own names and sends them to all others. If a node is behind, look-ups
    /// on this node may miss its latest names.
    ///
    /// `GET /api/v1/registry/members`
    #[inline]
    pub fn registry_list_members(&self) -> Call<Vec<RegistryMember>> {
        Call::json(self, Request::get("/api/v1/registry/members"))
    }

    /// Registers an additional, cluster-wide name for a running actor.
    ///
    /// An `eventual` name works on both sides of a network partition; if both have an actor with
    /// the name, the younger actor is stopped when the partition ends. A `strict` name has one
    /// actor at any moment: the voters assign the name, and the actor is stopped when its node
    /// loses contact with them. The name is released when its actor ends.
    ///
    /// `POST /api/v1/processes/{pid}/names`
    #[inline]
    pub fn registry_register(
        &self,
        pid: impl Display,
        body: &RegistryRegisterBody,
    ) -> Call<RegisteredName> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/processes/{pid}/names")
                .path("pid", pid)
                .json_of(body),
        )
    }

    /// Sets the value that is stored with a registered name.
    ///
    /// Every node can read the value together with the name.
    ///
    /// `PUT /api/v1/registry/{name}/value`
    #[inline]
    pub fn registry_set_value(
        &self,
        name: impl Display,
        body: &RegistrySetValueBody,
    ) -> Call<RegisteredName> {
        Call::json(
            self,
            Request::new(Method::PUT, "/api/v1/registry/{name}/value")
                .path("name", name)
                .json_of(body),
        )
    }

    /// Removes a registered name from its actor.
    ///
    /// The actor keeps running. A name that the actor got when it was started cannot be removed.
    ///
    /// `DELETE /api/v1/registry/{name}`
    #[inline]
    pub fn registry_unregister(
        &self,
        name: impl Display,
        query: &RegistryUnregisterQuery,
    ) -> Call<RegisteredName> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/registry/{name}")
                .path("name", name)
                .query_of(query),
        )
    }
}

/// The query of [`Client::registry_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RegistryListQuery {
    /// Only this name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only names with this prefix.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prefix: Option<String>,
    /// Only names of this class.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub class: Option<NameClass>,
    /// Only names whose value contains this text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// Only names in this scope (namespace). By default, the names that operations accept in place
    /// of an actor id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
    /// Only names of actors on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Maximum number of rows over all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The body of [`Client::registry_register`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RegistryRegisterBody {
    /// The class of the name, which says how its uniqueness is enforced.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub class: Option<NameClass>,
    /// The new name.
    pub name: String,
    /// The scope (namespace) of the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
    /// A value that every node can read together with the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
}

/// The body of [`Client::registry_set_value`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RegistrySetValueBody {
    /// The scope (namespace) of the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
    /// The value: any JSON, at most 16 KiB.
    pub value: Value,
}

/// The query of [`Client::registry_unregister`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RegistryUnregisterQuery {
    /// The scope (namespace) of the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
}

/// The rule for the uniqueness of a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NameClass {
    /// Unique on its node: other nodes may use the same name for other actors.
    Local,
    /// Unique in the cluster. During a network partition, each side may have an actor with the
    /// name; afterwards the older actor keeps the name, and the other one ends.
    Eventual,
    /// Unique in the cluster at any moment. On the side of a partition without a majority of the
    /// voters, no name changes, and an actor stops before the other side starts its replacement.
    Strict,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    NameClass { Local = "local", Eventual = "eventual", Strict = "strict", }
}

/// A name and its actor.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RegisteredName {
    /// The class of the name, which says how its uniqueness is enforced.
    pub class: NameClass,
    /// The epoch of a strict name. A system that the actor writes to can refuse writes with a
    /// smaller epoch.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub epoch: Option<u64>,
    /// The name.
    pub name: String,
    /// The node that runs the actor.
    pub node: String,
    /// The actor with this name.
    pub pid: String,
    /// The value of the name, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
}

/// A node whose names this node knows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RegistryMember {
    /// Number of the node's changes that have not arrived yet, according to gossip; absent if the
    /// node runs a release without a directory.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changes_behind: Option<u64>,
    /// The reason why the node's names may be out of date; absent if they are current.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Number of the node's names that are known here; absent if they have not all arrived yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub names: Option<u64>,
    /// The node.
    pub node: String,
    /// The status of the node.
    pub status: NodeStatus,
}
