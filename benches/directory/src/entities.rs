//! The costs of entities: beside a bare spawn of ractor, and beside a call by name.

use std::{
    thread::sleep,
    time::{Duration, Instant},
};

use crate::{
    Result,
    arsenal::IDLE_AFTER,
    nodes::{Cluster, Node, Product, until},
};

/// Number of starts in a round. They take less time than an entity stays.
const STARTS: u32 = 30_000;

/// Number of turns that the two kinds of calls take in a round, so that both meet the same noise.
const TURNS: u32 = 8;

/// Number of calls in a turn, and of their recipients.
const CALLS: u32 = 25_000;
const RECIPIENTS: u32 = 1_000;

/// Number of senders.
const AT_ONCE: u32 = 64;

/// The ids that pass through, and those that are alive at a time.
const PASSING: u32 = 1_000_000;
const ALIVE: u32 = 50_000;

/// The costs of one step of a command.
struct Cost {
    /// The CPU time of all processes.
    micros: f64,
    per_second: f64,
}

struct Round {
    bare_spawn: Cost,
    first_call: Cost,
    second_call: Cost,
    entity_call_micros: f64,
    named_call_micros: f64,
}

impl Round {
    fn measure() -> Result<Self> {
        let bare_spawn = cost(&mut [Node::start(&["bare"])?], "spawn", STARTS)?;
        let mut cluster = with_hosts()?;
        let nodes = &mut cluster.nodes;
        let each_once = format!("visit 1000000 {STARTS}");
        let first_call = cost(nodes, &each_once, STARTS)?;
        let second_call = cost(nodes, &each_once, STARTS)?;

        nodes[0].ask(&format!("children eventual {RECIPIENTS}"))?;
        nodes[0].ask(&format!("running {RECIPIENTS} none"))?;
        until(|| nodes[0].ask("entities").is_ok_and(|count| count == "0"))?;
        let call_entities = format!("visit 0 {RECIPIENTS}");
        let call_by_name = format!("call {RECIPIENTS}");
        cost(nodes, &call_entities, RECIPIENTS)?;
        let mut entity_call_micros = 0.0;
        let mut named_call_micros = 0.0;
        for _ in 0..TURNS {
            entity_call_micros += cost(nodes, &call_entities, CALLS)?.micros / f64::from(TURNS);
            named_call_micros += cost(nodes, &call_by_name, CALLS)?.micros / f64::from(TURNS);
        }
        Ok(Self { bare_spawn, first_call, second_call, entity_call_micros, named_call_micros })
    }

    /// Returns the cost of a start, without that of the message that causes it.
    fn start_micros(&self) -> f64 {
        self.first_call.micros - self.second_call.micros
    }
}

pub fn costs(rounds: usize) -> Result<()> {
    let rounds = (0..rounds).map(|_| Round::measure()).collect::<Result<Vec<_>>>()?;
    let row = |title: &str, value: fn(&Round) -> f64| {
        let mut values: Vec<f64> = rounds.iter().map(value).collect();
        values.sort_by(f64::total_cmp);
        println!(
            "| {title} | {:.2} | {:.2} to {:.2} |",
            values[values.len() / 2],
            values[0],
            values[values.len() - 1]
        );
    };
    println!("| | median | range |\n|---|---|---|");
    row("CPU time of a bare spawn, µs", |round| round.bare_spawn.micros);
    row("of the start of an entity, µs", Round::start_micros);
    row("start ÷ bare spawn", |round| round.start_micros() / round.bare_spawn.micros);
    row("start with its first call ÷ bare spawn", |round| {
        round.first_call.micros / round.bare_spawn.micros
    });
    row("starts per second, each with its call", |round| round.first_call.per_second);
    row("CPU time of a call of an entity, µs", |round| round.entity_call_micros);
    row("that ÷ a call by name", |round| round.entity_call_micros / round.named_call_micros);
    Ok(())
}

/// Starts new entities at the rate at which the old ones stop, and prints the memory of the nodes.
pub fn churn() -> Result<()> {
    const BATCH: u32 = 1_000;
    let mut cluster = with_hosts()?;
    let began_at = Instant::now();
    println!("| ids | s | alive | MB of the three nodes |\n|---|---|---|---|");
    for passed in (BATCH..=PASSING).step_by(BATCH as usize) {
        cluster.nodes[0].ask(&format!("visit {passed} {BATCH} {BATCH} {AT_ONCE}"))?;
        sleep((IDLE_AFTER * passed / ALIVE).saturating_sub(began_at.elapsed()));
        if passed % (PASSING / 10) == 0 {
            let alive = cluster.nodes[0].ask("entities")?;
            let memory = cluster.nodes.iter().map(Node::memory).sum::<Result<f64>>()?;
            println!(
                "| {passed} | {} | {alive} | {:.0} |",
                began_at.elapsed().as_secs(),
                memory / 1e6
            );
        }
    }
    Ok(())
}

/// Returns a cluster in which each node has started entities.
fn with_hosts() -> Result<Cluster> {
    let mut cluster = Cluster::start(Product::Arsenal)?;
    cluster.nodes[0].ask("hosts")?;
    cluster.nodes[0].ask("visit 0 30 30 1")?;
    Ok(cluster)
}

/// Has the first node run so many steps of a command.
fn cost(nodes: &mut [Node], command: &str, count: u32) -> Result<Cost> {
    let cpu = |nodes: &[Node]| nodes.iter().map(Node::cpu).sum::<Result<f64>>();
    let before = cpu(nodes)?;
    let per_second = nodes[0].ask(&format!("{command} {count} {AT_ONCE}"))?.parse()?;
    // The tasks of new actors and the names of new entities follow a moment later.
    sleep(Duration::from_millis(200));
    Ok(Cost { micros: (cpu(nodes)? - before) * 1e6 / f64::from(count), per_second })
}
