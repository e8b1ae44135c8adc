//! The ways in which the program takes Arsenal in, besides the one line.

use std::net::SocketAddr;

use arsenal::prelude::*;
use tokio::net::TcpListener;

use crate::Outcome;

/// Returns the dish of the day.
#[operation(get, "/api/v1/dish", name = "dish.show")]
async fn show_dish() -> Result<String, OperationError> {
    Ok(String::from("soup"))
}

/// Serves Arsenal below a prefix of the program's router, and prints that address.
pub async fn in_a_router() -> Outcome {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let address = listener.local_addr()?;
    #[cfg(not(feature = "node"))]
    let routes = arsenal::Observer::new().router()?;
    #[cfg(feature = "node")]
    let routes = {
        let node = arsenal::Embedding::new("a", address).listen("127.0.0.1:0".parse()?);
        Box::leak(Box::new(node.start().await?)).router()
    };
    let routes = axum::Router::new().nest_service("/arsenal", routes);
    let routes = routes.into_make_service_with_connect_info::<SocketAddr>();
    tokio::spawn(async { axum::serve(listener, routes).await });
    eprintln!("Arsenal: http://{address}/arsenal/");
    Ok(())
}
