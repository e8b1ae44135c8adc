//! A flame graph as one SVG file, without scripts. Each box has its numbers as a tooltip.

use std::{collections::BTreeMap, fmt::Write as _};

use crate::profile::{
    Frame, FrameKind, Profile,
    report::{percent, share},
};

const WIDTH: f64 = 1200.0;
const ROW: usize = 18;
const HEADING: usize = 30;

/// The width of a letter, and that of the narrowest box that is drawn.
const LETTER: f64 = 6.7;
const BOX_MIN: f64 = 0.3;

/// The boxes, each after its parent. The first one stands for the whole.
struct Tree<'a>(Vec<Branch<'a>>);

#[derive(Default)]
struct Branch<'a> {
    frame: Option<&'a Frame>,
    value: u64,
    baseline: u64,
    children: BTreeMap<String, usize>,
}

pub(super) fn draw(profile: &Profile, baseline: Option<&Profile>) -> String {
    let mut tree = Tree(vec![Branch::default()]);
    // Nodes are compared with each other, too, so a comparison has no level for them.
    let skipped = usize::from(baseline.is_some());
    tree.add(profile, skipped, |branch| &mut branch.value);
    if let Some(baseline) = baseline {
        tree.add(baseline, skipped, |branch| &mut branch.baseline);
    }
    let totals = (profile.total(), baseline.map(Profile::total));
    let (mut boxes, mut rows, mut next) = (String::new(), 1, vec![("all", 0, 0, 0)]);
    while let Some((title, index, depth, mut before)) = next.pop() {
        let Some(branch) =
            tree.0.get(index).filter(|it| share(it.value, totals.0) * WIDTH >= BOX_MIN)
        else {
            continue;
        };
        boxes +=
            &branch.drawn(title, (share(before, totals.0) * WIDTH, HEADING + depth * ROW), totals);
        rows = rows.max(depth + 1);
        for (title, child) in &branch.children {
            next.push((title, *child, depth + 1, before));
            before += tree.0.get(*child).map_or(0, |child| child.value);
        }
    }
    let (height, heading) = (HEADING + rows * ROW, escaped(&heading(profile, baseline)));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {height}\" font-family=\"monospace\" \
         font-size=\"11\">\n<title>{heading}</title>\n<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n\
         <text x=\"4\" y=\"18\" font-size=\"13\">{heading}</text>\n{boxes}</svg>\n"
    )
}

fn heading(profile: &Profile, baseline: Option<&Profile>) -> String {
    let summary = &profile.summary;
    let name = summary.title.as_ref().unwrap_or(&summary.id);
    let mut text = format!(
        "{name}: {}, {} ms from {}",
        summary.kind.as_str(),
        summary.duration_ms,
        summary.started_at
    );
    if let Some(baseline) = baseline {
        let _written = write!(
            text,
            "; red has a larger share than in {}, blue a smaller one",
            baseline.summary.id
        );
    }
    text
}

impl<'a> Tree<'a> {
    fn add(
        &mut self,
        profile: &'a Profile,
        skipped: usize,
        sum: for<'b> fn(&'b mut Branch<'a>) -> &'b mut u64,
    ) {
        for (frames, value) in profile.each() {
            let (mut index, mut frames) = (0, frames.into_iter().skip(skipped));
            loop {
                let length = self.0.len();
                let Some(branch) = self.0.get_mut(index) else { break };
                *sum(branch) += value;
                let Some(frame) = frames.next() else { break };
                index = *branch.children.entry(frame.title(profile.summary.kind)).or_insert(length);
                if index == length {
                    self.0.push(Branch { frame: Some(frame), ..Branch::default() });
                }
            }
        }
    }
}

impl Branch<'_> {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a number of letters"
    )]
    fn drawn(
        &self,
        title: &str,
        (x, y): (f64, usize),
        (total, baseline): (u64, Option<u64>),
    ) -> String {
        let width = share(self.value, total) * WIDTH;
        let mut tip = format!("{title}: {} %", percent(self.value, total));
        if let Some(baseline) = baseline {
            let _written = write!(tip, ", against {} %", percent(self.baseline, baseline));
        }
        let colour = baseline.map_or_else(
            || String::from(self.colour()),
            |baseline| colour_of_change(share(self.value, total), share(self.baseline, baseline)),
        );
        // The end of a path says most.
        let room = ((width - 6.0) / LETTER).max(0.0) as usize;
        let label: String = match title.chars().count().checked_sub(room) {
            None | Some(0) => title.to_owned(),
            Some(_) if room < 4 => String::new(),
            Some(cut) => ['…'].into_iter().chain(title.chars().skip(cut + 1)).collect(),
        };
        format!(
            "<g><title>{}</title><rect x=\"{x:.1}\" y=\"{y}\" width=\"{width:.1}\" height=\"{}\" fill=\"{colour}\" \
             stroke=\"#fff\" stroke-width=\"0.5\"/><text x=\"{:.1}\" y=\"{}\">{}</text></g>\n",
            escaped(&tip),
            ROW - 1,
            x + 3.0,
            y + 12,
            escaped(&label),
        )
    }

    fn colour(&self) -> &'static str {
        match self.frame {
            Some(frame) if frame.is_own => "#f6b26b",
            Some(frame) if frame.kind == FrameKind::Function => "#d5d9df",
            Some(frame) if frame.kind == FrameKind::Wait => "#b6d7a8",
            Some(_) | None => "#a9c6ee",
        }
    }
}

fn colour_of_change(new: f64, old: f64) -> String {
    let change = (new - old) / new.max(old).max(f64::MIN_POSITIVE);
    let hue = if change > 0.0 { 5 } else { 215 };
    format!("hsl({hue} {:.0}% {:.0}%)", change.abs() * 90.0, change.abs().mul_add(-20.0, 88.0))
}

/// XML has no way to write control characters.
fn escaped(text: &str) -> String {
    let text =
        text.replace(|it: char| it.is_control() || matches!(it, '\u{fffe}' | '\u{ffff}'), " ");
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
