//! Real processes as a stage: `arsenal serve`, real sockets, real signals, real time.

#![expect(clippy::disallowed_methods, reason = "no runtime and no simulation: real processes")]

mod ground;
#[cfg_attr(not(target_os = "linux"), path = "namespaces_elsewhere.rs")]
mod namespaces;

use std::{
    fs::File,
    io::Write as _,
    os::unix::fs::OpenOptionsExt as _,
    thread::sleep,
    time::{Duration, Instant},
};

use arsenal_experiments::plan::Change;
use tempfile::TempDir;

use self::ground::Ground;
pub(crate) use self::namespaces::{has_delays, why_there_are_none};
use crate::{
    harness::{Client, Process, until},
    stage::{Answer, Kind, Plan, Request, Stage},
};

const TOKEN: &str = "ars_0123456789abcdef0123456789abcdef";
const SECRET: &str = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

pub(crate) struct Real {
    // Must be the first field: nodes end before their directories and namespaces.
    nodes: Vec<RealNode>,
    ground: Ground,
    folder: TempDir,
    began: Instant,
}

struct RealNode {
    plan: Plan,
    process: Option<Process>,
}

impl Real {
    /// Uses loopback, or a network namespace for each node if links must be cut.
    pub(crate) fn new(plans: &[Plan], has_namespaces: bool) -> Self {
        let folder = tempfile::Builder::new().prefix("arsenal-scenario-").tempdir().unwrap();
        for (name, text) in [("token", TOKEN), ("secret", SECRET)] {
            let mut private = File::options();
            private.write(true).create_new(true).mode(0o600);
            private.open(folder.path().join(name)).unwrap().write_all(text.as_bytes()).unwrap();
        }
        let nodes = plans.iter().map(|plan| RealNode { plan: plan.clone(), process: None });
        Self {
            nodes: nodes.collect(),
            ground: Ground::prepare(plans.len(), has_namespaces),
            folder,
            began: Instant::now(),
        }
    }

    fn process(&mut self, node: usize) -> &mut Process {
        self.nodes[node].process.as_mut().expect("the node runs")
    }

    fn arguments(&self, node: usize) -> Vec<String> {
        let plan = &self.nodes[node].plan;
        let path = |name: &str| self.folder.path().join(name).display().to_string();
        let listen = |node: usize| self.ground.listen(node).to_string();
        let mut arguments: Vec<String> = [
            ("--name", plan.name.to_owned()),
            ("--listen", listen(node)),
            ("--http", self.ground.http(node).to_string()),
            ("--secret-file", path("secret")),
            ("--token-file", path("token")),
            ("--data-dir", path(plan.label)),
        ]
        .into_iter()
        .flat_map(|(flag, value)| [flag.to_owned(), value])
        .collect();
        for label in &plan.joins {
            let joined = self.nodes.iter().position(|node| node.plan.label == *label);
            let joined = joined.expect("joined nodes are planned");
            arguments.extend([String::from("--join"), listen(joined)]);
        }
        if !plan.voters.is_empty() {
            arguments.extend([String::from("--voters"), plan.voters.join(",")]);
        }
        if plan.is_observer {
            arguments.push(String::from("--observer"));
        }
        if !self.ground.listen(node).ip().is_loopback() {
            arguments.push(String::from("--insecure-bind"));
        }
        std::iter::once(String::from("serve")).chain(arguments).collect()
    }

    fn start(&mut self, node: usize) {
        let (arguments, folder) = (self.arguments(node), self.folder.path());
        let label = format!("node-{}", self.nodes[node].plan.label);
        let process = self.ground.inside(node, || Process::start(&arguments, folder, &label));
        self.nodes[node].process = Some(process);
        // From now on, requests are answered.
        let ready = Request::get("/healthz");
        until(&format!("{label} serves HTTP"), || {
            let answer = self.ask(node, &ready).ok_or_else(|| String::from("it does not"))?;
            if answer.status == 200 { Ok(()) } else { Err(answer.to_string()) }
        });
    }

    fn leave(&mut self, node: usize) {
        let process = self.process(node);
        process.signal("TERM");
        assert_eq!(process.exit_code(), Some(0), "the node ends by itself");
        self.nodes[node].process = None;
    }

    fn kill(&mut self, node: usize) {
        self.process(node).kill();
        self.nodes[node].process = None;
    }

    fn freeze(&mut self, node: usize) {
        let process = self.process(node);
        process.signal("STOP");
        until("the node is frozen", || process.is_stopped());
    }
}

impl Stage for Real {
    fn kind(&self) -> Kind {
        Kind::Real
    }

    fn change(&mut self, change: Change) {
        match change {
            Change::Start(node) => self.start(node),
            Change::Leave(node) => self.leave(node),
            Change::Kill(node) => self.kill(node),
            Change::Freeze(node) => self.freeze(node),
            Change::Thaw(node) => self.process(node).signal("CONT"),
            Change::Cut(from, to) => self.ground.cut(from, to),
            Change::Quality { between: (one, other), delay_ms, .. } => {
                self.ground.slow(one, other, Duration::from_millis(delay_ms));
            }
            Change::Stall(..) | Change::Heal(..) | Change::Reset(..) | Change::FullDisk(..) => {
                panic!("real processes cannot have {change:?}")
            }
        }
    }

    fn heal(&mut self) {
        self.ground.heal();
    }

    fn ask(&mut self, node: usize, request: &Request) -> Option<Answer> {
        let port = self.ground.http(node).port();
        let answer = self.ground.inside(node, || send(port, request))?;
        Some(Answer {
            status: answer.status,
            is_stale: answer.header("arsenal-stale") == "true",
            is_partial: answer.header("arsenal-partial") == "true",
            body: serde_json::from_slice(&answer.body).unwrap_or_default(),
        })
    }

    fn now(&self) -> Duration {
        self.began.elapsed()
    }

    fn pass(&mut self, time: Duration) {
        sleep(time);
    }
}

fn send(port: u16, request: &Request) -> Option<crate::harness::Answer> {
    let client = Client::new(port, TOKEN);
    let mut asked = client.request(request.method, &request.path).with_token();
    if let Some(deadline) = request.deadline {
        asked = asked.deadline_ms(deadline.as_millis().try_into().expect("a short time"));
    }
    if let Some(body) = &request.body {
        asked = asked.json(body);
    }
    asked.try_send().ok()
}
