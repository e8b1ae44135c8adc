//! Doc comments from descriptions.

use proc_macro2::TokenStream;
use quote::quote;

/// The length after which a line is continued on the next one.
const LINE_MAX: usize = 92;

/// Returns the doc comment of an item.
pub(crate) fn comment(text: &str) -> TokenStream {
    let lines = joined(text.trim());
    let lines = lines.iter().flat_map(|line| wrapped(line));
    let lines = lines.map(|line| if line.is_empty() { line } else { format!(" {line}") });
    quote!(#(#[doc = #lines])*)
}

/// Joins the lines of a paragraph or of a list item.
fn joined(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        let is_new = line.is_empty() || line.starts_with("* ");
        match lines.last_mut().filter(|last| !is_new && !last.is_empty()) {
            Some(last) => *last = format!("{last} {}", line.trim_start()),
            None => lines.push(line.to_owned()),
        }
    }
    lines
}

/// Splits a line that is too long. Lines of a list stay indented.
fn wrapped(line: &str) -> Vec<String> {
    let indentation = if line.starts_with("* ") { "  " } else { "" };
    let mut lines = vec![String::new()];
    for word in line.split(' ') {
        let current = lines.last_mut().expect("there is a first line");
        if current.trim().is_empty() {
            current.push_str(word);
        } else if current.len() + word.len() < LINE_MAX {
            current.push(' ');
            current.push_str(word);
        } else {
            lines.push(format!("{indentation}{word}"));
        }
    }
    lines
}

#[test]
fn long_lines_are_continued() {
    let words = ["word"; 30].join(" ");
    let lines = joined(&format!("* {words}\n  {words}\n* One.\n\nTwo."));
    assert_eq!(lines.len(), 4);
    let lines = wrapped(&lines[0]);
    assert!(lines.iter().all(|line| line.len() <= LINE_MAX), "{lines:?}");
    assert!(lines[1].starts_with("  word"), "{lines:?}");
    assert_eq!(
        comment("One.\n\nTwo.").to_string(),
        quote!(#[doc = " One."] #[doc = ""] #[doc = " Two."]).to_string()
    );
}
