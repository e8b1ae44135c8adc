//! The names of callers, as sentences have them.

/// Formats the name of a caller for a sentence, as `the admin token`. Any other name is quoted.
pub fn caller(name: &str) -> String {
    match name {
        // These names stand for the token file, and for a browser that has signed in with it.
        "token" | "session" => String::from("the admin token"),
        _ => format!("`{name}`"),
    }
}
