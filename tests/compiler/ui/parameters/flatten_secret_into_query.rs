use arsenal_core::prelude::*;

#[derive(Parameters)]
struct Key {
    #[param(secret)]
    pin: u32,
}

#[derive(Parameters)]
struct Login {
    #[param(flatten)]
    key: Key,
}

/// Checks.
#[operation(get, "/logins")]
async fn check(#[param(flatten)] login: Login) -> Result<u32, OperationError> {
    Ok(login.key.pin)
}

fn main() {}
