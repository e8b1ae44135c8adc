//! Operations for the public. A node has them only if a variable says so, because they open its documents and `/mcp`, too.

use std::io;

use arsenal_cluster::node::NodeBuilder;
use arsenal_core::{
    answer::{Answer, Cookie, Download},
    caller::{Credentials, Identity, Scheme},
    prelude::*,
    registry::Registry,
    request::Upload,
};
use futures_util::stream;
use serde::{Deserialize, Serialize};

/// Begins the node again without these operations, unless the variable `TEST_PUBLIC` is set.
pub(crate) fn unless_wanted(node: NodeBuilder) -> NodeBuilder {
    if std::env::var_os("TEST_PUBLIC").is_some() {
        return node;
    }
    let closed = Registry::linked().filter(|spec| !spec.is_open()).collect();
    NodeBuilder::new(Registry::from_specs(closed).expect("all operations together are valid"))
}

/// A guest, whose key is `key-of-NAME`. Only `ada` has the scope `book`.
#[derive(Clone, Serialize, Deserialize)]
struct Guest(String);

impl Identity for Guest {
    const SCHEMES: &'static [Scheme] = &[Scheme::authorization("Key"), Scheme::cookie("key")];

    async fn identify(key: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
        let name = key.secret().strip_prefix("key-of-");
        name.map(|name| Self(name.to_owned()))
            .ok_or_else(|| OperationError::unauthenticated("the key is wrong"))
    }

    fn id(&self) -> String {
        self.0.clone()
    }

    fn has_scope(&self, _: &str) -> bool {
        self.0 == "ada"
    }
}

/// The room is booked.
#[derive(Answer)]
#[answer(status = 201)]
struct Booked {
    #[answer(header)]
    location: String,
    #[answer(cookie)]
    room: Cookie,
    #[answer(body)]
    confirmation: String,
}

#[derive(Debug, thiserror::Error, OperationError)]
enum BookingError {
    /// The room has too few beds.
    #[error("the room is too small")]
    #[problem(status = 409, fields)]
    TooSmall {
        /// The number of beds.
        beds: u8,
    },
}

/// Books a room.
#[operation(post, "/hotel/{node}/bookings", name = "hotel.book", target = node(node), idempotent)]
async fn book(
    context: NodeContext,
    #[caller(scopes("book"))] guest: Guest,
    /// The node.
    node: NodeName,
    /// The number of people.
    people: u8,
    /// The view that the guest likes.
    #[param(cookie)]
    view: Option<String>,
) -> Result<Booked, BookingError> {
    if people > 2 {
        return Err(BookingError::TooSmall { beds: 2 });
    }
    Ok(Booked {
        location: format!("/hotel/{node}/bookings/1"),
        room: Cookie::new("7"),
        confirmation: format!("{} on {}, {}", guest.0, context.node(), view.unwrap_or_default()),
    })
}

/// Cleans the room of a guest.
#[operation(post, "/hotel/{node}/cleanings", name = "hotel.clean", target = node(node), long, idempotent)]
async fn clean(
    #[caller] guest: Guest,
    /// The node.
    node: NodeName,
) -> Result<String, OperationError> {
    Ok(format!("{} on {node}", guest.0))
}

/// Orders a breakfast.
#[operation(post, "/hotel/{node}/breakfasts", name = "hotel.order", target = node(node), rate = "1/h per caller")]
async fn order(
    #[caller] _guest: Guest,
    /// The node.
    node: NodeName,
) -> Result<NodeName, OperationError> {
    Ok(node)
}

/// Rings the bell.
#[operation(post, "/hotel/{node}/bell", name = "hotel.ring", target = node(node), access = public, rate = "1/h per address")]
async fn ring(
    /// The node.
    node: NodeName,
) -> Result<NodeName, OperationError> {
    Ok(node)
}

/// Returns the media type and the content of a guest's passport.
#[operation(post, "/passports", name = "hotel.check_in")]
async fn check_in(
    #[caller] _guest: Guest,
    /// The passport.
    #[param(body)]
    body: Upload,
) -> Result<String, OperationError> {
    let content = body.bytes().await.map_err(|error| OperationError::internal().because(error))?;
    Ok(format!(
        "{}: {}",
        body.content_type().unwrap_or_default(),
        String::from_utf8_lossy(&content)
    ))
}

/// Returns a brochure that has its own path as its content. The brochure `torn` breaks off.
#[operation(get, "/brochures/{*path}", name = "hotel.brochure", access = public)]
async fn brochure(
    /// The path.
    path: String,
) -> Result<Download, OperationError> {
    if path == "torn" {
        return Ok(Download::from_stream(stream::iter([Ok("the"), Err(io::Error::other("torn"))])));
    }
    Ok(Download::from_bytes(path))
}
