//! The rules for the kinds of records that every node has: silences, thresholds and tokens.

use std::{collections::BTreeSet, sync::Arc};

use arsenal_access::tokens::{TOKEN, TokenRecord, check_name};
use arsenal_core::{
    clock::WallClock,
    decode::{Misread, read_value},
    health::Threshold,
};
use arsenal_node::{
    alerts::{SILENCE, Silence},
    health::{THRESHOLD, ThresholdKey, ThresholdName},
};
use serde_json::{Map, Value};

use super::{Mistakes, RecordKind, fields, reads};

/// Returns the rules for the kinds of records that belong to no tool.
pub(in crate::voters) fn kinds_of_node(clock: WallClock) -> [Arc<dyn RecordKind>; 3] {
    [
        Arc::new(Silences { clock, fields: fields::<Silence>() }),
        Arc::new(Thresholds { fields: fields::<Threshold>() }),
        Arc::new(Tokens { fields: fields::<TokenRecord>() }),
    ]
}

/// The rules for silences.
struct Silences {
    clock: WallClock,
    fields: BTreeSet<String>,
}

impl RecordKind for Silences {
    fn kind(&self) -> &'static str {
        SILENCE
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        if name.is_empty() || !name.chars().all(|character| character.is_ascii_alphanumeric()) {
            return Err(String::from("the id of a silence consists of letters and digits"));
        }
        Ok(())
    }

    fn check_readable(&self, _name: &str, value: &str) -> Result<(), String> {
        reads::<Silence>(value)
    }

    fn check(
        &self,
        _name: &str,
        value: &str,
        object: &Map<String, Value>,
        mistakes: &mut Mistakes,
    ) {
        mistakes.unknown("", object, &self.fields);
        if let Some(silence) = mistakes.read::<Silence>(value) {
            mistakes.extend(&silence.violations(self.clock.millis()));
        }
    }
}

/// The rules for thresholds that an operator has changed.
struct Thresholds {
    fields: BTreeSet<String>,
}

impl RecordKind for Thresholds {
    fn kind(&self) -> &'static str {
        THRESHOLD
    }

    fn check_readable(&self, name: &str, value: &str) -> Result<(), String> {
        match threshold_name(name) {
            Ok(_) => reads::<Threshold>(value),
            // A later release may have more thresholds.
            Err(_) => Ok(()),
        }
    }

    fn check(&self, name: &str, value: &str, object: &Map<String, Value>, mistakes: &mut Mistakes) {
        mistakes.unknown("", object, &self.fields);
        match (threshold_name(name), mistakes.read(value)) {
            (Err(unknown), _) => mistakes.add("/name", unknown),
            (Ok(name), Some(threshold)) => mistakes.refused(name.check(threshold)),
            (Ok(_), None) => {}
        }
    }
}

/// Parses the name of a threshold as a request would, so that the error lists the valid names.
fn threshold_name(record: &str) -> Result<ThresholdName, String> {
    if record.contains(':') {
        return record.parse().map(|key: ThresholdKey| key.name);
    }
    read_value(Value::from(record).to_string().as_bytes())
        .map_err(|unknown: Misread| unknown.message)
}

/// The rules for named tokens.
struct Tokens {
    fields: BTreeSet<String>,
}

impl RecordKind for Tokens {
    fn kind(&self) -> &'static str {
        TOKEN
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        check_name(name).map_err(String::from)
    }

    fn check_readable(&self, _name: &str, value: &str) -> Result<(), String> {
        reads::<TokenRecord>(value)
    }

    fn check(
        &self,
        _name: &str,
        value: &str,
        object: &Map<String, Value>,
        mistakes: &mut Mistakes,
    ) {
        mistakes.unknown("", object, &self.fields);
        if mistakes.read::<TokenRecord>(value).is_some_and(|record| !record.is_well_formed()) {
            mistakes.add("/value", "has no valid `id` and `hash`");
        }
    }
}
