//! Loads the configuration of one node from all sources, checks it as a whole, and applies it.

use std::net::Ipv4Addr;

use arsenal_cluster::node::NodeBuilder;
use arsenal_service::settings::{Flags, Settings};

use super::{ConfigError, ServeConfig, discover::multicast_interface, settings::TABLE};

impl ServeConfig {
    /// Merges the sources and checks every value. The caller provides access to the environment.
    pub(crate) fn load(
        flags: Flags,
        environment: impl Fn(&str) -> Option<String>,
    ) -> Result<Self, ConfigError> {
        Self::of(Settings::read(TABLE, flags, environment)?)
    }

    /// As [`Self::load`], for sources that were read already. The error has their earlier mistakes, too.
    pub(crate) fn of(mut settings: Settings) -> Result<Self, ConfigError> {
        let config = Self::parse(&mut settings);
        settings.finish()?;
        config
    }

    /// Reads all values and checks their combinations. Each mistake is recorded in `settings`.
    fn parse(settings: &mut Settings) -> Result<Self, ConfigError> {
        let config = Self::read(settings)?;
        config.refuse_combinations(settings);
        let config = config.without_itself();
        if !settings.has("name") && config.seeks_others() {
            // Two nodes with the same name would disrupt each other.
            settings.refuse(String::from(
                "--name: a node that joins others needs a name that no other node has",
            ));
        }
        Ok(config)
    }

    /// Returns true if any setting differs that does not belong to the service.
    pub(crate) fn differs_beyond_service(&self, new: &Self) -> bool {
        *self != Self { service: self.service.clone(), ..new.clone() }
    }

    /// Applies the settings for the node's role in the cluster.
    pub(crate) fn equip(&self, mut builder: NodeBuilder) -> NodeBuilder {
        if self.is_observer {
            builder = builder.observer();
        }
        #[cfg(feature = "profiles")]
        if self.always_profiles {
            builder = builder.always_profile();
        }
        if self.allows_faults {
            builder = builder.allow_faults();
        }
        if let Some(name) = &self.cluster_name {
            builder = builder.cluster_name(name.clone());
        }
        if let Some(most) = self.actors_max {
            builder = builder.max_actors(most);
        }
        if let Some(zone) = &self.zone {
            builder = builder.zone(zone.clone());
        }
        for (key, value) in &self.labels {
            builder = builder.label(key.to_string(), value.to_string());
        }
        builder
    }

    /// Returns true if the node looks for other nodes.
    pub(crate) fn seeks_others(&self) -> bool {
        !self.join.is_empty() || !self.discover.is_empty()
    }

    /// Returns the interface for multicast announcements, or `None` if nodes communicate over IPv6.
    pub(crate) fn multicast_interface(&self) -> Option<Ipv4Addr> {
        multicast_interface(self.listen)
    }

