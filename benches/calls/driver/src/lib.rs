//! Makes the calls that `run.py` orders on standard input, and prints their times.

use std::{env, future::Future, io::BufRead as _, time::Instant};

/// The arguments of a program: its role, its port, and the port of the node that it joins.
#[derive(Debug)]
pub struct Arguments {
    /// `callee`, `caller`, or `idle` for a node that only belongs to the cluster.
    pub role: String,
    /// The port of this node.
    pub port: u16,
    /// The port of another node.
    pub peer: Option<u16>,
}

impl Arguments {
    /// Reads the arguments.
    pub fn read() -> Self {
        let mut words = env::args().skip(1);
        let role = words.next().expect("a role");
        let mut port = || words.next().map(|port| port.parse().expect("a port"));
        Self { role, port: port().expect("a port"), peer: port() }
    }
}

/// Reads lines of `CALLS IN_FLIGHT`, and answers each with a line of JSON. The calls are made by
/// tasks of the runtime, as in any server. Each returns the length of its reply.
pub fn drive<C, F>(runtime: &tokio::runtime::Runtime, call: C)
where
    C: Fn() -> F + Clone + Send + 'static,
    F: Future<Output = usize> + Send + 'static,
{
    println!("ready");
    for line in std::io::stdin().lock().lines() {
        let line = line.expect("a line");
        let (calls, in_flight) = line.split_once(' ').expect("two numbers");
        let in_flight: usize = in_flight.parse().expect("a number");
        let each = calls.parse::<usize>().expect("a number") / in_flight;
        let started = Instant::now();
        let tasks: Vec<_> =
            (0..in_flight).map(|_| runtime.spawn(timed(call.clone(), each))).collect();
        let mut times: Vec<u64> = Vec::with_capacity(each * in_flight);
        for task in tasks {
            times.extend(runtime.block_on(task).expect("the calls are answered"));
        }
        let seconds = started.elapsed().as_secs_f64();
        times.sort_unstable();
        let at = |share: f64| times[(times.len() as f64 * share) as usize];
        let (calls, p50, p99) = (times.len(), at(0.5), at(0.99));
        println!(r#"{{"calls":{calls},"seconds":{seconds},"p50":{p50},"p99":{p99}}}"#);
    }
}

/// Makes calls one after the other, and returns their durations in nanoseconds.
async fn timed<F: Future<Output = usize>>(call: impl Fn() -> F, calls: usize) -> Vec<u64> {
    let mut times = Vec::with_capacity(calls);
    for _ in 0..calls {
        let started = Instant::now();
        assert_eq!(call().await, 64);
        times.push(started.elapsed().as_nanos() as u64);
    }
    times
}
