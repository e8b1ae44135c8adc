//! All described types that are linked into this program, by their `TypeId`.

use std::{any::TypeId, sync::OnceLock};

use arsenal_core::lean::CollectInserting as _;
use litemap::LiteMap;

use super::{MessageRegistration, MessageSpec, StateRegistration, StateSpec};

/// Returns the description of a message type, if the type derives `ArsenalMessage` and has no
/// parameters.
pub fn message_spec(type_id: TypeId) -> Option<&'static MessageSpec> {
    static ALL: OnceLock<LiteMap<TypeId, &'static MessageSpec>> = OnceLock::new();
    let linked = || inventory::iter::<MessageRegistration>.into_iter().map(|linked| linked.0);
    let all = ALL.get_or_init(|| linked().map(|spec| ((spec.type_id)(), spec)).collect_inserting());
    all.get(&type_id).copied()
}

/// Returns the description of a state type, if the type derives `ArsenalState`.
pub fn state_spec(type_id: TypeId) -> Option<&'static StateSpec> {
    static ALL: OnceLock<LiteMap<TypeId, &'static StateSpec>> = OnceLock::new();
    let linked = || inventory::iter::<StateRegistration>.into_iter().map(|linked| linked.0);
    let all = ALL.get_or_init(|| linked().map(|spec| ((spec.type_id)(), spec)).collect_inserting());
    all.get(&type_id).copied()
}
