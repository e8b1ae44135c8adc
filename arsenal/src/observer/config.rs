//! The settings of Arsenal inside of a program: those of every service, and those of the tools (the optional
//! parts, such as the profiler).

use std::env;

use arsenal_core::name::is_cluster_name;
use arsenal_export::{AlertConfig, Collector};
use arsenal_node::health::ThresholdSetting;
use arsenal_service::{
    config::{
        ALLOW_FAULTS, ALWAYS_PROFILE, CLUSTERS, SETTINGS, ServiceConfig, THRESHOLDS,
        always_profiles,
    },
    equipment::Title,
    settings::{ConfigError, Flags, Setting, Settings, Table, values::switch},
};

use super::unused::unused_settings;

const CLUSTER_NAME: Setting =
    Setting::one("cluster-name", "NAME", "Name of this program among other clusters");

/// All settings of the size `actors`, which is Arsenal with observed actors but without a cluster.
const TABLE: Table = Table(&[
    SETTINGS,
    AlertConfig::FLAGS,
    Collector::FLAGS,
    &[ALLOW_FAULTS, ALWAYS_PROFILE, CLUSTERS, CLUSTER_NAME, THRESHOLDS],
]);

/// The default maximum of HTTP connections. A guest shares the limit of open files with its program, and does not raise it.
const CONNECTIONS_MAX: usize = 128;

/// The server that answers the requests for the dashboard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ServedBy {
    /// Arsenal, on a port of its own.
    Arsenal,
    /// The program, which nests the routes into its router.
    Program,
}

/// The checked settings.
pub(super) struct Config {
    /// The address, the tokens and the data directory.
    pub(super) service: ServiceConfig,
    #[cfg_attr(
        not(any(feature = "fleet", feature = "profiles", feature = "experiments")),
        expect(dead_code, reason = "only these tools have settings")
    )]
    pub(super) tools: ToolSettings,
    /// The name under which other clusters know this program.
    pub(super) cluster_name: Option<String>,
    pub(super) served_by: ServedBy,
    /// True if no setting names the address of the dashboard.
    pub(super) has_default_address: bool,
    pub(super) alerts: AlertConfig,
    pub(super) collector: Option<Collector>,
    pub(super) thresholds: Vec<ThresholdSetting>,
    /// One sentence for each reason for which settings have no effect.
    pub(super) unused: Vec<String>,
}

/// The settings of the tools.
#[derive(Clone, Copy)]
#[cfg_attr(
    not(any(feature = "fleet", all(feature = "profiles", feature = "experiments"))),
    expect(dead_code, reason = "each is read by its tool")
)]
pub(super) struct ToolSettings {
    /// True if the CPU time is sampled all the time.
    pub(super) always_profiles: bool,
    /// True if experiments may disturb the actors of the program.
    pub(super) allows_faults: bool,
}

impl Config {
    /// Reads the settings from the flags, the `ARSENAL_*` variables and the file, in that order of precedence.
    pub(super) fn load(flags: &Flags, served_by: ServedBy) -> Result<Self, ConfigError> {
        let mut settings =
            Settings::read(TABLE, flags.clone(), |name| env::var(name).ok())?.without_flags();
        if !cfg!(feature = "fleet") && settings.has("clusters") {
            let setting = settings.spelled("clusters");
            settings.refuse(format!("{setting}: this program lacks the feature `fleet`"));
        }
        let tools = ToolSettings {
            always_profiles: always_profiles(&mut settings, cfg!(feature = "profiles")),
            allows_faults: switch(&mut settings, "allow-faults"),
        };
        let cluster_name = settings.one("cluster-name", "a cluster name", |name| {
            is_cluster_name(name).then(|| name.to_owned())
        });
        let alerts = AlertConfig::of(&mut settings);
        let collector = Collector::of(&mut settings);
        let thresholds = settings.list_split("thresholds", ThresholdSetting::split, str::parse);
        let unused = unused_settings(&settings, TABLE, served_by);
        let has_default_address = !settings.has("http");
        let has_default_connections = !settings.has("http-connections");
        // This comes last, because it reports the mistakes of all settings at once.
        let mut service = ServiceConfig::load(settings, Title::of_program().name)?;
        if has_default_connections {
            service.http_rules.connections_max = CONNECTIONS_MAX;
        }
        Ok(Self {
            service,
            tools,
            cluster_name,
            served_by,
            has_default_address,
            alerts,
            collector,
            thresholds,
            unused,
        })
    }
}

impl ToolSettings {
    /// Returns the settings of the profiler.
    #[cfg(feature = "profiles")]
    pub(super) const fn profiler(self) -> arsenal_profiler::ProfilerSettings {
        arsenal_profiler::ProfilerSettings { is_always_on: self.always_profiles }
    }

    /// Returns the faults that experiments may inject. A program without a cluster has no links to cut.
    #[cfg(feature = "experiments")]
    pub(super) const fn allowed_faults(self) -> arsenal_experiments::AllowedFaults {
        use arsenal_experiments::AllowedFaults;

        if self.allows_faults { AllowedFaults::Actors } else { AllowedFaults::None }
    }
}