    /// Removes the node's own addresses from `join`, so that all nodes can use the same list.
    fn without_itself(mut self) -> Self {
        self.join.remove(&self.listen);
        if let Some(advertised) = self.advertise {
            self.join.remove(&advertised);
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use crate::config::{
        Discover,
        samples::{file, flags, load},
        settings::loopback,
    };

    #[test]
    fn without_settings_a_node_is_alone_on_loopback() {
        let config = load(flags(), &[]).unwrap();
        assert_eq!(config.name.as_str(), "a");
        assert_eq!(config.listen.to_string(), "127.0.0.1:7000");
        assert_eq!(config.service.http.to_string(), "127.0.0.1:4000");
        assert!(
            config.join.is_empty() && config.voters.is_empty() && !config.service.is_insecure_bind
        );
    }

    #[test]
    fn a_flag_beats_the_environment_and_that_beats_the_file() {
        let file = file("name = 'f'\nhttp = '127.0.0.1:1'\nlisten = '127.0.0.1:2'\nlog = 'debug'");
        let environment = [("ARSENAL_NAME", "e"), ("ARSENAL_HTTP", "127.0.0.1:11")];
        let flags = flags().with("name", "g").with("config", file.path().display().to_string());
        let config = load(flags, &environment).unwrap();
        assert_eq!(config.name.as_str(), "g");
        assert_eq!(config.service.http.port(), 11);
        assert_eq!(config.listen.port(), 2);
        assert_eq!(config.service.log.filter.to_string(), "debug");
    }

    #[test]
    fn lists_are_repeated_or_separated_by_commas_and_leave_the_node_itself_out() {
        let flags = flags().with("join", "127.0.0.1:7000").with("join", "127.0.0.1:7001");
        let error = load(flags.clone(), &[]).unwrap_err().to_string();
        assert!(error.contains("--name"), "{error}");
        let flags = flags.with("name", "b");
        let config = load(flags, &[("ARSENAL_VOTERS", "a, b,c")]).unwrap();
        assert_eq!(config.join, [loopback(7001)].into());
        assert_eq!(config.voters.len(), 3);
    }

    #[test]
    fn nodes_are_looked_for_where_each_source_says() {
        let file = file("discover = ['file:/s', 'local']\ndns-server = '10.0.0.53'");
        let flags = flags()
            .with("name", "b")
            .with("join", "node-c.example:7000,127.0.0.1:7001")
            .with("config", file.path().display().to_string());
        let config = load(flags.clone(), &[("ARSENAL_OBSERVER", "true")]).unwrap();
        let host = Discover::Dns { host: "node-c.example".to_owned(), port: 7000 };
        let expected = [Discover::File("/s".into()), Discover::Local(None), host.clone()];
        assert_eq!(config.discover, expected.into());
        assert_eq!(config.join, [loopback(7001)].into());
        assert_eq!(config.dns_server.unwrap().to_string(), "10.0.0.53:53");
        assert!(config.is_observer && config.seeks_others());
        let config = load(flags, &[("ARSENAL_DISCOVER", "multicast,srv:_a._tcp.b")]).unwrap();
        let srv = Discover::Srv("_a._tcp.b".to_owned());
        let multicast = Discover::parse("multicast").unwrap();
        assert_eq!(config.discover, [multicast, srv, host].into());
        assert!(!config.is_observer);
    }

    #[test]
    fn a_changed_setting_of_the_node_is_noticed() {
        let running = load(flags(), &[]).unwrap();
        let differs = |changed| running.differs_beyond_service(&load(flags(), &[changed]).unwrap());
        assert!(differs(("ARSENAL_ZONE", "west")) && !differs(("ARSENAL_LOG", "debug")));
    }

    #[test]
    fn faults_are_allowed_only_where_somebody_says_so() {
        let allows = |flags, environment: &[_]| load(flags, environment).unwrap().allows_faults;
        assert!(!allows(flags(), &[]));
        assert!(allows(flags().with("allow-faults", "true"), &[]));
        assert!(allows(flags(), &[("ARSENAL_ALLOW_FAULTS", "true")]));
        let file = file("allow-faults = true");
        let config = file.path().display().to_string();
        assert!(allows(flags().with("config", config), &[]));
    }

    #[test]
    fn a_zone_is_taken_from_each_source_and_checked() {
        let file = file("zone = 'rack-7'");
        let config = file.path().display().to_string();
        let zone = |flags| load(flags, &[]).unwrap().zone.map(|zone| zone.to_string());
        assert_eq!(zone(flags()), None);
        assert_eq!(zone(flags().with("config", config)).as_deref(), Some("rack-7"));
        let flags = flags().with("zone", "eu-west-1a");
        assert_eq!(zone(flags.clone()).as_deref(), Some("eu-west-1a"));
        let error = load(flags.without("zone"), &[("ARSENAL_ZONE", "a/b")]);
        let error = error.unwrap_err().to_string();
        assert!(error.contains("ARSENAL_ZONE: `a/b` is not a zone: 1 to 63"), "{error}");
    }

    #[test]
    fn the_name_of_the_cluster_is_taken_from_each_source_and_checked() {
        let file = file("cluster-name = 'f'");
        let filed = flags().with("config", file.path().display().to_string());
        let name =
            |flags, environment: &[_]| load(flags, environment).map(|config| config.cluster_name);
        assert_eq!(name(flags(), &[]).unwrap(), None);
        assert_eq!(name(filed.clone(), &[]).unwrap(), "f".parse().ok());
        assert_eq!(name(filed, &[("ARSENAL_CLUSTER_NAME", "e")]).unwrap(), "e".parse().ok());
        let wrong = flags().with("cluster-name", "a b");
        let error = name(wrong, &[]).unwrap_err().to_string();
        assert!(error.contains("--cluster-name: `a b` is not a cluster name"), "{error}");
    }

    #[test]
    fn labels_are_pairs() {
        let labels = |text: &str| {
            let config = load(flags(), &[("ARSENAL_LABEL", text)]);
            config.map(|config| {
                let labels = config.labels.iter().map(|(key, value)| format!("{key}={value}"));
                labels.collect::<Vec<_>>()
            })
        };
        assert_eq!(labels("disk=ssd, gpu = 2").unwrap(), ["disk=ssd", "gpu=2"]);
        let error = labels("disk").unwrap_err().to_string();
        assert!(error.contains("ARSENAL_LABEL: `disk` is not a label"), "{error}");
    }

    #[test]
    fn every_mistake_is_named_with_its_source() {
        let file = file("listen = 7000");
        let flags = flags()
            .with("http", "here")
            .with("config", file.path().display().to_string())
            .with("log", "a=b=c");
        let error = load(flags, &[("ARSENAL_NAME", "Not Good")]).unwrap_err().to_string();
        assert!(error.contains("--http: `here` is not an address"), "{error}");
        assert!(error.contains("ARSENAL_NAME: `Not Good` is not a node name"), "{error}");
        assert!(error.contains("`listen` in /") && error.contains("`7000` is not"), "{error}");
        assert!(error.contains("--log: `a=b=c` is not a log filter"), "{error}");
        assert_eq!(error.lines().count(), 4, "{error}");
    }

    #[cfg(feature = "simulation")]
    #[test]
    fn a_simulated_cluster_has_up_to_twenty_nodes() {
        assert_eq!(load(flags(), &[]).unwrap().simulate, None);
        assert_eq!(load(flags(), &[("ARSENAL_SIMULATE", "20")]).unwrap().simulate, Some(20));
        for count in ["0", "21", "three"] {
            let flags = flags().with("simulate", count);
            let error = load(flags, &[]).unwrap_err().to_string();
            assert!(error.contains("is not a number of nodes from 1 to 20"), "{error}");
        }
        let file = file("simulate = 3");
        let config = file.path().display().to_string();
        assert_eq!(load(flags().with("config", config), &[]).unwrap().simulate, Some(3));
    }

    #[test]
    fn the_environment_alone_cannot_expose_a_node() {
        let error = load(flags(), &[("ARSENAL_INSECURE_BIND", "true")]).unwrap_err().to_string();
        assert!(error.contains("ARSENAL_INSECURE_BIND is not allowed"), "{error}");
    }

    #[test]
    fn a_missing_file_is_named() {
        let error = load(flags(), &[("ARSENAL_CONFIG", "/no/such.toml")]).unwrap_err().to_string();
        assert!(error.contains("/no/such.toml"), "{error}");
    }
}
