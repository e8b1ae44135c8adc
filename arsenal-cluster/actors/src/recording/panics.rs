//! The source locations of panics. ractor passes on the message of a panic, but not its location.

use std::{cell::RefCell, panic, sync::Once};

/// Maximum number of characters that are kept of an error text from the program.
pub(crate) const ERROR_CHARS_MAX: usize = 1000;

/// The message and the location of a panic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Panicked {
    pub(crate) message: String,
    /// File, line and column. Unknown if the program has replaced the panic hook since.
    pub(crate) location: Option<String>,
}

thread_local! {
    static LAST: RefCell<Option<Panicked>> = const { RefCell::new(None) };
}

/// Records panics from now on, before the program's own panic hook runs.
pub(crate) fn note_panics() {
    static NOTED: Once = Once::new();
    NOTED.call_once(|| {
        let next = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            let payload = info.payload();
            let text = payload.downcast_ref::<&str>().copied();
            let text = text.or_else(|| payload.downcast_ref::<String>().map(String::as_str));
            let message = shortened(text.unwrap_or("panic without a message"));
            let location = info.location().map(ToString::to_string);
            // The thread may be ending.
            let _noted = LAST.try_with(|last| last.replace(Some(Panicked { message, location })));
            next(info);
        }));
    });
}

/// Takes the panic that unwinds this thread. Another call does not return it again.
pub(crate) fn last() -> Panicked {
    let last = LAST.try_with(RefCell::take).ok().flatten();
    last.unwrap_or_else(|| Panicked { message: String::from("unknown panic"), location: None })
}

/// Returns the text, cut after [`ERROR_CHARS_MAX`] characters.
#[doc(hidden)]
pub fn shortened(text: &str) -> String {
    match text.char_indices().nth(ERROR_CHARS_MAX) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.to_owned(),
    }
}
