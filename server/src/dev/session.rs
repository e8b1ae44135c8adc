//! The main function of `arsenal dev`, from the flags to the end of the last node.

use std::{
    env,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, anyhow};
use arsenal_access::secrets::Token;
use arsenal_service::{
    StartError, folders,
    logs::{Log, LogSettings},
    settings::{OwnSettings, Settings},
    signals::Shutdown,
};
use futures_util::future::{join_all, try_join_all};
use tempfile::TempDir;

use super::{
    DevFlags,
    cluster::{Cluster, Ended},
    console::say,
    demo,
    plan::{NodePlan, Plan},
    ports, ready, sign_in, summary,
};
use crate::{config::ConfigError, credentials::Secret, lifeline::parent_is_gone};

/// Runs the cluster until the user stops it.
pub(crate) async fn run(flags: DevFlags, own: OwnSettings) -> Result<(), StartError> {
    if !own.is_empty() {
        // Otherwise each node would report the same mistakes.
        own.load(Settings::read(own.table, flags.own.clone(), |name| env::var(name).ok())?)?;
    }
    let settings = LogSettings { filter: flags.log.clone(), ..Default::default() };
    let _log = Log::start("dev", &settings, None)?;
    let shutdown = Shutdown::listen(parent_is_gone()?)?;
    let home = Home::open(&flags)?;
    let program = env::current_exe().context("cannot find the path of this program")?;
    let plans = Plan::all(&flags, &program, home.path())?;
    for plan in &plans {
        ports::refuse_busy(plan)?;
        folders::create(&plan.folder)
            .with_context(|| format!("cannot create {}", plan.folder.display()))?;
        make_credentials(plan)?;
    }

    let mut clusters = plans.iter().map(Cluster::start).collect::<Result<Vec<_>, _>>()?;
    let ended = tokio::select! {
        () = shutdown.requested() => Ok(()),
        failed = watch(&plans, &mut clusters, &flags) => failed.map_err(StartError::Failed),
    };
    join_all(clusters.into_iter().map(Cluster::end)).await;
    ended
}

/// Monitors the clusters. Returns only if a cluster cannot be started.
async fn watch(plans: &[Plan], clusters: &mut [Cluster], flags: &DevFlags) -> anyhow::Result<()> {
    say(format_args!("starting {} nodes …", flags.nodes * flags.clusters));
    let each = plans.iter().zip(&mut *clusters).zip(1..);
    let each = each.map(|((plan, cluster), number)| {
        prepare(plan, cluster, !flags.no_demo, flags.trouble && number == plans.len())
    });
    let firsts = try_join_all(each).await?;
    let (plan, first) = plans.first().zip(firsts.first()).context("there is no cluster")?;
    if plans.len() > 1 {
        say(format_args!(
            "\n{} clusters run. The lines below are about `one`, whose page Fleet shows all clusters.",
            plans.len()
        ));
    }
    let page = sign_in::address(first, &plan.token()).await;
    // Of several clusters, only the last one gets the trouble.
    let has_trouble = flags.trouble && plans.len() == 1;
    say(summary::text(plan, &page, has_trouble));
    join_all(plans.iter().zip(clusters).map(|(plan, cluster)| report_ended_nodes(plan, cluster)))
        .await;
    Ok(())
}

/// Waits for the nodes of a cluster, and starts its workload. Returns its first node.
async fn prepare<'a>(
    plan: &'a Plan,
    cluster: &mut Cluster,
    has_demo: bool,
    has_trouble: bool,
) -> anyhow::Result<&'a NodePlan> {
    let token = plan.token();
    let is_ready = tokio::select! {
        is_ready = ready::wait_for_all(&plan.nodes, &token) => is_ready,
        Ended { index, how } = cluster.next_end() => {
            let name = plan.nodes.get(index).map_or("?", |node| node.name.as_str());
            return Err(anyhow!("node {name} ended during start ({how}); see its error above"));
        }
    };
    let first = plan.nodes.first().context("a cluster has at least one node")?;
    if is_ready
        && demo::IS_LINKED
        && has_demo
        && let Err(error) = demo::start(first, &token).await
    {
        say(format_args!("cannot start the demo workload: {error:#}"));
    }
    if is_ready
        && has_trouble
        && let Err(error) = demo::make_trouble(first, &token).await
    {
        say(format_args!("cannot inject the problems of --trouble: {error:#}"));
    }
    Ok(first)
}

/// Prints a message for each node that ends. Nodes are not restarted automatically, because users
/// want to try out failures.
#[expect(clippy::infinite_loop, reason = "the caller drops it when the user stops the cluster")]
async fn report_ended_nodes(plan: &Plan, cluster: &mut Cluster) {
    loop {
        let Ended { index, how } = cluster.next_end().await;
        let Some(node) = plan.nodes.get(index) else { continue };
        let line = plan.line(node);
        say(format_args!("node {} ended: {how}; restart it with:\n  {line}", node.name));
    }
}

/// The folder for the state of the cluster. A temporary folder is removed at the end.
enum Home {
    Kept(PathBuf),
    Temporary(TempDir),
}

impl Home {
    fn open(flags: &DevFlags) -> Result<Self, StartError> {
        if flags.ephemeral {
            let folder = tempfile::Builder::new().prefix("arsenal-dev-").tempdir();
            return Ok(Self::Temporary(folder.context("cannot create a temporary folder")?));
        }
        let folder = match &flags.data_dir {
            Some(folder) => folder.clone(),
            None => folders::default_for("dev")?,
        };
        let folder = std::path::absolute(&folder)
            .with_context(|| format!("cannot use {}", folder.display()))?;
        folders::create(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
        Ok(Self::Kept(folder))
    }

    fn path(&self) -> &Path {
        match self {
            Self::Kept(folder) => folder,
            Self::Temporary(folder) => folder.path(),
        }
    }
}

fn make_credentials(plan: &Plan) -> Result<(), ConfigError> {
    Secret::read_or_create(&plan.secret()).map_err(|error| ConfigError::new(error.to_string()))?;
    Token::read_or_create(&plan.token()).map_err(|error| ConfigError::new(error.to_string()))?;
    Ok(())
}
