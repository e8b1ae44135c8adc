//! The expiry of certificates: warnings in the log, and a metric.

use std::{
    path::{Path, PathBuf},
    sync::Mutex,
    time::SystemTime,
};

use arsenal_core::{
    locks::IgnorePoison as _,
    telemetry::{Exposition, Kind},
};
use arsenal_http::connections::expires_at;

/// Number of days before its expiry from which a certificate causes a warning each day.
const WARNING_DAYS: u64 = 14;

const SECONDS_PER_DAY: u64 = 24 * 60 * 60;

/// The expiry times of the certificates of a server. A certificate is named by the flag of its file.
#[derive(Debug)]
pub(crate) struct CertificateExpiries {
    /// The flag and the path of each certificate.
    files: Vec<(&'static str, PathBuf)>,
    /// The result of the last check, for the certificates that could be read, each with its flag.
    last_check: Mutex<Vec<(&'static str, Expiry)>>,
}

/// The expiry of one certificate at the time of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Expiry {
    expires_at: SystemTime,
    validity: Validity,
}

/// The remaining validity of a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Validity {
    /// The certificate is valid for this number of whole days, which is 0 on its last day.
    Days(u64),
    Expired,
}

impl Validity {
    fn until(expires_at: SystemTime, now: SystemTime) -> Self {
        match expires_at.duration_since(now) {
            Ok(remaining) => Self::Days(remaining.as_secs() / SECONDS_PER_DAY),
            Err(_in_the_past) => Self::Expired,
        }
    }
}

impl Expiry {
    /// Logs an error if the certificate has expired, and a warning if it expires soon.
    fn log(self, flag: &str, path: &Path) {
        let path = path.display();
        let until = humantime::format_rfc3339_seconds(self.expires_at);
        match self.validity {
            Validity::Expired => {
                tracing::error!(%until, "certificate {path} (--{flag}) has expired");
            }
            Validity::Days(days) if days < WARNING_DAYS => {
                tracing::warn!(days, %until, "certificate {path} (--{flag}) expires soon");
            }
            Validity::Days(_) => {}
        }
    }
}

impl CertificateExpiries {
    /// Watches these files. They are first read by [`Self::check`].
    pub(crate) fn new(files: Vec<(&'static str, PathBuf)>) -> Self {
        Self { files, last_check: Mutex::default() }
    }

    /// Reads the files again, and logs the certificates that have expired or expire soon.
    pub(crate) fn check(&self, now: SystemTime) {
        let mut expiries = self.last_check.lock().ignore_poison();
        let previous_expiries = std::mem::take(&mut *expiries);
        for (flag, path) in &self.files {
            let Some(expires_at) = expires_at(path) else { continue };
            let expiry = Expiry { expires_at, validity: Validity::until(expires_at, now) };
            // The check runs every hour, but the number of remaining days changes only once a day. So a certificate
            // that expires soon is logged once a day, and an expired one only once.
            if !previous_expiries.contains(&(flag, expiry)) {
                expiry.log(flag, path);
            }
            expiries.push((flag, expiry));
        }
    }

    /// Writes the metric with the expiry time of each certificate.
    pub(crate) fn write(&self, text: &mut Exposition) {
        let expiries = self.last_check.lock().ignore_poison();
        let help = "Expiry time of this node's certificates, in seconds since 1970.";
        let mut family = text.family("arsenal_certificate_expiry_seconds", Kind::Gauge, help);
        for (flag, expiry) in &*expiries {
            let seconds =
                expiry.expires_at.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
            family.sample(&[("flag", flag)], seconds.as_secs());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn the_last_day_of_a_certificate_is_not_its_end() {
        let at = |hours| SystemTime::UNIX_EPOCH + Duration::from_hours(hours);
        let validities = [at(10), at(47), at(48), at(49)].map(|now| Validity::until(at(48), now));
        assert_eq!(
            validities,
            [Validity::Days(1), Validity::Days(0), Validity::Days(0), Validity::Expired]
        );
    }
}
