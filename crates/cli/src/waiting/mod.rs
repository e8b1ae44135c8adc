//! Waiting for a request or a run: Ctrl-C ends the wait, and a terminal shows a spinner or a progress bar meanwhile.

mod stop_signals;

use std::time::Duration;

use arsenal_client::RunProgress;
use indicatif::{ProgressBar, ProgressStyle};
use tokio::time::sleep;

pub(crate) use self::stop_signals::StopSignals;
use crate::{
    error::{Exit, Failure},
    harmless::plain,
};

/// The time after which a request gets a spinner. For a quicker request, it would only flicker.
const SPINNER_DELAY: Duration = Duration::from_millis(400);

/// The time between two frames of a spinner.
const FRAME_INTERVAL: Duration = Duration::from_millis(100);

/// The longest time in which no byte of a file is sent or received. A file as a whole may take any time.
pub(crate) const STALL_MAX: Duration = Duration::from_mins(1);

/// Waits for some work. If the user presses Ctrl-C first, drops the work and returns the failure `Interrupted`.
pub(crate) async fn unless_interrupted<T>(
    work: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    tokio::select! {
        // The work is polled first, so the handler of Ctrl-C is installed only once the work waits. While the work
        // blocks before that, as on reading standard input, Ctrl-C ends the program in the usual way.
        biased;
        result = work => result,
        _ = tokio::signal::ctrl_c() => Err(Failure::new(Exit::Interrupted, "")),
    }
}

/// Waits for a request. If that takes long, shows a spinner with `label`, the elapsed time and the `timeout`.
pub(crate) async fn with_spinner<T>(
    label: &str,
    timeout: Duration,
    request: impl Future<Output = T>,
) -> T {
    let mut request = std::pin::pin!(request);
    tokio::select! {
        answer = &mut request => return answer,
        () = sleep(SPINNER_DELAY) => {}
    }
    let _spinner = if timeout.is_zero() {
        Bar::new(label)
    } else {
        Bar::new(&format!("{label} (at most {} s)", timeout.as_secs_f32()))
    };
    request.await
}

/// A line on standard error that shows the progress of some work, until it is dropped. Only a terminal shows it.
#[derive(Debug)]
pub(crate) struct Bar(ProgressBar);

impl Bar {
    /// Shows a spinner with this label.
    pub(crate) fn new(label: &str) -> Self {
        let bar = Self(ProgressBar::new_spinner().with_prefix(plain(label)));
        bar.show(&RunProgress::default());
        bar.0.enable_steady_tick(FRAME_INTERVAL);
        bar
    }

    /// Shows the progress of a run: a bar if its total is known, else a counter or only the spinner.
    pub(crate) fn show(&self, progress: &RunProgress) {
        let amount = match (progress.done, progress.total) {
            (Some(_), Some(_)) => " [{bar:20}] {pos}/{len}",
            (Some(_), None) => " {pos}",
            (None, _) => "",
        };
        let template = format!("{{spinner}} {{prefix}}{amount} {{elapsed}} {{wide_msg}}");
        if let Ok(style) = ProgressStyle::with_template(&template) {
            self.0.set_style(style.progress_chars("=> "));
        }
        self.0.set_length(progress.total.unwrap_or_default());
        self.0.set_position(progress.done.unwrap_or_default());
        self.0.set_message(plain(progress.step.as_deref().unwrap_or_default()));
    }

    /// Shows the bytes of a file that is sent or received: as a bar if its `length` is known, else as a counter.
    pub(crate) fn of_bytes(label: &str, length: Option<u64>) -> Self {
        let amount =
            if length.is_some() { "[{bar:20}] {bytes}/{total_bytes} {eta}" } else { "{bytes}" };
        let template = format!("{{spinner}} {{prefix}} {amount} {{bytes_per_sec}}");
        let bar = ProgressBar::new(length.unwrap_or_default()).with_prefix(plain(label));
        if let Ok(style) = ProgressStyle::with_template(&template) {
            bar.set_style(style.progress_chars("=> "));
        }
        bar.enable_steady_tick(FRAME_INTERVAL);
        Self(bar)
    }

    /// Adds bytes to those that are shown.
    pub(crate) fn add_bytes(&self, count: usize) {
        self.0.inc(count as u64);
    }

    /// Returns the number of bytes that have been added.
    pub(crate) fn bytes(&self) -> u64 {
        self.0.position()
    }
}

impl Drop for Bar {
    fn drop(&mut self) {
        self.0.finish_and_clear();
    }
}
