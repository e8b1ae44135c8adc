//! Checks that the operations exist which should list the values of parameters. What a type
//! declares about its values is not checked, because the type may come from a crate whose
//! operations this program does not link.

use super::error::whence;
use crate::spec::{Method, OperationSpec, Parameter};

/// Returns all such problems in a catalogue.
pub(super) fn problems(operations: &[&'static OperationSpec]) -> Vec<String> {
    let mut problems = Vec::new();
    // A program may have replaced the operation from which a built-in one takes values.
    for spec in operations.iter().filter(|spec| !spec.is_built_in()) {
        for parameter in spec.parameters {
            let problem = parameter.values.and_then(|values| of_argument(operations, values));
            problems.extend(problem.map(|why| said_of(spec, parameter, &why)));
        }
    }
    problems
}

fn said_of(spec: &OperationSpec, parameter: &Parameter, why: &str) -> String {
    format!("{}: the values of its parameter `{}` are {why}", whence(spec), parameter.name)
}

fn of_argument(operations: &[&'static OperationSpec], values: &str) -> Option<String> {
    match operations.iter().find(|spec| spec.name == values) {
        None => Some(format!("those of `{values}`, which does not exist")),
        Some(spec) if spec.method != Method::Get => {
            Some(format!("those of `{values}`, which is not a GET operation"))
        }
        Some(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        samples::{leaked, operation, parameter},
        spec::Location,
    };

    const fn with(values: &'static str) -> Parameter {
        Parameter { values: Some(values), ..parameter("key", Location::Query) }
    }

    #[test]
    fn values_come_from_a_get_operation_that_exists() {
        let base = |name, method| operation(name, method, "/own");
        let parameters = const { &[with("own.list"), with("own.create"), with("own.lisst")] };
        let specs = leaked(vec![
            base("own.list", Method::Get),
            base("own.create", Method::Post),
            OperationSpec { parameters, ..base("own.delete", Method::Delete) },
        ]);
        let problems = problems(&specs);
        assert_eq!(problems.len(), 2, "{problems:?}");
        assert!(problems[0].contains("`own.create`, which is not a GET operation"), "{problems:?}");
        assert!(problems[1].contains("`own.lisst`, which does not exist"), "{problems:?}");
    }
}
