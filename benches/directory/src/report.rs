//! What is measured, and how it is printed.

use std::{thread::sleep, time::Duration};

use crate::{
    Result,
    nodes::{Cluster, NAMES, Product, now},
};

/// Number of names that are registered at once.
const NAMES_AT_ONCE: usize = 10_000;

/// Number of names that are registered one by one, and the pause between them in µs.
const SINGLE: usize = 500;
const PAUSE_US: usize = 3_000;

/// Number of requests to a process of another node.
const ASKS: usize = 20_000;

/// Number of requests at the same time.
const ASKED_AT_ONCE: usize = 64;

/// Number of children.
const CHILDREN: usize = 300;

/// Time in which an idle cluster is watched.
const IDLE: Duration = Duration::from_secs(10);

/// What one round has measured.
#[derive(Default)]
struct Measured {
    visible_s: Vec<f64>,
    single_ms: Vec<f64>,
    found: Vec<f64>,
    bytes: Vec<f64>,
    asked: Vec<f64>,
    asked_at_once: Vec<f64>,
    cpu_us: Vec<f64>,
}

pub fn names(rounds: usize) -> Result<()> {
    let (mut ours, mut theirs) = (Measured::default(), Measured::default());
    for _ in 0..rounds {
        measure(Product::Arsenal, &mut ours)?;
        measure(Product::Tellus, &mut theirs)?;
    }
    println!("| | Arsenal | tellus | ratio |\n|---|---|---|---|");
    let row = |what: &str, ours: &mut Vec<f64>, theirs: &mut Vec<f64>, digits: usize| {
        let (ours, theirs) = (median(ours), median(theirs));
        println!("| {what} | {ours:.digits$} | {theirs:.digits$} | {:.2} |", ours / theirs);
    };
    row(
        "10,000 names of one node found on both others, s",
        &mut ours.visible_s,
        &mut theirs.visible_s,
        3,
    );
    row("one name found on another node, p99, ms", &mut ours.single_ms, &mut theirs.single_ms, 2);
    row("look-ups of a name of another node per second", &mut ours.found, &mut theirs.found, 0);
    row("memory of another node per name, bytes", &mut ours.bytes, &mut theirs.bytes, 0);
    row(
        "requests to a process of another node per second, one at a time",
        &mut ours.asked,
        &mut theirs.asked,
        0,
    );
    row("the same, 64 at a time", &mut ours.asked_at_once, &mut theirs.asked_at_once, 0);
    row("CPU time of both nodes for each of them, µs", &mut ours.cpu_us, &mut theirs.cpu_us, 1);
    Ok(())
}

fn measure(product: Product, measured: &mut Measured) -> Result<()> {
    let mut cluster = Cluster::start(product)?;
    let before = cluster.nodes[1].memory()?;
    let begun = now();
    cluster.nodes[0].tell(&format!("register n {NAMES_AT_ONCE} 0"))?;
    for node in &mut cluster.nodes[1..] {
        node.tell(&format!("follow n {NAMES_AT_ONCE}"))?;
    }
    cluster.nodes[0].answer()?;
    let last = |times: Vec<f64>| times.last().copied().unwrap_or_default();
    let seen = cluster.nodes[1..].iter_mut().map(|node| Ok(last(numbers(&node.answer()?)?)));
    let seen = seen.collect::<Result<Vec<f64>>>()?;
    measured.visible_s.push(seen.into_iter().fold(0.0, f64::max) - begun);
    measured.bytes.push((cluster.nodes[1].memory()? - before) / NAMES_AT_ONCE as f64);

    cluster.nodes[1].tell(&format!("follow s {SINGLE}"))?;
    let registered = numbers(&cluster.nodes[0].ask(&format!("register s {SINGLE} {PAUSE_US}"))?)?;
    let seen = numbers(&cluster.nodes[1].answer()?)?;
    let mut delays: Vec<f64> =
        seen.iter().zip(&registered).map(|(seen, registered)| (seen - registered) * 1e3).collect();
    delays.sort_by(f64::total_cmp);
    measured.single_ms.push(delays[SINGLE * 99 / 100]);

    measured.found.push(cluster.nodes[1].ask(&format!("find n {NAMES_AT_ONCE}"))?.parse()?);
    measured.asked.push(cluster.nodes[1].ask(&format!("ask n0 {ASKS} 1"))?.parse()?);
    let cpu = |cluster: &Cluster| {
        Ok::<_, Box<dyn std::error::Error + Send + Sync>>(
            cluster.nodes[0].cpu()? + cluster.nodes[1].cpu()?,
        )
    };
    let before = cpu(&cluster)?;
    let at_once = ASKS * ASKED_AT_ONCE / 10;
    measured
        .asked_at_once
        .push(cluster.nodes[1].ask(&format!("ask n0 {at_once} {ASKED_AT_ONCE}"))?.parse()?);
    measured.cpu_us.push((cpu(&cluster)? - before) * 1e6 / at_once as f64);
    Ok(())
}

