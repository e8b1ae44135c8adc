//! A cluster behind the nginx of Debian, during a rolling restart.

#![expect(clippy::disallowed_methods, reason = "clients that send at a fixed rate")]

use std::{
    fs,
    path::Path,
    process::Command,
    sync::atomic::{AtomicBool, AtomicU32, Ordering},
    thread,
    time::{Duration, Instant},
};

use arsenal_test_support::skip;
use serde_json::Value;

use crate::harness::{Answer, Client, Cluster, Process, SANDBOXES, counters, until};

/// Number of clients. Each sends ten requests per second.
const READERS: u32 = 5;
const WRITERS: u32 = 2;
const ASKS_EVERY: Duration = Duration::from_millis(100);

/// Number of reads before the next node is restarted.
const READS_BETWEEN: u32 = 100;

/// Limit for the total time in which changes are refused while all three nodes are restarted.
const REFUSED_MAX: Duration = Duration::from_secs(2);

/// Refusals that are further apart belong to another restart.
const APART: Duration = Duration::from_secs(1);

/// The configuration around `deploy/nginx.conf`.
const AROUND: &str = "
    daemon off; master_process off; pid FOLDER/nginx.pid; error_log FOLDER/nginx.log;
    events {}
    http {
        access_log off;
        client_body_temp_path FOLDER/body; proxy_temp_path FOLDER/proxy;
        fastcgi_temp_path FOLDER/fastcgi; uwsgi_temp_path FOLDER/uwsgi; scgi_temp_path FOLDER/scgi;
        SITE
    }";

/// Starts nginx in front of a cluster; `None` if it is not installed.
fn nginx(cluster: &Cluster) -> Option<(Process, Client)> {
    if Command::new("nginx").arg("-v").output().is_err() {
        skip("a rolling restart behind a proxy", "nginx");
        return None;
    }
    let port = cluster.spare_port();
    let folder = cluster.folder().display().to_string();
    let site = Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy/nginx.conf");
    let mut site = fs::read_to_string(site).unwrap();
    site = site.replace("listen 80;", &format!("listen 127.0.0.1:{port};"));
    for (number, node) in (1..).zip(cluster.names()) {
        let written = format!("10.0.0.{number}:4000");
        assert!(site.contains(&written), "{site}");
        site = site.replace(&written, cluster.node(&node).address());
    }
    let configuration = AROUND.replace("SITE", &site).replace("FOLDER", &folder);
    fs::write(cluster.folder().join("nginx.conf"), configuration).unwrap();
    let line = format!("exec nginx -p {folder} -c {folder}/nginx.conf");
    let process = Process::start_line(&line, cluster.folder(), "nginx");
    let client = Client::new(port, cluster.node("a").token());
    until("nginx answers", || {
        let answer = client.request("GET", "/healthz").try_send();
        answer.map(|answer| answer.ok_page()).map_err(|error| error.to_string())
    });
    Some((process, client))
}

/// An answer, with the time of its arrival.
type Asked = (Instant, Answer);

/// Sends requests until the flag is set.
fn ask_until(is_over: &AtomicBool, ask: impl Fn() -> Answer) -> Vec<Asked> {
    let mut asked = Vec::new();
    while !is_over.load(Ordering::Relaxed) {
        let begun = Instant::now();
        let answer = ask();
        asked.push((Instant::now(), answer));
        thread::sleep(ASKS_EVERY.saturating_sub(begun.elapsed()));
    }
    asked
}

/// Total time in which changes were refused, over all restarts.
fn refused_for(mut refused: Vec<Instant>) -> Duration {
    refused.sort();
    let gaps = refused.windows(2).map(|pair| pair[1] - pair[0]);
    gaps.filter(|gap| *gap < APART).sum()
}

/// Returns the sandboxes whose owners have not been restarted since. The others ended with their
/// owners, as intended.
fn owned_now(cluster: &Cluster, created: &[Value]) -> Vec<String> {
    let generation = |name: &Value| {
        cluster.seen("a", name.as_str().unwrap())["generation"].as_u64().expect("it is a number")
    };
    let is_owned = |sandbox: &&Value| {
        let shares = sandbox["shares"].as_array().unwrap();
        let own = shares.iter().find(|share| share["node"] == sandbox["owner"]);
        own.is_some_and(|own| own["generation"] == generation(&sandbox["owner"]))
    };
    let owned = created.iter().filter(is_owned);
    owned.map(|sandbox| sandbox["id"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn a_rolling_restart_behind_nginx_fails_no_read_and_loses_no_change() {
    let mut cluster = Cluster::start(3);
    let Some((_nginx, client)) = nginx(&cluster) else { return };
    let (is_over, answered) = (AtomicBool::new(false), AtomicU32::new(0));
    let read = || {
        let answer = client.request("GET", "/api/v1/cluster/topology").with_token().send();
        answered.fetch_add(1, Ordering::Relaxed);
        answer
    };
    let change = || client.post(SANDBOXES, &counters(1, &[]));
    let (reads, changes) = thread::scope(|scope| {
        let readers: Vec<_> =
            (0..READERS).map(|_| scope.spawn(|| ask_until(&is_over, read))).collect();
        let writers: Vec<_> =
            (0..WRITERS).map(|_| scope.spawn(|| ask_until(&is_over, change))).collect();
        for node in ["a", "b", "c"] {
            cluster.terminate(node);
            cluster.start_node(node);
            cluster.until_whole();
            let enough = answered.load(Ordering::Relaxed) + READS_BETWEEN;
            until("more reads are answered", || {
                let now = answered.load(Ordering::Relaxed);
                if now >= enough { Ok(()) } else { Err(format!("{now} of {enough}")) }
            });
        }
        is_over.store(true, Ordering::Relaxed);
        let all = |clients: Vec<thread::ScopedJoinHandle<'_, Vec<Asked>>>| {
            clients.into_iter().flat_map(|client| client.join().unwrap()).collect::<Vec<_>>()
        };
        (all(readers), all(writers))
    });
    let failed: Vec<_> = reads.iter().filter(|(_, answer)| answer.status != 200).collect();
    assert!(failed.is_empty(), "{} of {} reads: {:?}", failed.len(), reads.len(), failed[0]);

    let (taken, refused): (Vec<_>, Vec<_>) =
        changes.into_iter().partition(|(_, answer)| answer.status == 201);
    for (_, refusal) in &refused {
        assert_eq!(refusal.status, 503, "{}", refusal.text());
        assert!(!refusal.header("retry-after").is_empty(), "{}", refusal.text());
    }
    let created: Vec<Value> = taken.iter().map(|(_, answer)| answer.json()).collect();
    let listed = cluster.node("a").get(&format!("{SANDBOXES}?limit=1000")).ok(200).to_string();
    let lost: Vec<_> =
        owned_now(&cluster, &created).into_iter().filter(|id| !listed.contains(id)).collect();
    assert_eq!(lost, [""; 0], "of {}", created.len());
    let count = refused.len();
    let refused = refused_for(refused.into_iter().map(|(at, _)| at).collect());
    println!("{} reads, {} changes, {count} refused in {refused:?}", reads.len(), created.len());
    assert!(refused <= REFUSED_MAX, "{count} changes were refused in {refused:?}");
}
