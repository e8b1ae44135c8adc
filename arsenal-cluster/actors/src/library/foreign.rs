//! A version of ractor that only the program links.

use std::{
    any::TypeId,
    fmt,
    marker::PhantomData,
    sync::{Arc, RwLock},
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::future::BoxFuture;

use super::{
    ActorHandle, ActorKey, ActorSource, AnyActor, GroupPlace, ProcessStatus, Signal,
    source::known_below,
};

/// Each version of ractor counts its actors from zero, and gets a range of this many numbers.
pub(crate) const NUMBERS_OF_EACH: u64 = 1_000_000_000_000;

/// The versions in the order in which their first actors started, by the type of their cells.
static LIBRARIES: RwLock<Vec<(TypeId, Arc<dyn ActorSource>)>> = RwLock::new(Vec::new());

/// The functions of one version of ractor. [`ractor_library!`](crate::ractor_library) implements it.
#[doc(hidden)]
pub trait Library: Send + Sync + 'static {
    type Cell: Clone + Send + Sync + 'static;

    /// False before 0.14.3, where asking an actor for its children makes it forget them.
    const TELLS_CHILDREN: bool;

    /// Returns the result of [`first_number`].
    fn first() -> u64;
    /// Returns the number of an actor in ractor, and true if it runs in this OS process.
    fn id(cell: &Self::Cell) -> (u64, bool);
    fn name(cell: &Self::Cell) -> Option<String>;
    fn status(cell: &Self::Cell) -> ProcessStatus;
    fn supervisor(cell: &Self::Cell) -> Option<Self::Cell>;
    fn children(cell: &Self::Cell) -> Vec<Self::Cell>;
    fn message_type(cell: &Self::Cell) -> TypeId;
    fn signal(cell: &Self::Cell, signal: Signal);
    fn ended(cell: Self::Cell) -> BoxFuture<'static, ()>;
    fn named(name: &str) -> Option<Self::Cell>;
    fn names() -> Vec<String>;
    fn groups() -> Vec<GroupPlace>;
    fn members(group: &GroupPlace) -> Vec<Self::Cell>;

    /// Returns the number of an actor in Arsenal; `None` if it stands for one of another node.
    #[inline]
    fn local(cell: &Self::Cell) -> Option<u64> {
        let (pid, is_local) = Self::id(cell);
        is_local.then(|| Self::first() + pid)
    }
}

/// Defines a type that implements `Library` for the ractor at a path. It uses only what versions 0.14.2 to 0.16 have
/// without features.
#[doc(hidden)]
#[macro_export]
macro_rules! ractor_library {
    ($name:ident, $($ractor:tt)+) => {
        struct $name;

        const _: () = {
            use ::std::{boxed::Box, option::Option, string::String, sync::OnceLock, vec::Vec};

            use $($ractor)+::{ActorCell, ActorStatus, pg, registry};
            use $crate::__private::observed::{
                BoxFuture, GroupPlace, Library, ProcessStatus, Signal, first_number,
            };

            impl Library for $name {
                type Cell = ActorCell;

                // The release that mended it also added `DerivedActorRef`, which hides the one of `before` here.
                #[allow(
                    unused_imports,
                    clippy::allow_attributes,
                    clippy::wildcard_imports,
                    reason = "which import is used depends on the version"
                )]
                const TELLS_CHILDREN: bool = {
                    use $crate::__private::observed::before::{DerivedActorRef, FromRactor as _};
                    {
                        use $($ractor)+::*;
                        <DerivedActorRef<()>>::IS_FROM_RACTOR
                    }
                };

                #[inline]
                fn first() -> u64 {
                    static FIRST: OnceLock<u64> = OnceLock::new();
                    *FIRST.get_or_init(first_number::<Self>)
                }

                #[inline]
                fn id(cell: &ActorCell) -> (u64, bool) {
                    let id = cell.get_id();
                    (id.pid(), id.is_local())
                }

                fn name(cell: &ActorCell) -> Option<String> {
                    cell.get_name()
                }

                fn status(cell: &ActorCell) -> ProcessStatus {
                    match cell.get_status() {
                        ActorStatus::Unstarted => ProcessStatus::Unstarted,
                        ActorStatus::Starting => ProcessStatus::Starting,
                        ActorStatus::Running => ProcessStatus::Running,
                        ActorStatus::Upgrading => ProcessStatus::Upgrading,
                        ActorStatus::Draining => ProcessStatus::Draining,
                        ActorStatus::Stopping => ProcessStatus::Stopping,
                        ActorStatus::Stopped => ProcessStatus::Stopped,
                    }
                }

                fn supervisor(cell: &ActorCell) -> Option<ActorCell> {
                    cell.try_get_supervisor()
                }

                fn children(cell: &ActorCell) -> Vec<ActorCell> {
                    cell.get_children()
                }

                fn message_type(cell: &ActorCell) -> ::std::any::TypeId {
                    cell.get_type_id()
                }

                fn signal(cell: &ActorCell, signal: Signal) {
                    match signal {
                        Signal::Stop(reason) => cell.stop(reason),
                        Signal::Drain => _ = cell.drain(),
                        Signal::Kill => cell.kill(),
                        Signal::Unlink => _ = cell.try_get_supervisor().map(|it| cell.unlink(it)),
                    }
                }

                fn ended(cell: ActorCell) -> BoxFuture<'static, ()> {
                    Box::pin(async move { _ = cell.wait(Option::None).await })
                }

                fn named(name: &str) -> Option<ActorCell> {
                    registry::where_is(String::from(name))
                }

                fn names() -> Vec<String> {
                    registry::registered()
                }

                fn groups() -> Vec<GroupPlace> {
                    let keys = pg::which_scopes_and_groups().into_iter();
                    keys.map(|key| GroupPlace { scope: key.get_scope(), name: key.get_group() })
                        .collect()
                }

                fn members(group: &GroupPlace) -> Vec<ActorCell> {
                    pg::get_scoped_local_members(&group.scope, &group.name)
                }
            }
        };
    };
}

