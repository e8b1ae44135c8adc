//! What the keys do.

#![expect(clippy::wildcard_enum_match_arm, reason = "most keys do nothing")]

use crossterm::event::{KeyCode, KeyEvent, KeyEventKind, KeyModifiers};

use super::{
    actions::{self, Action},
    forest,
    model::{Dialog, Followed, LogView, Model, Page, Selected, Topic},
    query::{Filter, Sort},
    receive,
    update::Effect,
    words::Level,
};

/// The longest filter. The server refuses longer names.
const FILTER_MAX: usize = 200;

/// Takes a key.
pub(super) fn press(model: &mut Model, key: KeyEvent) -> Vec<Effect> {
    if key.kind == KeyEventKind::Release {
        return Vec::new();
    }
    if key.modifiers.contains(KeyModifiers::CONTROL) {
        return match key.code {
            KeyCode::Char('c') => vec![Effect::Quit],
            KeyCode::Char('z') => vec![Effect::Suspend],
            KeyCode::Char('u') if matches!(model.dialog, Dialog::Typing(_)) => {
                set_filter(model, String::new());
                Vec::new()
            }
            _ => Vec::new(),
        };
    }
    match std::mem::take(&mut model.dialog) {
        Dialog::None if model.log.is_some() => in_log(model, key.code),
        Dialog::None => on_page(model, key.code),
        // Any key closes the help.
        Dialog::Help => Vec::new(),
        Dialog::Typing(before) => {
            type_filter(model, key.code, before);
            Vec::new()
        }
        Dialog::Menu(offered) => {
            let chosen = digit_index(key.code).and_then(|index| offered.into_iter().nth(index));
            chosen.map_or_default(|action| actions::rehearse(model, action))
        }
        Dialog::Confirm(action) if key.code == KeyCode::Char('y') => {
            actions::send(model, action, Topic::Action)
        }
        Dialog::Confirm(action) => {
            model.action = None;
            receive::notify(model, Level::Plain, format!("Not done: {}", action.label()));
            Vec::new()
        }
    }
}

/// Returns 0 for the key `1`, and so on.
fn digit_index(key: KeyCode) -> Option<usize> {
    let digit = key.as_char()?.to_digit(10)?;
    usize::try_from(digit).ok()?.checked_sub(1)
}

fn on_page(model: &mut Model, key: KeyCode) -> Vec<Effect> {
    let page_rows = usize::from(model.height.saturating_sub(6).max(1));
    let is_list = model.followed.is_none();
    match key {
        KeyCode::Esc if !is_list => model.followed = None,
        KeyCode::Esc if !model.filter.0.is_empty() => set_filter(model, String::new()),
        KeyCode::Char('q') | KeyCode::Esc => return vec![Effect::Quit],
        KeyCode::Char('?') => model.dialog = Dialog::Help,
        KeyCode::Char('/') => {
            model.followed = None;
            model.dialog = Dialog::Typing(model.filter.0.clone());
        }
        KeyCode::Char('p' | ' ') => pause(model),
        KeyCode::Char('l') => open_log(model),
        KeyCode::Char('d') => actions::open_menu(model),
        KeyCode::Char('k') => return actions::begin_with_actor(model, Action::Kill),
        KeyCode::Char('R') => return actions::begin_with_actor(model, Action::Restart),
        KeyCode::Char('A') => return actions::begin_acknowledgement(model),
        KeyCode::Char('t') if model.page == Page::Tree && is_list => open(model, Page::Actors),
        KeyCode::Char('t') => open(model, Page::Tree),
        KeyCode::Tab => step(model, 1),
        KeyCode::BackTab => step(model, model.pages().len() - 1),
        KeyCode::Up if is_list => select(model, |row| row.saturating_sub(1)),
        KeyCode::Down if is_list => select(model, |row| row + 1),
        KeyCode::PageUp if is_list => select(model, |row| row.saturating_sub(page_rows)),
        KeyCode::PageDown if is_list => select(model, |row| row + page_rows),
        KeyCode::Home if is_list => select(model, |_| 0),
        KeyCode::End if is_list => select(model, |_| usize::MAX),
        KeyCode::Left if is_list => turn(model, Some(false)),
        KeyCode::Right if is_list => turn(model, Some(true)),
        KeyCode::Enter if is_list => enter(model),
        KeyCode::Char(letter) => {
            if let Some(page) = digit_index(key).and_then(|index| model.pages().get(index)) {
                open(model, *page);
            } else if let Some(sort) = Sort::of(letter) {
                model.sort = sort;
                if !matches!(model.page, Page::Now | Page::Actors) {
                    open(model, Page::Actors);
                }
                model.followed = None;
                model.due.remove(&Topic::Processes);
            }
        }
        _ => {}
    }
    Vec::new()
}

/// Shows the log of the selected actor, finding or node.
fn open_log(model: &mut Model) {
    let selected = model.selected_id().filter(|_| model.followed.is_none());
    let subject =
        match model.data.findings.all.iter().find(|finding| Some(&*finding.id) == selected) {
            Some(finding) => match finding.id.strip_prefix("operation_failing:") {
                Some(operation) => Some(("operation", operation.to_owned())),
                None => finding.kind.clone().map(|kind| ("type", kind)),
            },
            None => subjects(model).into_iter().next().map(|pid| ("actor", pid)),
        };
    let node = selected.filter(|_| model.page == Page::Nodes).map(|node| format!("@{node} "));
    let page_filter = std::mem::replace(&mut model.filter, Filter(node.unwrap_or_default()));
    model.log = Some(LogView { subject, found: None, page_filter });
    model.due.remove(&Topic::Log);
}

