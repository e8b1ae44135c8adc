//! Checks for settings that are valid on their own but not in combination.

use std::{net::SocketAddr, path::Path};

use arsenal_cluster::membership::Electorate;

use arsenal_service::{config::Exposure, settings::Settings};

use super::{ConfigError, Discover, ServeConfig};

impl ServeConfig {
    /// Reports every combination of settings with which the node could not work as configured.
    pub(super) fn refuse_combinations(&self, settings: &mut Settings) {
        if let Some(exposure) = self.exposure().filter(|_| !self.service.is_insecure_bind) {
            exposure.refuse(settings);
        }
        self.refuse_undialable(settings);
        self.refuse_unheard(settings);
        self.refuse_idle_voter(settings);
    }

    /// Returns the address for other nodes if other machines reach it without encryption. Gossip is
    /// always encrypted.
    pub(crate) fn exposure(&self) -> Option<Exposure> {
        let remedy = "--cluster-cert, --cluster-key and --cluster-ca";
        Exposure::of("listen", self.listen, self.files.certificates.is_some(), remedy)
    }

    /// Refuses an advertised address that other nodes cannot connect to: a wildcard address or port
    /// 0.
    fn refuse_undialable(&self, settings: &mut Settings) {
        let is_dialable = |address: SocketAddr| !address.ip().is_unspecified();
        match self.advertise {
            Some(address) if !is_dialable(address) || address.port() == 0 => {
                let spelled = settings.spelled("advertise");
                settings.refuse(format!("{spelled}: other nodes cannot connect to {address}"));
            }
            None if !is_dialable(self.listen) => {
                let spelled = settings.spelled("listen");
                let listen = self.listen;
                settings.refuse(format!(
                    "{spelled}: other nodes cannot connect to {listen}; set --advertise to the \
                     address at which they reach this node"
                ));
            }
            Some(_) | None => {}
        }
    }

    /// Refuses an observer in the voter list, because its vote would always be missing.
    fn refuse_idle_voter(&self, settings: &mut Settings) {
        if self.is_observer && self.voters.contains(&self.name) {
            let spelled = settings.spelled("observer");
            let name = &self.name;
            settings.refuse(format!(
                "{spelled}: an observer cannot vote, but {name} is in the voter list; change one of them"
            ));
        }
    }

    /// Refuses an observer in the voter list that an operator chose, which replaces `--voters`.
    ///
    /// # Errors
    ///
    /// Returns an error if this node is an observer and in the list.
    pub(crate) fn refuse_chosen_observer(
        &self,
        chosen: &Electorate,
        file: &Path,
    ) -> Result<(), ConfigError> {
        if !self.is_observer || !chosen.voters.contains(&self.name) {
            return Ok(());
        }
        Err(ConfigError::new(format!(
            "--observer: an observer cannot vote, but {} is in the voter list that an operator \
             chose ({}); start the node without --observer, or choose other voters first with \
             `arsenal cluster resolve-partition`",
            self.name,
            file.display()
        )))
    }

