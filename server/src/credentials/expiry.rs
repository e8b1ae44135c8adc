//! The expiry of certificates: warnings in the log, and a metric.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::Mutex,
    time::{Duration, SystemTime},
};

use arsenal_core::{
    locks::IgnorePoison as _,
    telemetry::{Exposition, Kind},
};
use arsenal_http::files::read_public;
use tokio_rustls::rustls::{
    CertificateError, Error, RootCertStore,
    client::verify_server_cert_signed_by_trust_anchor,
    crypto::aws_lc_rs,
    pki_types::{CertificateDer, UnixTime, pem::PemObject as _},
    server::ParsedCertificate,
};

use crate::config::ServeConfig;

/// In this number of days before its expiry, a certificate is logged daily.
const TOLD_BEFORE: u64 = 14;

/// The year 9999, after which no certificate is valid.
const FOR_EVER: Duration = Duration::from_secs(253_402_300_799);

const DAY: u64 = 24 * 60 * 60;

/// The expiry times of a node's certificates, by the flag of their file.
#[derive(Debug, Default)]
pub(crate) struct Expiries(Mutex<BTreeMap<&'static str, Expiry>>);

#[derive(Clone, Copy, Debug)]
struct Expiry {
    at: SystemTime,
    /// The remaining time at the last log message.
    told: Option<Left>,
}

/// The remaining validity of a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Left {
    Days(u64),
    Nothing,
}

impl Left {
    fn until(end: SystemTime, now: SystemTime) -> Self {
        end.duration_since(now).map_or(Self::Nothing, |left| Self::Days(left.as_secs() / DAY))
    }
}

impl Expiries {
    /// Reads the files again, and logs certificates that expire soon.
    pub(crate) fn look(&self, config: &ServeConfig, now: SystemTime) {
        let mut known = self.0.lock().ignore_poison();
        let before = std::mem::take(&mut *known);
        for (flag, path) in files(config) {
            let Some(at) = expires_at(path) else { continue };
            let told = before.get(flag).filter(|earlier| earlier.at == at);
            let told = told.and_then(|earlier| earlier.told);
            let left = Left::until(at, now);
            let (path, until) = (path.display(), humantime::format_rfc3339_seconds(at));
            match left {
                _ if told == Some(left) => {}
                Left::Nothing => {
                    tracing::error!(%until, "certificate {path} (--{flag}) has expired");
                }
                Left::Days(days) if days < TOLD_BEFORE => {
                    tracing::warn!(days, %until, "certificate {path} (--{flag}) expires soon");
                }
                Left::Days(_) => {}
            }
            known.insert(flag, Expiry { at, told: Some(left) });
        }
    }

    pub(crate) fn write(&self, text: &mut Exposition) {
        let known = self.0.lock().ignore_poison();
        let help = "Expiry time of this node's certificates, in seconds since 1970.";
        let mut family = text.family("arsenal_certificate_expiry_seconds", Kind::Gauge, help);
        for (flag, expiry) in &*known {
            let seconds = expiry.at.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
            family.sample(&[("flag", flag)], seconds.as_secs());
        }
    }
}

fn files(config: &ServeConfig) -> Vec<(&'static str, &PathBuf)> {
    let cluster = config.files.certificates.iter();
    let cluster =
        cluster.flat_map(|files| [("cluster-cert", &files.certificate), ("cluster-ca", &files.ca)]);
    let http = config.http_rules.certificate.iter().map(|files| ("http-cert", &files.certificate));
    cluster.chain(http).collect()
}

/// Returns the earliest expiry time of the certificates in a file.
fn expires_at(path: &Path) -> Option<SystemTime> {
    let pem = read_public(path).ok()?;
    let certificates = CertificateDer::pem_slice_iter(pem.as_bytes()).filter_map(Result::ok);
    certificates.filter_map(|certificate| end_of(&certificate)).min()
}

/// Returns the expiry time of a certificate. The available libraries report it only when they
/// refuse an expired certificate, so this function validates the certificate for a time far in the
/// future.
fn end_of(certificate: &CertificateDer<'_>) -> Option<SystemTime> {
    let parsed = ParsedCertificate::try_from(certificate).ok()?;
    let algorithms = aws_lc_rs::default_provider().signature_verification_algorithms.all;
    let (nobody, late) = (RootCertStore::empty(), UnixTime::since_unix_epoch(FOR_EVER));
    let refused =
        verify_server_cert_signed_by_trust_anchor(&parsed, &nobody, &[], late, algorithms);
    match refused {
        Err(Error::InvalidCertificate(CertificateError::ExpiredContext { not_after, .. })) => {
            Some(SystemTime::UNIX_EPOCH + Duration::from_secs(not_after.as_secs()))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use rcgen::{CertificateParams, KeyPair, date_time_ymd};

    use super::*;

    #[test]
    fn the_last_day_of_a_certificate_is_not_its_end() {
        let at = |hours| SystemTime::UNIX_EPOCH + Duration::from_hours(hours);
        let left = [at(10), at(47), at(48), at(49)].map(|now| Left::until(at(48), now));
        assert_eq!(left, [Left::Days(1), Left::Days(0), Left::Days(0), Left::Nothing]);
    }

    #[test]
    fn the_end_of_a_certificate_is_read_from_its_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cert.pem");
        let key = KeyPair::generate().unwrap();
        let mut params = CertificateParams::new(vec![String::from("node-a")]).unwrap();
        params.not_after = date_time_ymd(2030, 1, 1);
        std::fs::write(&path, params.self_signed(&key).unwrap().pem()).unwrap();
        let end = expires_at(&path).unwrap();
        assert_eq!(humantime::format_rfc3339_seconds(end).to_string(), "2030-01-01T00:00:00Z");
        assert_eq!(expires_at(&folder.path().join("none")), None);
    }
}
