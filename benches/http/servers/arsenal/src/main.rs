//! Serves the router of the library.

use arsenal_core::telemetry::SpansOnDemand;
use tracing_subscriber::util::SubscriberInitExt as _;

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    // As the program `arsenal` does.
    if contract::is_observed() {
        SpansOnDemand::new(contract::log()).init();
    }
    let listener = tokio::net::TcpListener::bind(contract::address()).await?;
    axum::serve(listener, arsenal_server::app()?).await?;
    Ok(())
}
