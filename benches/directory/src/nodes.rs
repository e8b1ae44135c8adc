//! Processes of nodes, and how the driver talks to them.

use std::{
    env, fs,
    io::{BufRead as _, BufReader, Lines, Write as _},
    net::TcpListener,
    process::{Child, ChildStdin, ChildStdout, Command, Stdio},
    thread::sleep,
    time::{Duration, Instant, SystemTime, UNIX_EPOCH},
};

use tempfile::TempDir;

use crate::Result;

/// The names of the nodes.
pub const NAMES: [&str; 3] = ["a", "b", "c"];

/// Clock ticks per second in `/proc`.
const TICKS: f64 = 100.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Product {
    Arsenal,
    Tellus,
}

pub struct Node {
    process: Child,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
}

impl Node {
    /// Starts this program with these arguments.
    pub fn start(arguments: &[&str]) -> Result<Self> {
        let mut process = Command::new(env::current_exe()?)
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        let input = process.stdin.take().ok_or("no input")?;
        let output = BufReader::new(process.stdout.take().ok_or("no output")?).lines();
        Ok(Self { process, input, output })
    }

    /// Sends a command, and waits for the answer.
    pub fn ask(&mut self, command: &str) -> Result<String> {
        self.tell(command)?;
        self.answer()
    }

    pub fn tell(&mut self, command: &str) -> Result<()> {
        Ok(writeln!(self.input, "{command}")?)
    }

    pub fn answer(&mut self) -> Result<String> {
        let line = self.output.next().ok_or("the node has ended")??;
        match line.strip_prefix("error ") {
            Some(error) => Err(error.into()),
            None => Ok(line),
        }
    }

    pub fn signal(&self, signal: &str) -> Result<()> {
        let id = self.process.id().to_string();
        let sent = Command::new("kill").args([signal, &id]).status()?;
        if sent.success() { Ok(()) } else { Err("the process is gone".into()) }
    }

    /// Returns the resident memory in bytes.
    pub fn memory(&self) -> Result<f64> {
        let status = fs::read_to_string(format!("/proc/{}/status", self.process.id()))?;
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).ok_or("no VmRSS")?;
        Ok(line.trim().trim_end_matches(" kB").parse::<f64>()? * 1024.0)
    }

    /// Returns the CPU time so far, in seconds.
    pub fn cpu(&self) -> Result<f64> {
        let stat = fs::read_to_string(format!("/proc/{}/stat", self.process.id()))?;
        let fields: Vec<&str> = stat.rsplit(')').next().ok_or("no stat")?.split(' ').collect();
        Ok((fields[12].parse::<f64>()? + fields[13].parse::<f64>()?) / TICKS)
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        // Both fail only if it has ended already.
        let _ended = self.process.kill();
        let _reaped = self.process.wait();
    }
}

/// Three nodes that know each other.
pub struct Cluster {
    pub nodes: Vec<Node>,
    _folder: TempDir,
}

impl Cluster {
    pub fn start(product: Product) -> Result<Self> {
        let folder = TempDir::new()?;
        let ports: Vec<_> = NAMES.iter().map(|_| TcpListener::bind("127.0.0.1:0")).collect();
        let addresses = ports.into_iter().map(|port| port?.local_addr());
        let addresses = addresses.collect::<std::io::Result<Vec<_>>>()?;
        let sort = if product == Product::Arsenal { "arsenal" } else { "tellus" };
        let start = |(name, listen): (&&str, _)| -> Result<Node> {
            let path = folder.path().join(name);
            Node::start(&[
                sort,
                name,
                &format!("{listen}"),
                &addresses[0].to_string(),
                &path.to_string_lossy(),
            ])
        };
        let mut nodes = NAMES.iter().zip(&addresses).map(start).collect::<Result<Vec<_>>>()?;
        for node in &mut nodes {
            node.ask("ready")?;
        }
        Ok(Self { nodes, _folder: folder })
    }
}

/// Returns the time of the machine in seconds. All processes share it.
pub fn now() -> f64 {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0.0, |time| time.as_secs_f64())
}

/// Waits until a condition holds, and returns the time at which it did.
pub fn until(mut is_so: impl FnMut() -> bool) -> Result<f64> {
    let begun = Instant::now();
    while !is_so() {
        if begun.elapsed() > Duration::from_secs(120) {
            return Err("it takes longer than two minutes".into());
        }
        sleep(Duration::from_micros(200));
    }
    Ok(now())
}

/// Reads commands and answers them, until the driver ends.
pub fn serve(mut answer: impl FnMut(&[&str]) -> Result<String>) {
    for line in std::io::stdin().lines().map_while(std::result::Result::ok) {
        let words: Vec<&str> = line.split(' ').collect();
        match answer(&words) {
            Ok(text) => println!("{text}"),
            Err(error) => println!("error {error}"),
        }
    }
}