/// Returns the number that is added to the ids of a version. The linked one, or else the first, keeps its ids.
#[doc(hidden)]
pub fn first_number<L: Library>() -> u64 {
    let of_cells = TypeId::of::<L::Cell>();
    #[cfg(feature = "ractor")]
    if of_cells == TypeId::of::<ractor::ActorCell>() {
        return 0;
    }
    let mut libraries = LIBRARIES.write().ignore_poison();
    let place = libraries.iter().position(|(known, _)| *known == of_cells).unwrap_or_else(|| {
        libraries.push((of_cells, Arc::new(Registries::<L>(PhantomData))));
        libraries.len() - 1
    });
    (place as u64 + u64::from(cfg!(feature = "ractor"))) * NUMBERS_OF_EACH
}

/// Returns the registries of all versions but the linked one.
pub(super) fn libraries() -> Vec<Arc<dyn ActorSource>> {
    LIBRARIES.read().ignore_poison().iter().map(|(_, source)| Arc::clone(source)).collect()
}

/// Returns a handle for an actor of any version.
pub(crate) fn any_actor<L: Library>(cell: L::Cell) -> AnyActor {
    #[cfg(feature = "ractor")]
    if let Some(linked) = (&cell as &dyn std::any::Any).downcast_ref::<ractor::ActorCell>() {
        return AnyActor::Linked(linked.clone());
    }
    AnyActor::Other(Arc::new(Foreign::<L>(cell)))
}

struct Foreign<L: Library>(L::Cell);

impl<L: Library> ActorHandle for Foreign<L> {
    fn key(&self) -> ActorKey {
        let (pid, is_local) = L::id(&self.0);
        ActorKey { session: (!is_local).then_some(0), pid: L::first() + pid }
    }

    fn name(&self) -> Option<String> {
        L::name(&self.0)
    }

    fn status(&self) -> ProcessStatus {
        L::status(&self.0)
    }

    fn supervisor(&self) -> Option<AnyActor> {
        L::supervisor(&self.0).map(any_actor::<L>)
    }

    fn children(&self) -> Vec<AnyActor> {
        if !L::TELLS_CHILDREN {
            return known_below(self.key());
        }
        L::children(&self.0).into_iter().map(any_actor::<L>).collect()
    }

    fn tells_children(&self) -> bool {
        L::TELLS_CHILDREN
    }

    fn message_type(&self) -> TypeId {
        L::message_type(&self.0)
    }

    fn signal(&self, signal: Signal) {
        L::signal(&self.0, signal);
    }

    fn ended(&self) -> BoxFuture<'static, ()> {
        L::ended(self.0.clone())
    }
}

/// What a version tells without its feature `cluster`: the actors that have a name or are in a group.
struct Registries<L>(PhantomData<L>);

impl<L: Library> ActorSource for Registries<L> {
    fn all(&self) -> Vec<AnyActor> {
        let named = L::names().into_iter().filter_map(|name| L::named(&name));
        let members = L::groups().into_iter().flat_map(|group| L::members(&group));
        named.chain(members).map(any_actor::<L>).collect()
    }

    fn get(&self, _local: u64) -> Option<AnyActor> {
        None
    }

    fn named(&self, name: &str) -> Option<AnyActor> {
        L::named(name).map(any_actor::<L>)
    }

    fn names(&self) -> Vec<String> {
        L::names()
    }

    fn groups(&self) -> Vec<GroupPlace> {
        L::groups()
    }

    fn members(&self, group: &GroupPlace) -> Vec<AnyActor> {
        L::members(group).into_iter().map(any_actor::<L>).collect()
    }
}

impl<L: Library> fmt::Debug for Foreign<L> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Foreign").field(&self.key()).finish()
    }
}

impl<L> fmt::Debug for Registries<L> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Registries")
    }
}
