//! Operating system processes for sandboxes: this program, or another one that the settings allow, runs as a node of
//! the cluster that belongs to one sandbox alone.

mod control_group;
mod process;
mod programs;
mod usage;

use std::{
    env, fs, io,
    net::IpAddr,
    path::{Path, PathBuf},
    process::Stdio,
    sync::Arc,
};

use arsenal_cluster::{
    node::NodeBuilder,
    sandbox::{
        LaunchRequest, SandboxId, SandboxLauncher, SandboxLimits, SandboxProcess, SandboxProgram,
    },
};
use arsenal_service::settings::Variables;
use futures_util::{FutureExt as _, future::BoxFuture};
use tokio::{
    process::Command,
    sync::{OwnedSemaphorePermit, Semaphore},
};

use self::{
    control_group::ControlGroup,
    process::{Launched, Running},
    programs::Programs,
};
use crate::{config::ServeConfig, data_dir::DataDir, lifeline::Lifeline};

/// The environment variable with the id of the sandbox, by which the new process knows what it is for.
const SANDBOX: &str = "ARSENAL_SANDBOX";

/// The folder, inside the data directory, that has the data directories of the sandboxes'
/// processes.
const FOLDER: &str = "sandboxes";

/// Maximum number of processes that one node has for sandboxes: each is a member of the cluster.
pub(crate) const PROCESSES_MAX: usize = 32;

/// Sets the sandbox of a node, if another node started it for one.
pub(crate) fn equip(builder: NodeBuilder) -> NodeBuilder {
    let sandbox = env::var(SANDBOX).ok().and_then(|id| id.parse::<SandboxId>().ok());
    sandbox.into_iter().fold(builder, NodeBuilder::for_sandbox)
}

/// Starts the processes of one node.
#[derive(Debug)]
pub(crate) struct Launcher {
    programs: Programs,
    folder: PathBuf,
    lifeline: Lifeline,
    /// The flags that all processes have in common.
    flags: Vec<String>,
    /// The address on which they serve other nodes.
    address: IpAddr,
    room: Arc<Semaphore>,
    /// The variables with the settings of this program, without which it may not start.
    own_variables: Variables,
}

