//! The handles of entities, singletons and pools.

use std::{
    borrow::Borrow,
    fmt,
    marker::PhantomData,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use arsenal_actors::blueprint::HasBlueprint;
use arsenal_core::{
    fnv::Fnv,
    process::{InvalidProcessName, ProcessName},
};
use arsenal_directory::Scope;
use arsenal_runtime::node::{
    ClusterNode, entities_scope,
    handle::{EntityRefusal, Handle, HandleError, Recipient},
};
use futures_util::future::join_all;
use ractor::{Message, RpcReplyPort};

use super::{EntityId, following::Stored, plan::member};
use crate::supervisor::Supervisor;

/// The handles of an actor that a blueprint names with `#[blueprint(actor = …)]`. Which of them has a recipient depends on
/// what the program declares.
pub trait Handles: HasBlueprint {
    /// Returns the handle of the entity with this id. Its first message starts it.
    ///
    /// # Errors
    ///
    /// The id has a control character, or the name `blueprint/id` would have more than 256 bytes.
    fn entity<Id: fmt::Display + ?Sized>(id: &Id) -> Result<Handle<Self::Msg>, HandleError>
    where
        Self::Parameters: EntityId + Borrow<Id>,
    {
        entity_named(Self::blueprint().name, &id).map(Handle::new)
    }

    /// Returns the handle of the singleton.
    fn singleton() -> Handle<Self::Msg> {
        Handle::named(name_of(Self::blueprint().name))
    }

    /// Returns the handle of the pool.
    fn pool() -> PoolHandle<Self::Msg> {
        PoolHandle { name: Self::blueprint().name, message: PhantomData }
    }
}

impl<A: HasBlueprint> Handles for A {}

fn entity_named(blueprint: &str, id: &dyn fmt::Display) -> Result<Recipient, HandleError> {
    let recipient = |name| Recipient::Name(entities_scope().clone(), name);
    format!("{blueprint}/{id}").parse().map(recipient).map_err(|error: InvalidProcessName| {
        HandleError::new(
            recipient(name_of(blueprint)),
            EntityRefusal::InvalidId(format!(
                "its name would be `{blueprint}/` and the id, but {error}"
            ))
            .into(),
        )
    })
}

fn name_of(blueprint: &str) -> ProcessName {
    blueprint.parse().expect("the name of a blueprint is a short word")
}

/// A pool whose members take messages of type `M`. It follows the size that the pool has in the cluster.
pub struct PoolHandle<M> {
    name: &'static str,
    message: PhantomData<fn(M)>,
}

impl<M: Message> PoolHandle<M> {
    /// Returns the member whose turn it is on this node. Members without a process are left out.
    pub fn by_turns(&self) -> Handle<M> {
        self.member(current_supervisor().map_or(0, |supervisor| supervisor.next_turn(self.name)))
    }

    /// Returns the member for a key. On all nodes that is the same one, until the size of the pool changes.
    pub fn by_key(&self, key: impl fmt::Display) -> Handle<M> {
        let hash = Fnv::new().with(key.to_string().as_bytes()).get();
        // The low bits of this hash depend only on the low bits of each byte. A prime mixes in the others.
        let mixed = usize::try_from(hash % 2_147_483_647).unwrap_or_default();
        self.member(mixed % self.size())
    }

    /// Returns all members.
    pub fn members(&self) -> Vec<Handle<M>> {
        (0..self.size()).map(|index| self.member(index)).collect()
    }

    /// Sends a message to all members at once. Returns the outcome for each of them, in their order.
    pub async fn tell_all(&self, message: impl Fn() -> M) -> Vec<Result<(), HandleError>> {
        let members = self.members();
        join_all(members.iter().map(|member| member.tell(message()))).await
    }

    /// Calls all members at once. Returns the outcome for each of them, in their order.
    pub async fn ask_all<R: Send + 'static>(
        &self,
        message: impl Fn(RpcReplyPort<R>) -> M,
        within: Duration,
    ) -> Vec<Result<R, HandleError>> {
        let members = self.members();
        join_all(members.iter().map(|member| member.ask(&message, within))).await
    }

    fn member(&self, index: usize) -> Handle<M> {
        Handle::named(member_at(self.name, index))
    }

    fn size(&self) -> usize {
        current_supervisor().map_or(1, |supervisor| supervisor.pool_size(self.name))
    }
}

fn member_at(pool: &str, index: usize) -> ProcessName {
    member(pool, index + 1).expect("the name of a blueprint is a short word")
}

fn current_supervisor() -> Option<Arc<Supervisor>> {
    ClusterNode::current()?.parts()?.services.get().cloned()
}

impl Supervisor {
    /// Returns the size of a pool. An unknown pool has one member, so that a message to it fails with that name.
    fn pool_size(&self, pool: &str) -> usize {
        let agreed = Stored::read(&self.node, pool).and_then(|stored| stored.record.size);
        let size = agreed.or_else(|| self.declared.named(pool)?.size);
        size.unwrap_or_default().max(1).into()
    }

    /// Returns the index of the next member that has a process, or of any member if none has one.
    fn next_turn(&self, pool: &str) -> usize {
        let size = self.pool_size(pool);
        let turns =
            self.declared.named(pool).map_or(&self.declared.other_turns, |pool| &pool.turns);
        let first = turns.fetch_add(1, Ordering::Relaxed) % size;
        let names = self.node.directory().names();
        let runs = |index: usize| names.first(&Scope::default(), &member_at(pool, index)).is_some();
        let skipped = (0..size).find(|offset| runs((first + offset) % size)).unwrap_or_default();
        // Otherwise the member after a gap would get the turns of the missing ones, too.
        turns.fetch_add(skipped, Ordering::Relaxed);
        (first + skipped) % size
    }
}

// Not derived: the handle has these properties whatever the message.
impl<M> Clone for PoolHandle<M> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<M> Copy for PoolHandle<M> {}

impl<M> fmt::Debug for PoolHandle<M> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "PoolHandle({})", self.name)
    }
}
