//! Writes the line of code with which a program declares that a symptom is normal for a type.

use crate::{limits::LimitsPlace, recording::Callback};

/// The limits that are offered, in minutes.
const ROUND_MINUTES: [u64; 6] = [1, 5, 15, 60, 360, 1_440];

/// The type that a declaration is for.
#[derive(Clone, Copy)]
pub(super) struct Declaration<'a> {
    pub(super) actor_type: &'a str,
    pub(super) place: LimitsPlace,
}

impl Declaration<'_> {
    /// Declares a time, for one message if it is named. `seen_ms` is the time so far; `None` declares that there is no end.
    pub(super) fn time(self, key: &str, message: Option<&str>, seen_ms: Option<u64>) -> String {
        let minutes = seen_ms
            .and_then(|ms| ROUND_MINUTES.into_iter().find(|minutes| minutes * 60_000 >= 2 * ms));
        if self.place == LimitsPlace::Call {
            let limit = match minutes {
                Some(minutes) => format!("Duration::from_secs({})", minutes * 60),
                None => String::from("TimeLimit::Endless"),
            };
            return self.call(&match message {
                Some(message) => format!("{key}_of({message:?}, {limit})"),
                None => format!("{key}({limit})"),
            });
        }
        let limit = match minutes {
            Some(minutes @ 60..) => format!("{}h", minutes / 60),
            Some(minutes) => format!("{minutes}m"),
            None => String::from("endless"),
        };
        self.attribute(&match message {
            Some(message) => format!("{key}({} = {limit:?})", as_in_source(message)),
            None => format!("{key} = {limit:?}"),
        })
    }

    /// Declares a number of actors.
    pub(super) fn actors(self, count: u64) -> String {
        if self.place == LimitsPlace::Call {
            self.call(&format!("actors({count})"))
        } else {
            self.attribute(&format!("actors = {count}"))
        }
    }

    fn attribute(self, key: &str) -> String {
        let package =
            if self.place == LimitsPlace::LibraryAttribute { "arsenal_actors" } else { "arsenal" };
        format!("`#[{package}::observed({key})]`")
    }

    fn call(self, method: &str) -> String {
        format!("`declare_limits::<{}>(ActorLimits::new().{method})`", self.actor_type)
    }
}

/// Returns the name of a callback, or that of a variant in CamelCase.
fn as_in_source(message: &str) -> String {
    if Callback::named(message).is_some() || message.starts_with(char::is_uppercase) {
        return message.to_owned();
    }
    message.split('_').map(arsenal_node::findings::wording::sentence).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_fits_the_way_in_which_the_type_is_observed() {
        let observed = Declaration { actor_type: "Cook", place: LimitsPlace::Attribute };
        let line = observed.time("handling", Some("run_job"), Some(120_000));
        assert_eq!(line, r#"`#[arsenal::observed(handling(RunJob = "5m"))]`"#);
        let line = observed.time("handling", Some("post_start"), None);
        assert_eq!(line, r#"`#[arsenal::observed(handling(post_start = "endless"))]`"#);
        let in_library = Declaration { place: LimitsPlace::LibraryAttribute, ..observed };
        assert_eq!(in_library.actors(100), "`#[arsenal_actors::observed(actors = 100)]`");
        let line =
            Declaration { place: LimitsPlace::Call, ..observed }.time("backlog", None, Some(6_000));
        assert_eq!(
            line,
            "`declare_limits::<Cook>(ActorLimits::new().backlog(Duration::from_secs(60)))`"
        );
    }
}
