//! The names of callers, as sentences have them.

/// Returns true for the names that stand for the token file, and for a browser that has signed in with it.
pub fn is_admin_token(caller_name: &str) -> bool {
    matches!(caller_name, "token" | "session")
}

/// Formats the name of a caller for a sentence, as `the admin token`. Any other name is quoted.
pub fn caller(name: &str) -> String {
    if is_admin_token(name) { String::from("the admin token") } else { format!("`{name}`") }
}
