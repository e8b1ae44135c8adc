//! A document with the operations that only other nodes have. It is rendered again when these have changed.

use std::sync::{Arc, Mutex, Weak};

use serde_json::Value;

use super::files::Fixed;
use crate::{
    answer::JSON_MEDIA_TYPE,
    context::NodeParts,
    described::{Described, merge},
    locks::IgnorePoison as _,
    offers::Offers,
    openapi,
    registry::Registry,
};

pub(super) type Render = fn(&Registry, &[Arc<Described>]) -> Value;

pub(super) struct Extended {
    render: Render,
    last: Mutex<Option<(Weak<Offers>, Arc<Fixed>)>>,
}

impl Extended {
    pub(super) fn new(render: Render) -> Arc<Self> {
        Arc::new(Self { render, last: Mutex::default() })
    }

    /// Returns `None` if other nodes add nothing.
    pub(super) fn get(&self, node: &NodeParts) -> Option<Arc<Fixed>> {
        let offers = node.offers().filter(|offers| !offers.added.is_empty())?;
        let (current, mut last) = (Arc::downgrade(&offers), self.last.lock().ignore_poison());
        last.take_if(|(of, _)| !of.ptr_eq(&current));
        let made = || {
            Fixed::new(JSON_MEDIA_TYPE, (self.render)(&node.registry, &offers.added).to_string())
        };
        Some(Arc::clone(&last.get_or_insert_with(|| (current, Arc::new(made()))).1))
    }
}

pub(super) fn document(registry: &Registry, added: &[Arc<Described>]) -> Value {
    let mut document = openapi::document(registry);
    merge(&mut document, added);
    document
}

pub(super) fn document_3_0(registry: &Registry, added: &[Arc<Described>]) -> Value {
    let mut document = document(registry, added);
    openapi::lower(&mut document);
    document
}
