//! Mistakes that no macro can see, because they are in a type or between operations. They prevent the start.

use arsenal_core::{
    caller::{Credentials, Flow, Identity, Scheme},
    prelude::*,
    registry::Registry,
};

/// Declares a kind of caller, and the operation `<module>.show` that asks for it.
macro_rules! caller {
    ($module:ident::$caller:ident, $path:literal, $schemes:expr $(, $scope:literal)?) => {
        mod $module {
            use super::*;

            #[derive(Clone, serde::Serialize, serde::Deserialize)]
            struct $caller;

            impl Identity for $caller {
                const SCHEMES: &'static [Scheme] = &$schemes;

                async fn identify(_: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
                    Ok(Self)
                }

                fn id(&self) -> String {
                    String::new()
                }
            }

            /// Answers.
            #[operation(get, $path)]
            async fn show(#[caller$((scopes($scope)))?] _caller: $caller) -> Result<u8, OperationError> {
                Ok(0)
            }
        }
    };
}

const OAUTH: Scheme = Scheme::oauth2(&[Flow::client_credentials("/token")], &[("read", "Reads.")]);

caller!(user::User, "/user", [Scheme::header("X-Key")]);
caller!(sharer::Sharer, "/sharer", [Scheme::header("X-Key")]);
caller!(namesake::User, "/namesake", [Scheme::basic()]);
caller!(rival::Rival, "/rival", [Scheme::cookie("X-Key")]);
caller!(silent::Silent, "/silent", []);
caller!(spaced::Spaced, "/spaced", [Scheme::header("X Key")]);
caller!(usurper::Usurper, "/usurper", [Scheme::bearer().named("bearer")]);
caller!(orphan::Orphan, "/orphan", [Scheme::bearer().issued_by(&["user.login"], "/token")]);
caller!(dotted::Dotted, "/dotted", [Scheme::bearer().issued_by(&["user.show"], "user.token")]);
caller!(reader::Reader, "/reader", [OAUTH], "read");
caller!(writer::Writer, "/writer", [OAUTH], "write");

/// Declares operations with these attributes and arguments.
macro_rules! operations {
    ($($function:ident($($argument:tt)*): [$($key:tt)*];)*) => { $(
        /// Answers.
        #[operation($($key)*)]
        async fn $function($($argument)*) -> Result<u8, OperationError> {
            Ok(0)
        }
    )* };
}

#[derive(Parameters)]
struct Password(#[param(secret)] String);

#[derive(Parameters)]
struct Unclosed(#[param(pattern = "(")] String);

operations! {
    first(): [get, "/first", name = "id.first", openapi(id = "Show")];
    second(): [get, "/second", name = "id.second", openapi(id = "Show")];
    third(): [get, "/third", name = "id.third", openapi(id = "id.plain")];
    plain(): [get, "/plain", name = "id.plain"];
    tree(#[param(name = "path")] _path: String): [get, "/files/{*path}", name = "file.tree"];
    owner(#[param(name = "id")] _id: String): [get, "/files/{id}/owner", name = "file.owner"];
    index(): [get, "/files/index", name = "file.index"];
    table(#[param(name = "id")] _id: String): [get, "/tables/{id}.csv", name = "table.csv"];
    sheet(#[param(name = "key")] _key: String): [put, "/tables/{key}.csv", name = "table.put"];
    json(#[param(name = "id")] _id: String): [get, "/tables/{id}.json", name = "table.json"];
    in_path(#[param(name = "key")] _key: Password): [get, "/keys/{key}", name = "secret.path"];
    in_query(_key: Option<Password>): [get, "/keys", name = "secret.query"];
    declared(#[param(query, secret)] _key: Password): [get, "/logins", name = "secret.declared"];
    unclosed(_names: Vec<Unclosed>): [post, "/names", name = "pattern.add"];
}

/// Returns the problems of a catalogue with these operations.
fn problems(names: &[&str]) -> Vec<String> {
    let specs: Vec<_> = Registry::linked().filter(|spec| names.contains(&spec.name)).collect();
    assert_eq!(specs.len(), names.len(), "{names:?}");
    Registry::from_specs(specs).err().map_or_default(|error| error.problems().to_vec())
}

#[track_caller]
fn assert_refused(names: &[&str], expected: &str) {
    let problems = problems(names);
    assert!(matches!(&problems[..], [only] if only.contains(expected)), "{problems:#?}");
}

#[test]
fn what_fits_together_starts() {
    let callers = ["user.show", "sharer.show", "reader.show"];
    let others = ["id.first", "file.tree", "file.index", "table.csv", "table.json"];
    assert_eq!(problems(&[&callers[..], &others, &["secret.declared"]].concat()), [""; 0]);
}

#[test]
fn callers_and_schemes_have_names_of_their_own() {
    assert_refused(&["user.show", "namesake.show"], "need different names");
    assert_refused(&["user.show", "rival.show"], "has the name of another scheme");
    assert_refused(&["usurper.show"], "choose its name with `.named(…)`");
    assert_refused(&["spaced.show"], "has a name with characters other than");
}

#[test]
fn a_caller_can_sign_in() {
    assert_refused(&["silent.show"], "has no `SCHEMES`");
    assert_refused(&["orphan.show"], "the operation `user.login`, which does not exist");
    assert_refused(&["dotted.show", "user.show"], "`user.token`, which is not a JSON pointer");
    assert_refused(&["writer.show"], "has no scope `write`");
}

#[test]
fn an_id_is_taken_once() {
    assert_refused(&["id.first", "id.second"], "has the same id `Show`");
    assert_refused(&["id.third", "id.plain"], "has the same id `id.plain`");
}

#[test]
fn the_router_can_tell_all_paths_apart() {
    assert_refused(&["file.tree", "file.owner"], "captures a segment in the place of its wildcard");
    assert_refused(&["table.csv", "table.put"], "use the same spelling");
}

#[test]
fn a_secret_newtype_is_in_no_address_by_accident() {
    assert_refused(&["secret.path"], "is secret, but proxies log addresses");
    assert_refused(&["secret.query"], "accept that with `#[param(query, secret)]`");
}

#[test]
fn the_pattern_of_a_newtype_is_a_regular_expression() {
    assert_refused(&["pattern.add"], "is not a regular expression");
}
