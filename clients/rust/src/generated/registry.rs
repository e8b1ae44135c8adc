//! The operations `registry.*` and their types.

use super::*;

impl Client {
    /// Lists the registered names of processes on all nodes.
    ///
    /// `registry.members` shows how far each node knows the names of the others.
    ///
    /// `GET /api/v1/horde/registry`
    #[inline]
    pub fn registry_list(
        &self,
        query: &RegistryListQuery,
    ) -> Call<Gathered<Page<RegisteredName>>> {
        Call::json(self, Request::get("/api/v1/horde/registry").query_of(query))
    }

    /// Shows how far this node knows the names of the other nodes.
    ///
    /// Each node writes its own names and sends them to all others. If a node is behind, look-ups
    /// on this node may miss its latest names.
    ///
    /// `GET /api/v1/registry/members`
    #[inline]
    pub fn registry_list_members(&self) -> Call<Vec<RegistryMember>> {
        Call::json(self, Request::get("/api/v1/registry/members"))
    }

    /// Gives a running process a further name, unique in the cluster.
    ///
    /// An `eventual` name works on both sides of a network partition; if both have a process with
    /// the name, the younger one ends afterwards. A `strict` name has one process at any moment:
    /// the voters decide on it, and the process ends when its node loses contact with them. The
    /// name ends with its process.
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

    /// Sets the value of a name, which every node can read together with the name.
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

    /// Takes a name from its process.
    ///
    /// The process goes on.
    ///
    /// A name that the process got when it was started stays until its end.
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
    /// The set of names. By default, the names that operations take in place of a process id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
    /// Only names of processes on this node.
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
    /// The rule for the uniqueness of the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub class: Option<NameClass>,
    /// The new name.
    pub name: String,
    /// The set of names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
    /// A value that every node can read together with the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
}

/// The body of [`Client::registry_set_value`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RegistrySetValueBody {
    /// The set of names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
    /// The value: any JSON, at most 16 KiB.
    pub value: Value,
}

/// The query of [`Client::registry_unregister`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RegistryUnregisterQuery {
    /// The set of names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
}

/// The rule for the uniqueness of a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NameClass {
    /// Unique on its node: other nodes may use the same name for other processes.
    Local,
    /// Unique in the cluster. During a network partition, each side may have a process with the
    /// name; afterwards the older one keeps it, and the other one ends.
    Eventual,
    /// Unique in the cluster at any moment. Nothing changes on the side of a partition that has no
    /// majority of the voters, and a process there stops before the other side has a new one.
    Strict,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    NameClass { Local = "local", Eventual = "eventual", Strict = "strict", }
}

/// A name and its process.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RegisteredName {
    /// The rule for the uniqueness of the name.
    pub class: NameClass,
    /// The epoch of a strict name. Whatever its process writes to can refuse smaller ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub epoch: Option<u64>,
    /// The name.
    pub name: String,
    /// The node that runs the process.
    pub node: String,
    /// The process with this name.
    pub pid: String,
    /// The value of the name, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
}

/// A node whose names this node knows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RegistryMember {
    /// Number of its changes that have not arrived yet, as far as gossip tells; absent if the node
    /// runs a release without a directory.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changes_behind: Option<u64>,
    /// The reason why its names may not be up to date; absent if they are.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Number of its names that are known here; absent if they have not all arrived yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub names: Option<u64>,
    /// The node.
    pub node: String,
    /// Its status.
    pub status: NodeStatus,
}
