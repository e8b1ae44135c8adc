//! Declares the settings that every program has, with their help. The other files of this folder parse the values.

use crate::settings::{Setting, Settings, Table, values::switch};

/// All settings of a program without a cluster.
pub const TABLE: Table = Table(&[SETTINGS]);

/// The setting `--always-profile`, for programs that have a profiler.
pub const ALWAYS_PROFILE: Setting = Setting::switch(
    "always-profile",
    "Sample the CPU time 19 times a second, so that a profile is available for any moment of the last 15 minutes",
);

/// The setting `--allow-faults`, for programs that have actors.
pub const ALLOW_FAULTS: Setting = Setting::switch(
    "allow-faults",
    "Allow operators to run experiments on this node, to inject faults into its links, and to \
     start blueprints that hang, leak and crash; for tests",
);

/// The setting `--thresholds`, for programs that have findings.
pub const THRESHOLDS: Setting = Setting::repeated(
    "thresholds",
    "NAME=WARNING/CRITICAL",
    "Default of a threshold, such as `mailbox_depth=5000/50000`, or for one type \
     `handling_ms:Worker=60000/300000`; may be given several times, or with commas. Set the same \
     values on all nodes",
);

/// The setting `--clusters`, for programs that can read other clusters.
pub const CLUSTERS: Setting = Setting::repeated(
    "clusters",
    "NAME.KEY=VALUE",
    "Setting of another cluster in the fleet, such as `eu.servers=https://eu.example`; may be \
     given several times, or with semicolons. The keys are servers, token-file, ca-file, \
     changes, watch and insecure; in the file, they form the table `[clusters.eu]`",
);

/// The settings that every program has.
pub const SETTINGS: &[Setting] = &[
    Setting::one("http", "ADDRESS", "Address of the HTTP server [default: 127.0.0.1:4000]"),
    Setting::list(
        "http-name",
        "NAME",
        "Host name at which users and proxies reach the HTTP server, such as ops.example.org; \
         may be given several times. Reads from this machine then require the token, too",
    ),
    Setting::list(
        "http-trust",
        "NETWORK",
        "Address or network of a trusted proxy, whose X-Forwarded-For, -Host, -Proto and -User \
         headers are used; may be given several times. Reads from this machine then require the \
         token, too",
    ),
    Setting::list(
        "http-origin",
        "ORIGIN",
        "Origin of web pages that may call this server with the token, such as \
         `https://app.example.org`; may be given several times",
    ),
    Setting::switch(
        "no-local-reads",
        "Require the token for reads from this machine, too; set this behind a proxy",
    ),
    Setting::one(
        "http-cert",
        "FILE",
        "Certificate for HTTPS (PEM), followed by its intermediate certificates [default: no \
         encryption]",
    ),
    Setting::one("http-key", "FILE", "Private key of the HTTPS certificate (PEM)"),
    Setting::one(
        "http-connections",
        "NUMBER",
        "Maximum number of open HTTP connections [default: 2048]",
    ),
    Setting::one(
        "http-idle",
        "TIME",
        "Idle timeout of HTTP connections, from 1s to 1h [default: 75s]",
    ),
    Setting::one(
        "probes",
        "ADDRESS",
        "Additional address that serves /healthz, /readyz and /metrics without a token",
    ),
    Setting::one(
        "token-file",
        "FILE",
        "File with the token for HTTP clients [default: <data-dir>/token]",
    ),
    Setting::one(
        "accept-token-file",
        "FILE",
        "File with a second token that is accepted, too, while the token is being changed",
    ),
    Setting::one(
        "read-token-file",
        "FILE",
        "File with a read-only token, for monitoring and for users without write access",
    ),
    Setting::one(
        "audit",
        "MODE",
        "on: record changes, refusals and sign-ins in the data directory; strict: also refuse \
         changes that cannot be recorded first; off. Without a cluster, the default applies \
         only with --data-dir [default: on]",
    ),
    Setting::one(
        "audit-mib",
        "NUMBER",
        "Maximum size of the audit's record of changes, in MiB; the oldest entries are removed [default: 256]",
    ),
    // This setting also exists without the feature `sso`, so that a program refuses to start instead of ignoring the
    // provider.
    Setting::one(
        "oidc-issuer",
        "URL",
        "Address of an OpenID Connect provider, for single sign-on. Reads from this machine then \
         require credentials, too",
    ),
    #[cfg(feature = "sso")]
    Setting::repeated(
        "oidc-role",
        "GROUP=ROLE",
        "Role of the members of a group: monitor, read, operate or admin; may be given several times",
    ),
    #[cfg(feature = "sso")]
    Setting::list(
        "oidc-email-role",
        "ADDRESS=ROLE",
        "Role of the person with a verified e-mail address, or with `@DOMAIN=ROLE` of everybody at a \
         domain; may be given several times",
    ),
    #[cfg(feature = "sso")]
    Setting::one(
        "oidc-client-id",
        "ID",
        "Client id at the provider, with which the dashboard and `login` sign in",
    ),
    #[cfg(feature = "sso")]
    Setting::one(
        "oidc-client-secret-file",
        "FILE",
        "File with the secret of the OpenID Connect client, if the provider requires a secret",
    ),
    #[cfg(feature = "sso")]
    Setting::list(
        "oidc-audience",
        "AUDIENCE",
        "Audience of the access tokens that are accepted; may be given several times",
    ),
    #[cfg(feature = "sso")]
    Setting::one(
        "oidc-public-url",
        "URL",
        "Address at which people reach this server, behind a proxy [default: the address of the request]",
    ),
    #[cfg(feature = "sso")]
    Setting::one(
        "oidc-groups-claim",
        "CLAIM",
        "Claim with the groups, such as `realm_access.roles` [default: groups]",
    ),
    #[cfg(feature = "sso")]
    Setting::list(
        "oidc-scope",
        "SCOPE",
        "Scope to ask for beside openid, profile and email, such as groups; may be given several times",
    ),
    #[cfg(feature = "sso")]
    Setting::list(
        "oidc-algorithm",
        "NAME",
        "Accepted signature algorithm; may be given several times [default: RS256]",
    ),
    #[cfg(feature = "sso")]
    Setting::one(
        "oidc-session",
        "TIME",
        "Time for which a single sign-on stays valid, from 1m to 12h [default: 12h]",
    ),
    #[cfg(feature = "sso")]
    Setting::one(
        "oidc-ca-file",
        "FILE",
        "Additional certificate authorities to trust for the provider (PEM)",
    ),
    Setting::one(
        "data-dir",
        "FOLDER",
        "Directory for data that must survive a restart [default: arsenal/<name> in your state \
         folder]",
    ),
    Setting::one(
        "config",
        "FILE",
        "Configuration file (TOML); its keys are the names of these flags",
    ),
    Setting::switch("insecure-bind", "Allow addresses other than loopback without encryption"),
    Setting::one("log", "FILTER", "Log filter, such as `info,my_crate=debug` [default: info]"),
    Setting::one("log-format", "FORMAT", "Log format: text or json [default: text]"),
    Setting::one("log-file", "FILE", "Log file; SIGHUP reopens it [default: standard error]"),
];

/// Reads [`ALWAYS_PROFILE`], which only a program with a profiler may set.
pub fn always_profiles(settings: &mut Settings, has_profiler: bool) -> bool {
    let is_on = switch(settings, "always-profile");
    if is_on && !has_profiler {
        let name = settings.spelled("always-profile");
        settings.refuse(format!("{name}: this program lacks the feature `profiles`"));
    }
    is_on
}
