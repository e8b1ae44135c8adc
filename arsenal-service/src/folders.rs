//! The folders that the settings mean if they name none, and their creation.

use std::path::{Path, PathBuf};

pub use arsenal_access::files::create_folder as create;
use etcetera::BaseStrategy as _;

use crate::settings::ConfigError;

/// Returns the default data folder: `arsenal/<name>` in the user's state folder.
pub fn default_for(name: &str) -> Result<PathBuf, ConfigError> {
    let strategy = etcetera::choose_base_strategy()
        .map_err(|error| ConfigError::new(format!("{error}; set --data-dir")))?;
    let state = strategy.state_dir().unwrap_or_else(|| strategy.data_dir());
    Ok(state.join("arsenal").join(name))
}

/// Returns the folder through which nodes of the same user and machine find each other: `arsenal`
/// in the user's runtime folder, which is never shared between machines. If there is no runtime
/// folder, the state folder is used.
pub fn shared_by_nodes() -> Result<PathBuf, ConfigError> {
    let strategy = etcetera::choose_base_strategy()
        .map_err(|error| ConfigError::new(format!("{error}; use --discover local:FOLDER")))?;
    let folder = strategy.runtime_dir().or_else(|| strategy.state_dir());
    Ok(folder.unwrap_or_else(|| strategy.data_dir()).join("arsenal"))
}

/// Creates the data folder of a program, if it does not exist.
pub fn create_data_dir(path: &Path) -> Result<(), ConfigError> {
    create(path).map_err(|error| {
        ConfigError::new(format!("cannot create {}: {error}; set --data-dir", path.display()))
    })
}
