//! Questions and help, above the page.

use ratatui::{
    layout::Rect,
    text::Span,
    widgets::{Block, Clear, Widget as _},
};

use super::{
    super::{
        actions::{Action, Victim},
        query::Sort,
        text::{self, cut, fill},
        words::{self, Level},
    },
    pen::{BOLD, FAINT, Pen},
};
use crate::losses::loss_by_built_in;

/// The width of a question, with its frame.
const QUESTION_WIDTH: u16 = 72;

/// Clears a box in the middle, and returns a pen for it.
fn open<'a>(pen: &'a mut Pen<'_>, title: &str, width: u16, lines: usize) -> Pen<'a> {
    let all = pen.area;
    let theme = pen.theme;
    let width = width.min(all.width);
    let height = u16::try_from(lines + 2).unwrap_or(u16::MAX).min(all.height);
    let place = Rect {
        x: all.x + (all.width - width) / 2,
        y: all.y + (all.height - height) / 2,
        width,
        height,
    };
    Clear.render(place, pen.buffer);
    let block = Block::bordered().title(format!(" {title} "));
    let inner = block.inner(place);
    block.render(place, pen.buffer);
    let area = Rect { x: inner.x + 1, width: inner.width.saturating_sub(2), ..inner };
    Pen { buffer: pen.buffer, area, theme }
}

/// Lists the actions among which the user chooses.
pub(super) fn menu(pen: &mut Pen<'_>, actions: &[Action]) {
    let columns = text_columns(pen).saturating_sub(2);
    let mut pen = open(pen, "What should be done?", QUESTION_WIDTH, actions.len() + 2);
    for (digit, action) in (1..).zip(actions) {
        let label = Span::raw(cut(&action.label(), columns));
        pen.line(vec![Span::styled(format!("{digit} "), BOLD), label], false);
    }
    pen.line("", false);
    pen.line(Span::styled("any other key: do nothing", FAINT), false);
}

/// Asks whether an action should run, and says what happens then.
pub(super) fn confirm(pen: &mut Pen<'_>, action: &Action, cluster: Option<&str>) {
    let columns = text_columns(pen);
    let place = cluster.map_or_default(|name| format!(" in cluster {name}"));
    let (verb, victim, consequence) = match action {
        Action::Kill(victim) => ("Kill", victim, kill_consequence(victim)),
        Action::Restart(victim) => ("Restart", victim, restart_consequence(victim)),
        Action::Step(step) => {
            let mut lines = text::wrap(&step.label, columns);
            lines.extend(text::wrap(&format!("Because: {}", step.reason), columns));
            if let Some(loss) = loss_by_built_in(&step.operation) {
                lines.extend(text::wrap(loss, columns));
            }
            let mut pen = open(pen, &format!("Do this{place}?"), QUESTION_WIDTH, lines.len() + 2);
            return finish_question(&mut pen, lines, "do it");
        }
    };
    let lines = text::wrap(&consequence, columns);
    let title = format!("{verb} this actor{place}?");
    let mut pen = open(pen, &title, QUESTION_WIDTH, lines.len() + 4);
    let style = pen.theme.of(Level::Critical);
    pen.line(Span::styled(text::cut_middle(&victim.name, columns), style), false);
    let location = format!("{} on node {}", victim.pid, victim.node);
    pen.line(Span::styled(cut(&location, columns), FAINT), false);
    finish_question(&mut pen, lines, &format!("{} it", verb.to_lowercase()));
}

/// Returns the number of columns for the text of a question.
fn text_columns(pen: &Pen<'_>) -> usize {
    usize::from(pen.area.width.min(QUESTION_WIDTH)).saturating_sub(4)
}

/// Draws the last lines of a question, and the keys that answer it.
fn finish_question(pen: &mut Pen<'_>, lines: Vec<String>, yes: &str) {
    for line in lines {
        pen.line(line, false);
    }
    pen.line("", false);
    let keys = Span::raw(format!(" {yes}     any other key: do nothing"));
    pen.line(vec![Span::styled("y", BOLD), keys], false);
}

fn kill_consequence(victim: &Victim) -> String {
    format!(
        "Its handler is cancelled where it waits, and its cleanup does not run. {} Its supervisor may start it again.",
        losses(victim, "killed")
    )
}

fn restart_consequence(victim: &Victim) -> String {
    format!("The actor loses any state that it has not saved. {}", losses(victim, "stopped"))
}

/// Says which messages and which other actors end with an actor.
fn losses(victim: &Victim, fate_of_children: &str) -> String {
    let messages = match victim.waiting {
        Some(0) => String::from("No message waits for it."),
        Some(1) => String::from("The message that waits for it is lost."),
        Some(waiting) => format!("{} waiting messages are lost.", words::count(waiting)),
        None => String::from("Waiting messages are lost."),
    };
    match victim.children {
        0 => messages,
        1 => format!("{messages} The actor below it is {fate_of_children}, too."),
        many => format!(
            "{messages} The {} actors below it are {fate_of_children}, too.",
            words::count(many)
        ),
    }
}

const KEYS: [(&str, &str); 13] = [
    ("1 … 6, Tab", "pages"),
    ("↑ ↓", "select"),
    ("Enter", "follow the actor"),
    ("d", "do what is offered"),
    ("A", "acknowledge"),
    ("R, k", "restart, kill"),
    ("← →", "close, open a tree"),
    ("/", "filter"),
    ("t, l", "tree, log"),
    ("p, space", "pause"),
    ("Esc", "back, then quit"),
    ("q, Ctrl-C", "quit"),
    ("Ctrl-Z", "to the shell"),
];

/// Shows what the keys do.
pub(super) fn help(pen: &mut Pen<'_>) {
    let mut pen = open(pen, "Keys", 60, KEYS.len());
    let mut sorts = Sort::ALL.iter().map(|(letter, _, title, ..)| format!("{letter} {title}"));
    for (place, (key, what)) in KEYS.iter().enumerate() {
        let right = match place {
            0 => Some(String::from("Sort the actors by")),
            1.. => sorts.next(),
        };
        let spans = vec![
            Span::styled(fill(key, 11, false), BOLD),
            Span::raw(fill(what, 20, false)),
            Span::raw(right.unwrap_or_default()),
        ];
        pen.line(spans, false);
    }
}