    /// Refuses multicast without an IPv4 address in `--listen`, because announcements are sent and
    /// received on the interface of that address.
    fn refuse_unheard(&self, settings: &mut Settings) {
        let is_multicast = |discover: &Discover| matches!(discover, Discover::Multicast(_));
        if self.discover.iter().any(is_multicast) && self.multicast_interface().is_none() {
            let spelled = settings.spelled("discover");
            let listen = self.listen;
            settings.refuse(format!(
                "{spelled}: multicast requires IPv4, but --listen is {listen}; set an IPv4 address"
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use arsenal_service::settings::variable;

    use super::*;
    use crate::config::samples::{flags, load};

    #[test]
    fn what_cannot_find_anybody_is_refused() {
        let looking = |discover: &str| flags().with("discover", discover);
        let error = load(looking("local"), &[]).unwrap_err().to_string();
        assert!(error.contains("--name: a node that joins others"), "{error}");
        let named = [("ARSENAL_NAME", "b"), ("ARSENAL_LISTEN", "[::1]:7000")];
        let error = load(looking("multicast"), &named).unwrap_err().to_string();
        assert!(error.contains("--discover: multicast requires IPv4"), "{error}");
        let error = load(looking("dns:node-b"), &named).unwrap_err().to_string();
        assert!(error.contains("--discover: `dns:node-b` needs a host and a port"), "{error}");
        let voters = [("ARSENAL_VOTERS", "a,b,c"), ("ARSENAL_OBSERVER", "true")];
        let error = load(flags(), &voters).unwrap_err().to_string();
        assert!(error.contains("ARSENAL_OBSERVER: an observer cannot vote"), "{error}");
        let flags = flags().with("join", "node-b");
        let error = load(flags, &[("ARSENAL_DNS_SERVER", "dns.example")]).unwrap_err().to_string();
        assert!(
            error.contains("--join: `node-b` is not an address or a host with a port"),
            "{error}"
        );
        assert!(error.contains("ARSENAL_DNS_SERVER: `dns.example` is not the address"), "{error}");
    }

    #[test]
    fn a_voter_that_was_chosen_does_not_come_back_as_an_observer() {
        let chosen = |voters: &str| {
            Electorate::new(2, voters.split(',').map(|name| name.parse().unwrap()).collect())
        };
        let flags = flags().with("observer", "true").with("name", "b");
        let flags = flags.with("join", "127.0.0.1:7001");
        let observer = load(flags.clone(), &[]).unwrap();
        let file = Path::new("/data/voters");
        let error = observer.refuse_chosen_observer(&chosen("a,b,c"), file).unwrap_err();
        let told = "--observer: an observer cannot vote, but b is in the voter list that an \
                    operator chose (/data/voters); start the node without --observer";
        assert!(error.to_string().starts_with(told), "{error}");
        observer.refuse_chosen_observer(&chosen("a,c"), file).unwrap();
        let voter = load(flags.without("observer"), &[]).unwrap();
        voter.refuse_chosen_observer(&chosen("a,b,c"), file).unwrap();
    }

    #[test]
    fn an_address_that_others_reach_needs_insecure_bind() {
        for key in ["http", "listen"] {
            let variable = variable(key);
            let exposed = [(variable.as_str(), "0.0.0.0:5000")];
            let error = load(flags(), &exposed).unwrap_err().to_string();
            assert!(error.contains(&variable) && error.contains("--insecure-bind"), "{error}");
            let advertise = "10.0.0.7:5000".to_owned();
            let flags = flags().with("insecure-bind", "true").with("advertise", advertise);
            assert!(load(flags, &exposed).unwrap().service.is_insecure_bind);
        }
    }

    #[test]
    fn an_address_that_others_cannot_dial_is_not_told_to_them() {
        let on = |listen: &str| {
            flags()
                .with("name", "b")
                .with("insecure-bind", "true")
                .with("listen", listen)
                .with("join", "10.0.0.7:7000")
                .with("join", "10.0.0.8:7000")
        };
        for listen in ["0.0.0.0:7000", "[::]:7000"] {
            let error = load(on(listen), &[]).unwrap_err().to_string();
            assert!(error.contains("--listen") && error.contains("--advertise"), "{error}");
            let config = load(on(listen), &[("ARSENAL_ADVERTISE", "10.0.0.7:7000")]).unwrap();
            assert_eq!(config.advertise, Some(([10, 0, 0, 7], 7000).into()));
            assert_eq!(config.join, [([10, 0, 0, 8], 7000).into()].into(), "its own is removed");
        }
        for advertised in ["0.0.0.0:7000", "10.0.0.7:0"] {
            let error = load(flags(), &[("ARSENAL_ADVERTISE", advertised)]).unwrap_err();
            assert!(error.to_string().contains("ARSENAL_ADVERTISE: other nodes cannot connect"));
        }
        assert_eq!(load(on("10.0.0.7:7000"), &[]).unwrap().advertise, None);
    }
}
