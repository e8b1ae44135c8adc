//! `arsenal certs dev`: certificates for tests and development.

mod authority;
mod files;
mod flags;

use std::io::Write as _;

pub(crate) use flags::CertsCommand;
use flags::DevCertsFlags;

use arsenal_cluster::network::ractor::{ClusterTls, TlsError};
use arsenal_core::name::NodeName;

use self::{authority::Authority, files::NewFiles};
use arsenal_service::{StartError, settings::ConfigError};

/// The base name of the authority's files.
const AUTHORITY: &str = "ca";

/// Creates the certificates and lists the created files.
pub(crate) fn run(command: CertsCommand) -> Result<(), StartError> {
    let CertsCommand::Dev(flags) = command;
    let made = make(&flags)?;
    // Errors of standard output are ignored: if it is closed, the output is not needed.
    let mut stdout = std::io::stdout().lock();
    drop(writeln!(stdout, "created, with keys readable by their owner only:"));
    for path in made.paths() {
        drop(writeln!(stdout, "{}", path.display()));
    }
    drop(writeln!(stdout, "\n{}", hint(&flags)));
    Ok(())
}

/// Creates all files, or none.
fn make(flags: &DevCertsFlags) -> Result<NewFiles, StartError> {
    check_names(&flags.nodes)?;
    let mut files = NewFiles::in_folder(&flags.dir);
    let authority = Authority::new(flags.now).map_err(anyhow::Error::new)?;
    files.public(&format!("{AUTHORITY}.pem"), authority.certificate());
    files.private(&format!("{AUTHORITY}.key"), authority.key());
    for node in &flags.nodes {
        let issued = authority.issue(node).map_err(anyhow::Error::new)?;
        files.public(&format!("{node}.pem"), issued.certificate);
        files.private(&format!("{node}.key"), issued.key);
    }
    files.write()?;
    Ok(files)
}

/// Checks that each node can have its own certificate and files.
fn check_names(nodes: &[NodeName]) -> Result<(), ConfigError> {
    for (index, node) in nodes.iter().enumerate() {
        let mistake = if !ClusterTls::can_name(node) {
            TlsError::Name(node.clone()).to_string()
        } else if node.as_str() == AUTHORITY {
            format!("a node named `{AUTHORITY}` would overwrite the files of the authority")
        } else if nodes.iter().take(index).any(|earlier| earlier == node) {
            format!("`{node}` is listed twice")
        } else {
            continue;
        };
        return Err(ConfigError::new(format!("--nodes: {mistake}; no files were created")));
    }
    Ok(())
}

fn hint(flags: &DevCertsFlags) -> String {
    let folder = flags.dir.display();
    let node = flags.nodes.first().map_or("a", |node| node.as_str());
    format!(
        "for tests and development only: the folder also has the key of the authority (ca.key)\n\
         arsenal serve --name {node} --cluster-ca {folder}/ca.pem --cluster-cert {folder}/{node}.pem \
         --cluster-key {folder}/{node}.key"
    )
}
