//! The summary that is printed once the cluster runs. It ends with the address of the dashboard.

use super::{demo, plan::Plan, shell};

/// Returns the text; `page` is the address of the dashboard.
pub(super) fn text(plan: &Plan, page: &str, has_trouble: bool) -> String {
    let token = plan.token().display().to_string();
    let count = plan.nodes.len();
    let nodes = if count == 1 { String::from("1 node runs") } else { format!("{count} nodes run") };
    let program = shell::quoted(&plan.program.display().to_string());
    let http = plan.nodes.first().map_or_else(String::new, |node| node.http.to_string());
    let mut trouble = String::new();
    if demo::IS_LINKED {
        let (purpose, verb) = if has_trouble { ("end", "end") } else { ("add", "inject") };
        // The command names its server, because the current context may be another cluster.
        trouble =
            format!("  {purpose} problems   {program} trouble {verb} --server http://{http}\n");
    }
    format!(
        "
{nodes}; Ctrl-C stops them. If a node ends, the command to restart it is printed here.

  token          {token}
  documentation  http://{http}/docs
  in a terminal  {program} top, {program} findings, {program} --help
{trouble}
Open the dashboard; this address signs you in once:

  {page}
"
    )
}

#[cfg(all(feature = "demo", feature = "sandboxes"))]
#[cfg(test)]
mod tests {
    use std::{path::Path, process::Command};

    use clap::Parser;

    use super::*;
    use crate::dev::DevFlags;

    #[derive(Parser)]
    struct Dev {
        #[command(flatten)]
        flags: DevFlags,
    }

    #[test]
    fn the_command_for_problems_works_as_pasted_and_the_page_comes_last() {
        let folder = tempfile::tempdir().unwrap();
        let flags = Dev::parse_from(["dev"]).flags;
        let plan = Plan::new(&flags, Path::new("/it's a folder/x"), folder.path()).unwrap();
        let text = text(&plan, "http://127.0.0.1:4000/#/now?sign-in=1", false);
        assert_eq!(text.lines().last(), Some("  http://127.0.0.1:4000/#/now?sign-in=1"));
        let command = text.lines().find_map(|line| line.strip_prefix("  add problems")).unwrap();
        let script = format!("printf '%s\\n' {command}");
        let output = Command::new("sh").args(["-c", &script]).output().unwrap();
        let words = String::from_utf8(output.stdout).unwrap();
        let words: Vec<_> = words.lines().collect();
        let server = "http://127.0.0.1:4000";
        assert_eq!(words, ["/it's a folder/x", "trouble", "inject", "--server", server]);
    }
}