fn in_log(model: &mut Model, key: KeyCode) -> Vec<Effect> {
    match (key, &mut model.log) {
        (KeyCode::Char('q' | '?' | '/' | 'p' | ' '), _) => return on_page(model, key),
        (KeyCode::Char('l'), Some(log)) => log.subject = None,
        (KeyCode::Esc | KeyCode::Tab | KeyCode::Char('1'..='9'), Some(log)) => {
            model.filter = std::mem::take(&mut log.page_filter);
            model.log = None;
            model.problems.remove(&Topic::Log);
            if key != KeyCode::Esc {
                return on_page(model, key);
            }
        }
        _ => return Vec::new(),
    }
    model.due.clear();
    Vec::new()
}

fn type_filter(model: &mut Model, key: KeyCode, before: String) {
    let mut text = model.filter.0.clone();
    match key {
        KeyCode::Enter => return,
        KeyCode::Esc => return set_filter(model, before),
        KeyCode::Backspace => _ = text.pop(),
        KeyCode::Char(letter) if text.len() < FILTER_MAX => text.push(letter),
        _ => {}
    }
    set_filter(model, text);
    model.dialog = Dialog::Typing(before);
}

fn set_filter(model: &mut Model, text: String) {
    if model.filter.0 != text {
        model.filter = Filter(text);
        model.due.remove(&Topic::Processes);
        model.due.remove(&Topic::Trees);
        model.due.remove(&Topic::Log);
    }
}

fn pause(model: &mut Model) {
    model.is_paused = !model.is_paused;
    if !model.is_paused {
        model.due.clear();
        for event in std::mem::take(&mut model.held) {
            receive::event(model, event);
        }
    }
}

fn open(model: &mut Model, page: Page) {
    model.followed = None;
    model.page = page;
    // What was shown here before may be old.
    model.due.clear();
}

fn step(model: &mut Model, by: usize) {
    let now = model.pages().iter().position(|page| *page == model.page).unwrap_or(0);
    if let Some(page) = model.pages().get((now + by) % model.pages().len()) {
        open(model, *page);
    }
}

fn select(model: &mut Model, to: impl Fn(usize) -> usize) {
    let rows = model.rows();
    let row = to(model.selected_row()).min(rows.len().saturating_sub(1));
    if let Some(id) = rows.get(row).map(|id| (*id).to_owned()) {
        model.selected.insert(model.page, Selected { id, row });
    }
}

/// Opens or closes a part of the tree; `None` does what has not been done.
fn turn(model: &mut Model, to: Option<bool>) {
    let row = (model.page == Page::Tree).then(|| model.tree.get(model.selected_row())).flatten();
    if let Some((id, is_open)) = row.and_then(|row| Some((row.id.clone(), row.is_open?))) {
        // The row stays selected, whatever appears above it.
        select(model, |row| row);
        model.turned.insert(id, to.unwrap_or(!is_open));
        model.tree = forest::rows(&model.data.trees.data, &model.turned, model.is_alone);
    }
}

fn enter(model: &mut Model) {
    if let Some(pid) = subjects(model).into_iter().next() {
        select(model, |row| row);
        model.followed = Some(Followed { pid, ..Followed::default() });
        model.due.remove(&Topic::Actor);
        return;
    }
    match model.page {
        Page::Now if !model.is_alone => open(model, Page::Nodes),
        Page::Tree => turn(model, None),
        Page::Nodes => {
            if let Some(node) = model.selected_id().map(|node| format!("@{node}")) {
                set_filter(model, node);
                open(model, Page::Actors);
            }
        }
        Page::Now | Page::Actors | Page::Events | Page::Alerts => {}
    }
}

/// The actors that the selected row is about.
pub(super) fn subjects(model: &Model) -> Vec<String> {
    if let Some(followed) = &model.followed {
        return vec![followed.pid.clone()];
    }
    let Some(id) = model.selected_id() else { return Vec::new() };
    let is_process = match model.page {
        Page::Now => model.data.processes.data.items.iter().any(|process| process.pid == id),
        Page::Actors => true,
        Page::Tree => model.tree.iter().any(|row| row.id == id && row.is_process),
        Page::Nodes | Page::Events | Page::Alerts => false,
    };
    if is_process {
        return vec![id.to_owned()];
    }
    let finding = match model.page {
        Page::Now => model.data.findings.all.iter().find(|finding| finding.id == id),
        Page::Alerts => model.alerts().find(|alert| alert.id == id).map(|alert| &alert.finding),
        Page::Events => {
            let event = model.events().find(|event| event.id == id);
            return event.and_then(|event| event.pid.clone()).into_iter().collect();
        }
        Page::Actors | Page::Tree | Page::Nodes => None,
    };
    finding.and_then(|finding| finding.processes.clone()).unwrap_or_default()
}
