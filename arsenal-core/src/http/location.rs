//! The address of a run. It is relative, because only the client knows the prefix that a proxy or a
//! router has removed.

use http::HeaderValue;

use crate::answer::{RUNS_PATH, Reply, Run};

/// Returns the address of the run that a request to this path has started; `None` for a dry run.
pub(super) fn of(template: &str, reply: &Reply) -> Option<HeaderValue> {
    let (Reply::Json(json) | Reply::Replayed(json)) = reply else { return None };
    let run: Run = serde_json::from_slice(json).ok()?;
    HeaderValue::try_from(relative(template, &format!("{RUNS_PATH}/{}", run.id))).ok()
}

/// Returns the relative address that leads from one path to another.
pub fn relative(from: &str, to: &str) -> String {
    let folders: Vec<&str> = from.rsplit_once('/').map_or("", |(it, _)| it).split('/').collect();
    let shared = folders.iter().zip(to.split('/')).take_while(|(one, other)| *one == other).count();
    let rest: Vec<&str> = to.split('/').skip(shared).collect();
    "../".repeat(folders.len() - shared) + &rest.join("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_leads_from_any_path_to_the_run() {
        for (from, expected) in [
            ("/imports", "api/v1/operations/runs/a"),
            ("/api/v1/imports", "operations/runs/a"),
            ("/api/v1/notes/{id}/export", "../../operations/runs/a"),
            ("/shop/v1/imports", "../../api/v1/operations/runs/a"),
        ] {
            assert_eq!(relative(from, "/api/v1/operations/runs/a"), expected);
        }
    }
}
