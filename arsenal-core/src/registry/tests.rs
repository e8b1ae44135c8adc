//! Reasons for refusing a catalogue, which are all reported at once.

use serde_json::Value;

use super::{Registry, RegistryError};
use crate::{
    answer::Gather,
    context::Services,
    pattern::Pattern,
    samples::{catalogue, leaked, operation, parameter, schema},
    spec::{
        ErrorCase, Location, Method, OperationSpec, Parameter, Rule, Source, StateRequirement,
        Target, Versions,
    },
};

fn refused(specs: Vec<OperationSpec>) -> RegistryError {
    Registry::from_specs(leaked(specs)).unwrap_err()
}

/// Adds an operation to a good catalogue, and returns the only problem.
#[expect(clippy::needless_pass_by_value, reason = "callers make the operation in place")]
fn refused_with(spec: OperationSpec) -> String {
    let mut specs = catalogue();
    specs.push(OperationSpec { source: Source { file: "own.rs", line: 7, ..spec.source }, ..spec });
    let error = refused(specs);
    assert_eq!(error.problems().len(), 1, "{error}");
    let problem = error.problems()[0].clone();
    assert!(problem.contains("own.rs:7"), "{problem}");
    problem
}

fn good() -> Registry {
    Registry::from_specs(leaked(catalogue())).unwrap()
}

#[test]
fn operations_are_found_by_name_tag_and_package() {
    let registry = good();
    let names: Vec<&str> = registry.operations().iter().map(|spec| spec.name).collect();
    assert!(names.is_sorted());
    assert_eq!(registry.get("item.show").unwrap().path, "/api/v1/items/{id}");
    assert!(registry.get("item.shown").is_none());
    assert_eq!(registry.by_tag()["item"].len(), 4);
    assert_eq!(registry.packages(), [("samples", 6)].into());
    assert_eq!(registry.nearest("item.shwo"), ["item.show"]);
}

#[test]
fn internal_operations_are_found_by_name_but_not_documented() {
    let mut specs = catalogue();
    let internal = operation("share.start", Method::Post, "/api/v1/shares");
    specs.push(OperationSpec { is_internal: true, ..internal });
    let registry = Registry::from_specs(leaked(specs)).unwrap().of_program("shop", "2.1.0");
    assert!(registry.get("share.start").is_some());
    let documented = registry.documented();
    assert_eq!(documented.operations().len(), good().operations().len());
    assert!(documented.get("share.start").is_none());
    assert_eq!(documented.nearest("share.stat"), [""; 0]);
    assert_eq!(documented.program, registry.program);
}

#[test]
fn an_empty_catalogue_is_refused() {
    assert!(refused(Vec::new()).to_string().contains("no operation is linked"));
}

#[test]
fn a_name_is_taken_once() {
    let problem = refused_with(operation("item.list", Method::Get, "/other"));
    assert!(problem.contains("samples.rs:1") && problem.contains("item.list"), "{problem}");
}

#[test]
fn a_route_is_taken_once_also_by_an_alias() {
    let routes = [
        (Method::Get, "/api/v1/items"),
        (Method::Get, "/api/v1/things"),
        (Method::Get, "/api/v1/items/{name}"),
        (Method::Post, "/api/v1/items/{name}"),
    ];
    for (method, path) in routes {
        let problem = refused_with(operation("own.one", method, path));
        assert!(problem.contains("samples.rs:1") && problem.contains(path), "{problem}");
    }
}

#[test]
fn the_paths_of_the_documents_are_taken() {
    let problem = refused_with(operation("own.one", Method::Get, "/docs/mine"));
    assert!(problem.contains("is served by Arsenal itself"), "{problem}");
}

#[test]
fn an_answer_may_be_any_json() {
    let spec = operation("own.one", Method::Get, "/own");
    let specs = leaked(vec![OperationSpec { output: schema::<Value>, ..spec }]);
    assert!(Registry::from_specs(specs).is_ok());
}

const fn case(status: u16) -> ErrorCase {
    ErrorCase { code: "own.case", status, description: "" }
}

const NO_FAILURE: &[ErrorCase] = &[case(200)];
const AMBIGUOUS: &[ErrorCase] = &[case(409), case(410)];
const REPLACED: Versions = Versions { since: None, until: None, replaced_by: Some("own.two") };

#[test]
fn parameters_are_such_that_the_framework_can_serve_them() {
    static BAD: Pattern = Pattern::new("(");
    let base = || operation("own.one", Method::Get, "/own");
    let reserved = const { &[parameter("Arsenal-x", Location::Header)] };
    let pattern =
        const { &[Parameter { rules: &[Rule::Pattern(&BAD)], ..parameter("p", Location::Query) }] };
    let optional =
        const { &[Parameter { is_optional: || true, ..parameter("pid", Location::Query) }] };
    let cases = [
        (OperationSpec { parameters: reserved, ..base() }, "reserved"),
        (OperationSpec { parameters: pattern, ..base() }, "not a regular expression"),
        (OperationSpec { target: Target::Node { parameter: "node" }, ..base() }, "`node`"),
        (OperationSpec { target: Target::AllNodes { only: Some("node") }, ..base() }, "`node`"),
        (OperationSpec { target: Target::Owner { parameter: "pid" }, ..base() }, "`pid`"),
        (
            OperationSpec {
                target: Target::Owner { parameter: "pid" },
                parameters: optional,
                ..base()
            },
            "may omit it",
        ),
        (OperationSpec { status: 404, ..base() }, "404"),
        (OperationSpec { error_cases: || NO_FAILURE, ..base() }, "status 200"),
        (OperationSpec { error_cases: || AMBIGUOUS, ..base() }, "409 and 410"),
        (OperationSpec { versions: REPLACED, ..base() }, "`own.two`"),
    ];
    for (spec, expected) in cases {
        let problem = refused_with(spec);
        assert!(problem.contains(expected), "{problem}");
    }
}

