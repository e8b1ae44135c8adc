//! Exports a run as a file: an HTML page for people, or `JUnit` XML for CI servers. Pure.

use std::fmt::Write as _;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ExperimentReplay, ExperimentSummary, ExperimentVerdict as Verdict, to_f64};

/// The format of an exported run.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ExperimentFormat {
    /// The replay, as one page that needs nothing but a browser.
    Html,
    /// The verdict, as the XML that CI servers read.
    Junit,
}

/// An exported run. The command line prints the content of the file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(extend("x-arsenal-file" = true))]
pub struct ExperimentExport {
    /// A name for the file.
    pub name: String,
    /// The media type of the file.
    pub media_type: String,
    /// The content of the file.
    pub text: String,
}

/// One test case of a `JUnit` file.
#[derive(Clone, Debug)]
pub struct JunitCase<'a> {
    /// The name that a CI server shows.
    pub name: String,
    /// The run whose verdict is the result of the case.
    pub run: &'a ExperimentSummary,
}

impl ExperimentReplay {
    /// Returns the run as a file in this format.
    pub fn export(&self, format: ExperimentFormat) -> ExperimentExport {
        let run = &self.report.summary;
        match format {
            ExperimentFormat::Html => ExperimentExport {
                name: format!("{}.html", run.id),
                media_type: String::from("text/html"),
                text: self.html(),
            },
            ExperimentFormat::Junit => ExperimentExport {
                name: format!("{}.xml", run.id),
                media_type: String::from("application/xml"),
                text: junit(&run.name, &[JunitCase { name: run.id.clone(), run }]),
            },
        }
    }

    /// Returns one page that contains the replay, with its style and its script.
    fn html(&self) -> String {
        let json = serde_json::to_string(self).expect("a replay has only text keys");
        // The data stands in a script element, which a `</script>` in one of its texts would end.
        let json = json.replace('<', "\\u003c");
        // The data is inserted last, so that no text in it is taken for a placeholder.
        include_str!("../../page/replay.html")
            .replacen("/*STYLE*/", include_str!("../../page/replay.css"), 1)
            .replacen("/*SCRIPT*/", include_str!("../../page/replay.js"), 1)
            .replacen("\"/*DATA*/\"", &json, 1)
    }
}

/// Returns a `JUnit` file with one test suite.
///
/// A run that has neither passed nor failed is an error and not a skipped case, which CI servers would show as green.
pub fn junit(suite: &str, cases: &[JunitCase<'_>]) -> String {
    let count_of = |verdict| cases.iter().filter(|case| case.run.verdict == verdict).count();
    let tests = cases.len();
    let failures = count_of(Verdict::Failed);
    let errors = tests - failures - count_of(Verdict::Passed);
    let suite = escape_xml(suite);

    let mut xml = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n  \
         <testsuite name=\"{suite}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\">\n"
    );
    for case in cases {
        let name = escape_xml(&case.name);
        let seconds = to_f64(case.run.duration_ms) / 1000.0;
        let problem = problem_element(case.run);
        _ = writeln!(
            xml,
            "    <testcase classname=\"{suite}\" name=\"{name}\" time=\"{seconds}\">{problem}</testcase>"
        );
    }
    xml + "  </testsuite>\n</testsuites>\n"
}

/// Returns the element `failure` or `error` of a run, or an empty text if the run has passed.
fn problem_element(run: &ExperimentSummary) -> String {
    let verdict = run.verdict;
    let tag = match verdict {
        Verdict::Passed => return String::new(),
        Verdict::Failed => "failure",
        Verdict::Running | Verdict::Aborted | Verdict::Inconclusive => "error",
    };
    let problem = escape_xml(run.problem.as_deref().unwrap_or_default());
    format!("<{tag} type=\"{verdict}\" message=\"{problem}\">{problem}</{tag}>")
}

/// Escapes a text for an attribute or an element. Characters that XML cannot contain become spaces.
fn escape_xml(text: &str) -> String {
    let is_unwritable = |character: char| {
        (character.is_control() && character != '\n')
            || matches!(character, '\u{fffe}' | '\u{ffff}')
    };
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
        .replace(is_unwritable, " ")
}
