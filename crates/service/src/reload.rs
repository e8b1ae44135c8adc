//! Reloads the log filter, tokens and certificates while the node runs: on a signal such as `SIGHUP`, and tokens and
//! certificates also every hour.

use std::{sync::Arc, time::Duration};

use arsenal_core::lean::spawn_blocking;
use arsenal_http::{connections::Encryption, sessions::Sessions};
use tokio::time::{MissedTickBehavior, interval};

use crate::{
    clock::now, config::ServiceConfig, expiry::CertificateExpiries, logs::Log, service_manager,
    settings::ConfigError, signals::Reload,
};

/// Interval for reloading files, because programs that renew certificates may not send a signal.
const RELOAD_INTERVAL: Duration = Duration::from_secs(3_600);

/// A function that loads the settings again, from the same flags and variables as at the start. With the
/// settings, it returns true if the program has further settings, outside of [`ServiceConfig`], that
/// have changed.
pub type Reread = Arc<dyn Fn() -> Result<(ServiceConfig, bool), ConfigError> + Send + Sync>;

/// Further files of a program: their name in the log, and the function that reads them on each reload.
pub type Reloaded =
    (&'static str, Arc<dyn Fn(&ServiceConfig) -> Result<(), ConfigError> + Send + Sync>);

/// The task that applies changed settings and files to a running server.
pub(crate) struct Reloader<'a> {
    pub(crate) log: &'a Log,
    pub(crate) reread: Reread,
    pub(crate) files: ReloadedFiles,
}

/// All values that are read from files, with the settings that name the files.
#[derive(Clone)]
pub(crate) struct ReloadedFiles {
    pub(crate) config: ServiceConfig,
    pub(crate) sessions: Sessions,
    pub(crate) encryption: Option<Encryption>,
    pub(crate) further: Vec<Reloaded>,
    pub(crate) expiries: Arc<CertificateExpiries>,
}

impl Reloader<'_> {
    /// Handles reloads until the node stops.
    pub(crate) async fn run(mut self, mut reload: Reload) {
        let mut hourly = interval(RELOAD_INTERVAL);
        hourly.set_missed_tick_behavior(MissedTickBehavior::Delay);
        // The first tick is immediate, and the node has just read everything.
        hourly.tick().await;
        loop {
            tokio::select! {
                () = reload.requested() => {
                    service_manager::notify_reloading();
                    // Log rotation may have renamed the file.
                    self.log.output().reopen();
                    let are_settings_valid = self.reread().await;
                    // Invalid settings must not keep a renewed certificate from being read.
                    let are_files_valid = self.read_files().await;
                    if are_settings_valid && are_files_valid {
                        tracing::info!("reloaded the log filter, tokens and certificates");
                    } else {
                        tracing::warn!("reload incomplete; see the errors above");
                    }
                    service_manager::notify_ready();
                }
                _ = hourly.tick() => {
                    self.read_files().await;
                }
            }
        }
    }

    /// Loads the settings again and applies those that can change. Invalid settings change nothing.
    /// Returns true if the settings are valid.
    async fn reread(&mut self) -> bool {
        let reread = Arc::clone(&self.reread);
        // Runs on a blocking thread, because loading resolves host names.
        let Ok(loaded) = spawn_blocking(move || reread()).await else { return false };
        match loaded {
            Ok((config, has_other_changes)) => {
                self.log.set_filter(&config.log.filter);
                let is_fully_applied = self.files.config.take_over(&config);
                if !is_fully_applied || has_other_changes {
                    tracing::warn!("other settings have changed, too; they require a restart");
                }
                true
            }
            Err(error) => {
                tracing::error!("cannot reload the settings: {error}");
                false
            }
        }
    }

    /// Reads the files on a blocking thread: a network file system may not respond, and the node
    /// must still be able to stop. Returns true if all files could be used.
    async fn read_files(&self) -> bool {
        let files = self.files.clone();
        spawn_blocking(move || files.read()).await.unwrap_or_default()
    }
}

impl ReloadedFiles {
    /// Reads all files. Values from unusable files stay unchanged. Returns true if all files could
    /// be used.
    fn read(&self) -> bool {
        let mut are_all_usable = true;
        let mut keep_old = |what: &str, reason: &dyn std::fmt::Display| {
            tracing::error!("cannot reload {what}: {reason}");
            are_all_usable = false;
        };
        match self.config.read_tokens_again() {
            Ok(tokens) => self.sessions.change(&tokens),
            Err(error) => keep_old("the token", &error),
        }
        if let Some(encryption) = &self.encryption
            && let Some(files) = &self.config.http_rules.certificate
            && let Err(reason) = encryption.reload(files)
        {
            keep_old("the HTTP certificate", &reason);
        }
        for (what, reread) in &self.further {
            if let Err(error) = reread(&self.config) {
                keep_old(what, &error);
            }
        }
        self.expiries.check(now());
        are_all_usable
    }
}