#[test]
fn pages_of_all_nodes_need_limit_and_cursor_and_both_are_named() {
    let error = refused(vec![OperationSpec {
        target: Target::AllNodes { only: None },
        gather: Gather::Pages,
        ..operation("own.one", Method::Get, "/own")
    }]);
    let text = error.to_string();
    assert!(text.contains("`limit`") && text.contains("`cursor`"), "{text}");
}

#[test]
fn what_the_plan_looks_at_is_not_in_the_body() {
    const NODE: &[Parameter] = &[parameter("node", Location::Body)];
    const PAGE: &[Parameter] =
        &[parameter("limit", Location::Body), parameter("cursor", Location::Query)];
    let own = || operation("own.one", Method::Post, "/own");
    let node = Target::Node { parameter: "node" };
    let narrowed = Target::AllNodes { only: Some("node") };
    let all = Target::AllNodes { only: None };
    for (spec, name) in [
        (OperationSpec { target: node, parameters: NODE, ..own() }, "`node`"),
        (OperationSpec { target: narrowed, parameters: NODE, ..own() }, "`node`"),
        (
            OperationSpec { target: all, gather: Gather::Pages, parameters: PAGE, ..own() },
            "`limit`",
        ),
    ] {
        let problem = refused_with(spec);
        assert!(problem.contains(name) && problem.contains("path or the query"), "{problem}");
    }
}

#[test]
fn a_missing_state_names_operation_type_and_place() {
    const STATES: &[StateRequirement] = &[StateRequirement {
        type_name: || "u32",
        is_present: |services| services.get::<u32>().is_some(),
    }];
    let spec = OperationSpec { states: STATES, ..operation("own.one", Method::Get, "/own") };
    let registry = Registry::from_specs(leaked(vec![spec])).unwrap();
    assert_eq!(registry.check_states(&Services::default().with(7_u32)), Ok(()));
    let error = registry.check_states(&Services::default()).unwrap_err().to_string();
    for expected in ["`own.one`", "`u32`", "samples.rs:1"] {
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_program_keeps_a_tag_that_built_in_operations_got_later() {
    let of = |package, name, path| {
        let spec = operation(name, Method::Get, path);
        OperationSpec { source: Source { package, ..spec.source }, ..spec }
    };
    let names = |specs| {
        let mut all = leaked(specs);
        super::precedence::give_way(&mut all);
        all.iter().map(|spec| spec.path).collect::<Vec<_>>()
    };
    let built_in = || of("arsenal-core", "profile.list", "/built-in");
    assert_eq!(names(vec![built_in(), of("shop", "user.list", "/own")]), ["/built-in", "/own"]);
    assert_eq!(names(vec![built_in(), of("shop", "profile.list", "/own")]), ["/own"]);
}

#[test]
fn an_operation_of_a_program_wins_over_a_built_in_one() {
    let of = |package, name, method, path| {
        let spec = operation(name, method, path);
        OperationSpec { source: Source { package, ..spec.source }, ..spec }
    };
    let replaced_by = |name, method, path| {
        let mut all = leaked(vec![
            of("arsenal-core", "voter.replace", Method::Post, "/voters/{node}/replace"),
            of("arsenal-core", "voter.repair", Method::Post, "/voters/repair"),
            of("arsenal-core", "future.list", Method::Get, "/futures"),
            of("club", name, method, path),
        ]);
        let replaced = super::precedence::give_way(&mut all);
        assert!(all.iter().any(|spec| spec.source.package == "club"));
        assert!(replaced.iter().all(|replacement| replacement.own.name == name));
        replaced.iter().map(|replacement| replacement.built_in.name).collect::<Vec<_>>()
    };
    assert_eq!(replaced_by("voter.replace", Method::Post, "/club"), ["voter.replace"]);
    assert_eq!(replaced_by("club.mend", Method::Post, "/voters/repair"), ["voter.repair"]);
    assert_eq!(replaced_by("club.show", Method::Get, "/voters/{id}/replace"), ["voter.replace"]);
    assert_eq!(replaced_by("future.plan", Method::Get, "/club"), ["future.list"]);
    assert_eq!(replaced_by("club.plan", Method::Get, "/futures/{id}"), ["future.list"]);
    assert_eq!(replaced_by("voter.count", Method::Get, "/voters/repair"), [""; 0]);
}

#[test]
fn a_secret_that_nothing_would_hide_is_refused() {
    #[derive(schemars::JsonSchema)]
    struct Account {
        #[schemars(transform = crate::secret::Secret)]
        _password: String,
    }
    let plain = || operation("account.create", Method::Post, "/accounts");
    let problem = refused_with(OperationSpec { output: schema::<Vec<Account>>, ..plain() });
    assert!(problem.contains("its answer has a secret field"), "{problem}");
    let parameters =
        vec![Parameter { schema: schema::<Account>, ..parameter("account", Location::Body) }]
            .leak();
    let problem = refused_with(OperationSpec { parameters, ..plain() });
    assert!(problem.contains("derive `Parameters`"), "{problem}");
}
