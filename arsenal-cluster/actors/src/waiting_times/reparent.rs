//! Gives an event another parent.
//!
//! An event shows its values only to a visitor, and only for the time of one call. So the visitor takes one value, and
//! visits the event again for the next, until all of them are on the stack.

use std::{error::Error, fmt};

use tracing::{
    Event, Value,
    field::{self, Field, Visit},
    span::Id,
};

/// Calls `take` with the same event below this parent, or below none.
pub(super) fn with_parent(
    event: &Event<'_>,
    parent: Option<&Id>,
    take: &mut dyn FnMut(&Event<'_>),
) {
    Gathering { event, parent, take, values: &[], has_it: false }.run();
}

/// Looks for the value after those that it has.
struct Gathering<'a> {
    event: &'a Event<'a>,
    parent: Option<&'a Id>,
    take: &'a mut dyn FnMut(&Event<'_>),
    values: &'a [Option<&'a dyn Value>],
    has_it: bool,
}

impl Gathering<'_> {
    fn run(mut self) {
        let (event, metadata) = (self.event, self.event.metadata());
        if self.values.len() == metadata.fields().len() {
            let values = metadata.fields().value_set_all(self.values);
            return (self.take)(&Event::new_child_of(self.parent.cloned(), metadata, &values));
        }
        event.record(&mut self);
        if !self.has_it {
            self.go_on(None);
        }
    }

    fn offer(&mut self, field: &Field, value: &dyn Value) {
        if field.index() == self.values.len() && !self.has_it {
            self.has_it = true;
            self.go_on(Some(value));
        }
    }

    fn go_on(&mut self, value: Option<&dyn Value>) {
        let values = [self.values, &[value]].concat();
        let (event, parent) = (self.event, self.parent);
        Gathering { event, parent, take: self.take, values: &values, has_it: false }.run();
    }
}

macro_rules! offer {
    ($($function:ident: $type:ty),*) => {$(
        fn $function(&mut self, field: &Field, value: $type) {
            self.offer(field, &value);
        }
    )*};
}

impl Visit for Gathering<'_> {
    offer! {
        record_f64: f64, record_i64: i64, record_u64: u64, record_i128: i128, record_u128: u128, record_bool: bool,
        record_str: &str, record_bytes: &[u8], record_error: &(dyn Error + 'static)
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.offer(field, &field::debug(value));
    }
}
