//! An operation may have the route of a probe only where Arsenal serves no probes.

use arsenal_core::{prelude::*, registry::Registry};

/// Says whether the database answers.
#[operation(get, "/readyz", name = "database.check")]
async fn check() -> Result<bool, OperationError> {
    Ok(true)
}

#[test]
fn beside_the_probes_the_error_names_the_operation_and_its_path() {
    let registry = Registry::standalone_with(|_| false).unwrap();
    let error = arsenal_http::probes::check_beside(&registry).unwrap_err().to_string();
    assert!(error.contains("`database.check` at ") && error.contains("`/readyz`"), "{error}");
}

#[tokio::test]
async fn a_program_with_a_server_of_its_own_keeps_the_path() {
    let routes = arsenal_service::Program::new().router().await.unwrap();
    assert!(routes.has_routes());
}
