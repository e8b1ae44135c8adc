//! The settings of the program, with a field of each kind.

use std::{collections::BTreeMap, convert::Infallible, time::Duration};

use arsenal_core::prelude::*;
use arsenal_service::Setup;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

#[derive(Clone, Serialize, Parameters)]
pub(crate) struct Settings {
    /// The name above the door.
    #[param(length(min = 2))]
    sign: String,
    /// Number of papers on a page.
    #[param(default = 20, range(min = 1, max = 100))]
    page_size: u32,
    /// The share that subscribers save.
    discount: Option<f64>,
    /// The papers on offer.
    papers: Vec<String>,
    /// The days of the week without service.
    closed_days: Vec<u8>,
    /// Sell at night, too.
    night: bool,
    /// Take coins.
    #[param(default = true)]
    coins: bool,
    /// The time for which a paper is put aside.
    #[param(default = Duration::from_secs(90))]
    hold: Duration,
    /// The way of paying.
    #[param(default = Till::Cash)]
    till: Till,
    /// The prices in cents, by paper.
    #[param(default = BTreeMap::new())]
    prices: BTreeMap<String, u32>,
    /// The code of the safe.
    #[param(secret, length(min = 6))]
    safe_code: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
enum Till {
    Cash,
    Card,
}

#[derive(Clone, Serialize, Parameters)]
pub(crate) struct Clashing {
    log: String,
    token: String,
    sign: String,
}

/// A state that is made from the settings.
#[derive(Clone)]
pub(crate) struct Sign(pub(crate) String);

pub(crate) async fn open_sign(setup: Setup) -> Result<Sign, Infallible> {
    Ok(Sign(setup.settings::<Settings>().sign.to_uppercase()))
}

/// Shows the settings as JSON text.
#[operation(get, "/settings", name = "setting.show")]
async fn show(#[state] settings: Settings) -> Result<String, OperationError> {
    serde_json::to_string(&settings).map_err(|error| OperationError::internal().because(error))
}

/// Orders a paper.
#[operation(put, "/papers/{name}", name = "paper.order", access = public)]
async fn order(name: String) -> Result<String, OperationError> {
    Ok(name)
}
