//! Documents that also describe the operations which only other nodes have.
//!
//! These operations change as nodes join and leave, so such a document is cached only until they change.

use std::sync::{Arc, Mutex, Weak};

use serde_json::Value;

use super::files::StaticContent;
use crate::{
    answer::JSON_MEDIA_TYPE,
    context::NodeParts,
    described::{DescribedOperation, merge},
    locks::IgnorePoison as _,
    offers::Offers,
    openapi,
    registry::Registry,
};

/// A function that builds a document from the operations of this node, and those that other nodes add.
pub(super) type Render = fn(&Registry, &[Arc<DescribedOperation>]) -> Value;

/// A document with the operations of other nodes, which is rendered on demand.
pub(super) struct ExtendedDocument {
    render: Render,
    cache: Mutex<Option<Rendered>>,
}

/// A rendered document.
struct Rendered {
    /// The offers of the other nodes that the document describes. Only the address is compared.
    offers: Weak<Offers>,
    content: Arc<StaticContent>,
}

impl ExtendedDocument {
    pub(super) fn new(render: Render) -> Arc<Self> {
        Arc::new(Self { render, cache: Mutex::default() })
    }

    /// Returns the document for the current offers of the other nodes; `None` if they add no operation.
    pub(super) fn get(&self, node: &NodeParts) -> Option<Arc<StaticContent>> {
        let offers = node.offers().filter(|offers| !offers.added.is_empty())?;
        let current_offers = Arc::downgrade(&offers);
        let mut cache = self.cache.lock().ignore_poison();
        if let Some(rendered) = &*cache
            && rendered.offers.ptr_eq(&current_offers)
        {
            return Some(Arc::clone(&rendered.content));
        }
        let document = (self.render)(&node.registry, &offers.added);
        let content = Arc::new(StaticContent::new(JSON_MEDIA_TYPE, document.to_string()));
        *cache = Some(Rendered { offers: current_offers, content: Arc::clone(&content) });
        Some(content)
    }
}

/// Returns the OpenAPI document of a registry, together with the operations that other nodes add.
pub(super) fn document(registry: &Registry, added: &[Arc<DescribedOperation>]) -> Value {
    let mut document = unfinished(registry, added);
    openapi::finish(&mut document, registry);
    document
}

/// Returns [`document`] before the program has edited it, and with the whole path of each operation.
pub(super) fn unfinished(registry: &Registry, added: &[Arc<DescribedOperation>]) -> Value {
    let mut document = openapi::unfinished(registry);
    merge(&mut document, added);
    document
}

/// Returns the result of [`document`], converted to OpenAPI 3.0.
pub(super) fn document_3_0(registry: &Registry, added: &[Arc<DescribedOperation>]) -> Value {
    let mut document = document(registry, added);
    openapi::lower(&mut document);
    document
}
