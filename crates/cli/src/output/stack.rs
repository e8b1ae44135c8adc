//! Draws the stack of a handler that waits: the functions of the program, each with its file and line.

use super::{line::cell, tree::Tree};

/// Returns the lines for a stack; `None` if the value does not have the form of a stack.
///
/// The frames of libraries are shown only in a wide table, or if the program has no frame of its own.
pub(super) fn lines(stack: &Tree, is_wide: bool) -> Option<Vec<String>> {
    stack.get("summary")?;
    let mut lines = Vec::new();
    for wait in stack.get("waits")?.items()? {
        lines.push(wait_heading(wait)?);
        let frames = wait.get("frames")?.items()?;
        let shows_libraries = is_wide || !frames.iter().any(is_of_program);
        for frame in frames {
            if shows_libraries || is_of_program(frame) {
                lines.push(frame_line(frame)?);
            }
        }
    }
    lines.extend(stack.get("note").map(cell));
    Some(lines)
}

/// Returns the line that says which handler waits, and for what.
fn wait_heading(wait: &Tree) -> Option<String> {
    let text = |field: &str| wait.get(field).map(cell);
    let waiter: Vec<String> = ["handler", "pid"].into_iter().filter_map(text).collect();
    let kind = text("kind")?;
    let callee = text("callee").map_or_default(|pid| format!(" from {pid}"));
    Some(format!("{}: {kind}{callee}", waiter.join(" ")))
}

/// Returns the line for one frame: `at` a function of the program, or `in` a function of a library.
fn frame_line(frame: &Tree) -> Option<String> {
    let preposition = if is_of_program(frame) { "at" } else { "in" };
    let function = cell(frame.get("function")?);
    let location = match (frame.get("file"), frame.get("line")) {
        (Some(file), Some(line)) => format!("  {}:{}", cell(file), cell(line)),
        _ => String::new(),
    };
    Some(format!("  {preposition} {function}{location}"))
}

fn is_of_program(frame: &Tree) -> bool {
    frame.get("is_own") == Some(&Tree::Boolean(true))
}