impl Launcher {
    /// Prepares the folder of the processes, which may still have the data of an earlier run.
    pub(crate) fn new(
        config: &ServeConfig,
        data_dir: &DataDir,
        own_variables: Variables,
    ) -> io::Result<Self> {
        let folder = data_dir.path().join(FOLDER);
        match fs::remove_dir_all(&folder) {
            // Processes of an earlier run may still write there for a moment.
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                tracing::warn!(folder = %folder.display(), %error, "cannot remove old data of sandboxes");
            }
            _ => {}
        }
        let advertised = config.advertise.filter(|_| config.listen.ip().is_unspecified());
        Ok(Self {
            programs: Programs::new(env::current_exe()?, config.sandbox_programs.clone()),
            folder,
            lifeline: Lifeline::new()?,
            flags: flags(config, data_dir.path()),
            address: advertised.unwrap_or(config.listen).ip(),
            room: Arc::new(Semaphore::new(PROCESSES_MAX)),
            own_variables,
        })
    }

    async fn start(&self, request: LaunchRequest) -> Result<Box<dyn SandboxProcess>, String> {
        let SandboxLimits { memory_mib, cpu_percent, .. } = request.limits;
        if cfg!(not(target_os = "linux")) && memory_mib.or(cpu_percent).is_some() {
            return Err(String::from(
                "`memory_mib` and `cpu_percent` can only be applied on Linux",
            ));
        }
        let room = Arc::clone(&self.room).try_acquire_owned().map_err(|_none| {
            format!("this node runs {PROCESSES_MAX} processes for sandboxes, which is the maximum")
        })?;
        let program = self.programs.find(request.program.as_ref()).await?;
        let spawned = self.spawn(&program.path, &request, room);
        let launched =
            spawned.map_err(|error| format!("cannot start {}: {error}", program.path.display()))?;
        if !program.is_unchanged() {
            return Err(format!("{} was replaced while it started", program.path.display()));
        }
        Ok(Box::new(launched))
    }

    fn spawn(
        &self,
        program: &Path,
        request: &LaunchRequest,
        room: OwnedSemaphorePermit,
    ) -> io::Result<Launched> {
        fs::create_dir_all(&self.folder)?;
        let folder =
            tempfile::Builder::new().prefix(request.node.as_str()).tempdir_in(&self.folder)?;
        let mut command = std::process::Command::new(program);
        command.arg("serve").args(["--name", request.node.as_str()]);
        command.arg("--join").arg(request.join.to_string());
        command.arg("--listen").arg(std::net::SocketAddr::new(self.address, 0).to_string());
        command.arg("--data-dir").arg(folder.path()).args(&self.flags).stdin(Stdio::null());
        // The settings of this node are not its.
        for (name, _) in env::vars_os() {
            if name.to_string_lossy().starts_with("ARSENAL_") {
                command.env_remove(name);
            }
        }
        if request.program.is_none() {
            command.envs(self.own_variables.0.iter().cloned());
        }
        // systemd would take its messages for those of this node.
        for name in ["NOTIFY_SOCKET", "WATCHDOG_PID", "WATCHDOG_USEC"] {
            command.env_remove(name);
        }
        command.env(SANDBOX, request.sandbox.to_string());
        let group = ControlGroup::create(request.node.as_str(), &request.limits);
        if group.is_none()
            && let Some(percent) = request.limits.cpu_percent
        {
            tracing::warn!(
                sandbox = %request.sandbox,
                "no control group is delegated to this node: `cpu_percent` only limits the number of threads"
            );
            // As many threads for its processes, and one for the node itself.
            command.env("TOKIO_WORKER_THREADS", (percent.div_ceil(100) + 1).to_string());
        }
        self.lifeline.tie(&mut command)?;
        let child = Command::from(command).process_group(0).kill_on_drop(true).spawn()?;
        let running = Running { child, group, _folder: folder, _room: room };
        let launched = Launched::new(running, request.limits.clone());
        launched.limit()?;
        Ok(launched)
    }
}

impl SandboxLauncher for Launcher {
    fn check<'a>(&'a self, program: &'a SandboxProgram) -> BoxFuture<'a, Result<String, String>> {
        self.programs.hash(program).boxed()
    }

    fn launch(
        &self,
        request: LaunchRequest,
    ) -> BoxFuture<'_, Result<Box<dyn SandboxProcess>, String>> {
        self.start(request).boxed()
    }
}

fn flags(config: &ServeConfig, data_dir: &Path) -> Vec<String> {
    let file = |given: &Option<PathBuf>, name: &str| {
        given.clone().unwrap_or_else(|| data_dir.join(name)).display().to_string()
    };
    let mut flags = vec![
        String::from("--observer"),
        String::from("--http"),
        String::from("127.0.0.1:0"),
        String::from("--secret-file"),
        file(&config.files.secret, "secret"),
        String::from("--token-file"),
        file(&config.service.tokens.current, "token"),
        String::from("--log"),
        config.service.log.filter.to_string(),
        String::from("--log-format"),
        config.service.log.format.name().to_owned(),
    ];
    if let Some(files) = &config.files.certificates {
        let files = [
            ("--cluster-cert", &files.certificate),
            ("--cluster-key", &files.key),
            ("--cluster-ca", &files.ca),
        ];
        flags.extend(
            files
                .into_iter()
                .flat_map(|(flag, path)| [flag.to_owned(), path.display().to_string()]),
        );
    }
    if config.allows_faults {
        flags.push(String::from("--allow-faults"));
    }
    if config.always_profiles {
        flags.push(String::from("--always-profile"));
    }
    if config.service.is_insecure_bind {
        flags.push(String::from("--insecure-bind"));
    }
    flags
}

/// Returns the limits as text, for the reason of an end.
fn described(limits: &SandboxLimits) -> String {
    limits
        .memory_mib
        .map_or_else(String::new, |limit| format!("; its limit is {limit} MiB of memory"))
}
