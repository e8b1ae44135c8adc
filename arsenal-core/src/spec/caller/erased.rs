//! Converts between an [`Identity`] and the form without a type, in which a principal carries it.

use std::{any::type_name, sync::Arc};

use serde_json::value::{RawValue, to_raw_value};

use super::{CallerKind, Identity, kind::short_name};
use crate::identified::{AnyIdentity, Identified};

impl<T: Identity> AnyIdentity for T {
    fn has_scope(&self, scope: &str) -> bool {
        Identity::has_scope(self, scope)
    }

    fn to_json(&self) -> serde_json::Result<Box<RawValue>> {
        to_raw_value(self)
    }
}

impl Identified {
    pub(super) fn of<T: Identity>(caller: Arc<T>) -> Self {
        let id = caller.id();
        Self::new(short_name(type_name::<T>()), &id, caller)
    }

    /// Returns true if the caller is of this kind. The registry ensures that no two kinds have one name.
    pub(crate) fn is_of(&self, kind: &CallerKind) -> bool {
        self.has_type_name(kind.name())
    }

    /// Returns the value, if it has this type.
    pub(crate) fn value<T: Identity>(&self) -> Option<T> {
        self.downcast(short_name(type_name::<T>()))
    }
}
