//! The short way through the gate, for the usual request to a program without a cluster: a valid token, for an operation.
//!
//! Any service can stand before and behind a [`Gate`], so the address of the client and the caller travel in the extensions of
//! a request, which takes four allocations. Where only Arsenal reads them, they are arguments instead. The shortcut refuses
//! nothing: every request that it does not admit takes the ordinary way.

use std::net::{IpAddr, SocketAddr};

use arsenal_core::{
    credential::Origin,
    http::{Direct, DirectOperation},
    principal::Principal,
};
use axum::extract::Request;
use futures_util::TryFutureExt as _;

use super::{Gate, GateRules, Outcome, surface_of};
use crate::{
    middleware::{Site, identity, proxies, site::MCP_PATH},
    sessions::bearer_token,
};

/// A gate with nothing between itself and the operations.
pub type DirectGate = Gate<Direct>;

/// The short way for the requests of one connection.
pub(crate) struct Shortcut {
    gate: DirectGate,
    client: IpAddr,
}

/// A request that may take the short way.
pub(crate) struct Admission<'a> {
    rules: &'a GateRules,
    operation: DirectOperation<'a>,
    caller: Principal,
}

impl DirectGate {
    /// Returns the short way for a connection; `None` for a trusted proxy, whose headers name the client and the user.
    pub(crate) fn shortcut_for(&self, peer: SocketAddr) -> Option<Shortcut> {
        let client = peer.ip().to_canonical();
        let is_proxy = proxies::is_in(client, &self.rules.trusted);
        (!is_proxy).then(|| Shortcut { gate: self.clone(), client })
    }
}

impl Shortcut {
    /// Admits a request with a valid token for an operation, unless the program has a public side or layers.
    pub(crate) fn admit(&self, request: &Request) -> Option<Admission<'_>> {
        let Gate { rules, routes } = &self.gate;
        if rules.site.as_ref().is_some_and(Site::is_in_use) || request.uri().path() == MCP_PATH {
            return None;
        }
        let token = bearer_token(request.headers())?;
        let operation = routes.operation_of(request)?;
        let caller = identity::with_token(Some(token), None, &rules.sessions).ok()?;
        let surface = surface_of(&caller, request.headers());
        let caller = caller.at(Origin { address: Some(self.client), surface });
        Some(Admission { rules, operation, caller })
    }
}

impl<'a> Admission<'a> {
    /// Answers the request that was admitted.
    pub(crate) fn answer(self, request: Request) -> impl Future<Output = Outcome> + Send + use<'a> {
        let Self { rules, operation, caller } = self;
        operation.answer(caller, request).map_ok(move |mut response| {
            rules.answered_by.add_headers(response.headers_mut());
            response
        })
    }
}
