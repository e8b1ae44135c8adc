//! Tests of discovery with real files, sockets and name servers, and of nodes that use the
//! addresses it finds.

#[cfg(test)]
mod bench;
#[cfg(test)]
#[cfg(feature = "simulation")]
mod cluster_names;
#[cfg(test)]
mod dns;
#[cfg(test)]
mod kubernetes;
#[cfg(test)]
mod local;
#[cfg(test)]
#[cfg(feature = "simulation")]
mod members;
#[cfg(test)]
mod multicast;
#[cfg(test)]
mod name_server;
#[cfg(test)]
mod seed_file;
