//! A program whose nodes have a component of their own: the list of prices in `prices.rs`.
//!
//! ```console
//! $ cargo run -p own-component -- serve
//! $ curl -s 127.0.0.1:4000/api/v1/prices/bread
//! 3
//! $ curl -s 127.0.0.1:4000/api/v1/tools/prices
//! ```

mod prices;

use std::process::ExitCode;

use arsenal::Program;
use prices::Prices;

fn main() -> ExitCode {
    Program::new().node(|node| node.component(|_| Prices::new())).run()
}
