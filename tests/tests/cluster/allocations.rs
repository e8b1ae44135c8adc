//! The allocations of a request in the whole program, with the parts that `benches/budget` leaves
//! out: sockets, the checks of the server, its log, and the connection between two nodes. A line in
//! the log and a span allocate, too.

use std::{
    collections::BTreeMap,
    io::{BufRead as _, BufReader, Read as _, Write as _},
    net::TcpStream,
    time::Duration,
};

use crate::harness::{Client, Cluster, until};

/// The requests to node `a`, and the allocations of the node that runs them. Raise a number only
/// for what every request needs, and say why in the commit.
const BUDGETS: [(&str, u64); 3] = [
    ("GET /api/v1/test/allocations/a", 21),
    ("POST /api/v1/test/allocations", 23),
    ("GET /api/v1/test/allocations/b", 17),
];

const REQUESTS: usize = 200;

#[test]
fn a_request_to_a_real_node_allocates_as_often_as_it_did() {
    let mut cluster = Cluster::planned(2);
    // Its thousands of lines would hide the reason of a failure.
    let log = cluster.folder().join("changes.txt").display().to_string();
    cluster.start_node_with("a", &["--log-file", &log]);
    cluster.start_node("b");
    cluster.until_whole();
    let budgets = BUDGETS.map(|(_, budget)| budget);
    until("requests allocate as often as BUDGETS says", || {
        let counts = BUDGETS.map(|(line, _)| usual_allocations(cluster.node("a"), line));
        if counts == budgets { Ok(()) } else { Err(format!("{counts:?}, not {budgets:?}")) }
    });
}

/// Returns the most frequent number of allocations from one request to the next. The other numbers
/// include background work.
fn usual_allocations(node: &Client, line: &str) -> u64 {
    let (host, token) = (node.address(), node.token());
    let request =
        format!("{line} HTTP/1.1\r\nhost: {host}\r\nauthorization: Bearer {token}\r\n\r\n");
    let connection = TcpStream::connect(host).unwrap();
    connection.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
    let mut connection = BufReader::new(connection);
    let mut frequencies = BTreeMap::<u64, usize>::new();
    let mut before = ask(&mut connection, &request);
    for _ in 0..REQUESTS {
        let now = ask(&mut connection, &request);
        *frequencies.entry(now - before).or_default() += 1;
        before = now;
    }
    frequencies.into_iter().max_by_key(|(_, frequency)| *frequency).unwrap().0
}

/// Sends a request in one piece, so that the node always reads it in the same way.
fn ask(connection: &mut BufReader<TcpStream>, request: &str) -> u64 {
    connection.get_mut().write_all(request.as_bytes()).unwrap();
    let lines = connection.lines().map(Result::unwrap);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    assert_eq!(head[0], "HTTP/1.1 200 OK", "{request}");
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")).unwrap();
    serde_json::from_reader(connection.take(length.parse().unwrap())).unwrap()
}