pub fn children(rounds: usize) -> Result<()> {
    println!(
        "\n| Children of a lost node run elsewhere after | median, ms | longest, ms |\n|---|---|---|"
    );
    for class in ["eventual", "strict"] {
        for (signal, what) in [("-KILL", "killed"), ("-STOP", "frozen")] {
            let times =
                (0..rounds).map(|_| taken_over(class, signal)).collect::<Result<Vec<_>>>()?;
            let longest = times.iter().copied().fold(0.0, f64::max);
            println!("| {class}, {what} | {:.0} | {longest:.0} |", median(&mut times.clone()));
        }
    }
    let cluster = Cluster::start(Product::Arsenal)?;
    sleep(Duration::from_secs(3));
    let cpu =
        |cluster: &Cluster| cluster.nodes.iter().map(super::nodes::Node::cpu).sum::<Result<f64>>();
    let before = cpu(&cluster)?;
    sleep(IDLE);
    let used = (cpu(&cluster)? - before) / IDLE.as_secs_f64() / NAMES.len() as f64;
    println!(
        "\nAn idle node uses {:.2} % of a core, the log of the voters included.",
        used * 100.0
    );
    Ok(())
}

/// Returns the time in ms until a third of all children run on other nodes.
fn taken_over(class: &str, signal: &str) -> Result<f64> {
    let mut cluster = Cluster::start(Product::Arsenal)?;
    cluster.nodes[0].ask(&format!("children {class} {CHILDREN}"))?;
    cluster.nodes[0].ask(&format!("running {CHILDREN} nowhere"))?;
    let lost: usize = cluster.nodes[0].ask("on c")?.parse()?;
    assert!((60..140).contains(&lost), "{lost} of {CHILDREN} children are on node c");
    // A new leader waits longer, because its predecessor may have renewed the sessions.
    sleep(Duration::from_secs(1));
    cluster.nodes[2].signal(signal)?;
    let lost_at = now();
    let running = cluster.nodes[0].ask(&format!("running {CHILDREN} c"))?.parse::<f64>()?;
    Ok((running - lost_at) * 1e3)
}

pub fn million() -> Result<()> {
    let mut cluster = Cluster::start(Product::Arsenal)?;
    let before = cluster.nodes[0].memory()?;
    let begun = now();
    let each = 1_000_000 / NAMES.len();
    for (node, name) in cluster.nodes.iter_mut().zip(NAMES) {
        node.tell(&format!("register {name} {each} 0"))?;
    }
    for node in &mut cluster.nodes {
        node.answer()?;
    }
    let mut seen = begun;
    for node in &mut cluster.nodes {
        seen = f64::max(seen, node.ask(&format!("count {}", each * NAMES.len()))?.parse()?);
    }
    let bytes = cluster.nodes[0].memory()? - before;
    let count = (each * NAMES.len()) as f64;
    println!(
        "\n1,000,000 names on three nodes: all known everywhere after {:.1} s; {:.0} MB on each node, {:.0} bytes a name",
        seen - begun,
        bytes / 1e6,
        bytes / count
    );
    Ok(())
}

fn numbers(text: &str) -> Result<Vec<f64>> {
    text.split(' ').map(|number| Ok(number.parse()?)).collect()
}

fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}
