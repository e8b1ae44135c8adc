//! Tests of the cluster as a user runs it: real processes, real ports, real signals.

#[cfg(test)]
mod access;
#[cfg(test)]
mod activity;
#[cfg(test)]
mod alertmanager;
#[cfg(test)]
mod allocations;
#[cfg(test)]
mod backup;
#[cfg(test)]
mod bad_input;
#[cfg(test)]
mod bounds;
#[cfg(test)]
mod busy;
#[cfg(test)]
mod callers;
#[cfg(test)]
mod catalogue;
#[cfg(test)]
mod children;
#[cfg(test)]
mod client;
#[cfg(test)]
mod closing;
#[cfg(test)]
mod cluster_name;
#[cfg(test)]
mod collector;
#[cfg(test)]
mod deployment;
#[cfg(test)]
mod dev;
#[cfg(test)]
mod discovery;
#[cfg(test)]
mod events;
#[cfg(test)]
mod experiments;
#[cfg(test)]
mod faults;
#[cfg(test)]
mod findings;
#[cfg(test)]
mod fleet;
#[cfg(test)]
mod freeze;
#[cfg(test)]
mod harness;
#[cfg(test)]
mod hostile;
#[cfg(test)]
mod investigations;
#[cfg(test)]
mod kill;
#[cfg(test)]
mod lab;
#[cfg(test)]
mod leave;
#[cfg(test)]
mod live;
#[cfg(test)]
mod log;
#[cfg(test)]
mod mcp;
#[cfg(test)]
mod mcp_runs;
#[cfg(test)]
mod messages;
#[cfg(test)]
mod metrics;
#[cfg(test)]
mod moved;
#[cfg(test)]
mod odd_names;
#[cfg(test)]
mod openapi;
#[cfg(test)]
mod orphans;
#[cfg(test)]
mod own_errors;
#[cfg(test)]
mod own_parts;
#[cfg(test)]
mod paging;
#[cfg(test)]
mod partition;
#[cfg(test)]
mod pictures;
#[cfg(test)]
mod planted;
#[cfg(test)]
mod processes;
#[cfg(test)]
mod profiles;
#[cfg(test)]
mod proxy;
#[cfg(test)]
mod public;
#[cfg(test)]
mod released;
#[cfg(test)]
mod released_data;
#[cfg(test)]
mod reload;
#[cfg(test)]
mod remedies;
#[cfg(test)]
mod resolve;
#[cfg(test)]
mod runs;
#[cfg(test)]
mod sandboxes;
#[cfg(test)]
mod secrets;
#[cfg(test)]
mod sessions;
#[cfg(test)]
mod simulation;
#[cfg(test)]
mod sizes;
#[cfg(test)]
mod streams;
#[cfg(test)]
mod surfaces;
#[cfg(test)]
mod top;
#[cfg(test)]
mod topology;
#[cfg(test)]
mod tracing;
