//! The messages of a load: a template, in which two texts are replaced. Pure.

use arsenal_core::lean::from_json;
use serde_json::Value;

const NUMBER: &str = "$number";
const PROCESS: &str = "$process";

/// A message with places to fill.
#[derive(Clone, Debug)]
pub struct Template {
    value: Value,
    /// The text, if there is nothing to fill.
    fixed: Option<Vec<u8>>,
}

impl Template {
    /// Reads JSON with `$number` and `$process` in its texts.
    pub fn new(json: &str) -> Self {
        let value: Value = from_json(json).unwrap_or_default();
        let is_fixed = !json.contains(NUMBER) && !json.contains(PROCESS);
        Self { value, fixed: is_fixed.then(|| json.as_bytes().to_vec()) }
    }

    /// Returns the message with this number for a process.
    pub fn message(&self, number: u64, process: &str) -> Vec<u8> {
        self.fixed.clone().unwrap_or_else(|| {
            let mut value = self.value.clone();
            fill(&mut value, number, process);
            value.to_string().into_bytes()
        })
    }
}

fn fill(value: &mut Value, number: u64, process: &str) {
    match value {
        Value::String(text) if text == NUMBER => *value = number.into(),
        Value::String(text) => {
            if text.contains('$') {
                *text = text.replace(NUMBER, &number.to_string()).replace(PROCESS, process);
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| fill(item, number, process)),
        Value::Object(fields) => {
            fields.values_mut().for_each(|field| fill(field, number, process));
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_stays_a_number_where_it_stands_alone() {
        let text = |json: &str| String::from_utf8(Template::new(json).message(7, "x.0")).unwrap();
        assert_eq!(
            text(r#"{"add":"$number","note":"$process: $number"}"#),
            r#"{"add":7,"note":"x.0: 7"}"#
        );
        assert_eq!(text(r#"{ "add": 1.50 }"#), r#"{ "add": 1.50 }"#, "as it was given");
    }
}
