//! `range(…)` on the number types of other crates, such as `Decimal` and `BigInt`, for which a program cannot implement
//! [`RangeValue`].
//!
//! A type that can be multiplied with itself is taken for a number, and is compared by the digits that it displays. The
//! expansion chooses between the traits of this file as it chooses an inspector: see [`Probe`].

use std::{cmp::Ordering, fmt::Display, ops::Mul};

use super::{
    inspect::Probe,
    patch::Patch,
    rules::{Numeric, RangeValue},
};

/// First choice: the type knows its number.
pub trait ByRangeValue<T> {
    /// Returns the number; `None` if there is nothing to check.
    fn numeric<Written>(&self, value: &T) -> Option<Numeric>;
}

impl<T: RangeValue> ByRangeValue<T> for &&Probe<T> {
    #[inline]
    fn numeric<Written>(&self, value: &T) -> Option<Numeric> {
        value.numeric()
    }
}

/// Second choice: the type displays its number.
pub trait ByDigits<T, Wrappers> {
    /// Returns the number; `None` if there is nothing to check.
    fn numeric<Written>(&self, value: &T) -> Option<Numeric>;
}

impl<T: ForeignNumber<Wrappers>, Wrappers> ByDigits<T, Wrappers> for &Probe<T> {
    fn numeric<Written>(&self, value: &T) -> Option<Numeric> {
        value.digits().as_deref().map(numeric_of)
    }
}

/// Last choice: the type is no number. The bound makes the compiler say so, at the type that the user has written.
pub trait ByNoNumber<T> {
    /// Never compiles.
    fn numeric<Written: RangeValue>(&self, _value: &T) -> Option<Numeric> {
        None
    }
}

impl<T> ByNoNumber<T> for Probe<T> {}

/// A number of another crate, or an optional one. `Wrappers` only keeps the implementations from overlapping.
pub trait ForeignNumber<Wrappers> {
    /// Returns the number as it is displayed; `None` if there is nothing to check.
    fn digits(&self) -> Option<String>;
}

impl<T: Mul + Display> ForeignNumber<()> for T {
    fn digits(&self) -> Option<String> {
        Some(self.to_string())
    }
}

impl<T: ForeignNumber<Wrappers>, Wrappers> ForeignNumber<(Wrappers,)> for Option<T> {
    fn digits(&self) -> Option<String> {
        self.as_ref()?.digits()
    }
}

impl<T: ForeignNumber<Wrappers>, Wrappers> ForeignNumber<(Wrappers,)> for Patch<T> {
    fn digits(&self) -> Option<String> {
        self.as_option()?.digits()
    }
}

/// Returns a number that compares with bounds as the digits do. Text that is no number breaks every range.
pub(crate) fn numeric_of(digits: &str) -> Numeric {
    let plain = plain(digits);
    if let Ok(whole) = plain.parse() {
        return Numeric::Signed(whole);
    }
    let nearest: f64 = digits.parse().unwrap_or(f64::NAN);
    let is_decimal = plain.bytes().all(|byte| byte.is_ascii_digit() || b"-.".contains(&byte));
    if !is_decimal || !nearest.is_finite() {
        return Numeric::Float(nearest);
    }
    // 100.00000000000000000001 must not be rounded to a maximum of 100.
    let by_magnitude = compare_magnitudes(plain, &nearest.to_string());
    let order = if plain.starts_with('-') { by_magnitude.reverse() } else { by_magnitude };
    Numeric::Float(match order {
        Ordering::Less => nearest.next_down(),
        Ordering::Equal => nearest,
        Ordering::Greater => nearest.next_up(),
    })
}

/// Removes the zeros at the end of a fraction.
fn plain(digits: &str) -> &str {
    let has_fraction = digits.contains('.') && !digits.contains(['e', 'E']);
    if has_fraction { digits.trim_end_matches('0').trim_end_matches('.') } else { digits }
}

/// Compares two plain decimal numbers without their signs.
fn compare_magnitudes(first: &str, second: &str) -> Ordering {
    fn sort_key(digits: &str) -> (usize, &str, &str) {
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        let whole = whole.trim_start_matches(['-', '0']);
        (whole.len(), whole, fraction)
    }
    sort_key(first).cmp(&sort_key(second))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{decode::rules::in_range, spec::Number};

    #[test]
    fn digits_beyond_a_float_count() {
        let fits = |digits: &str| {
            in_range(numeric_of(digits), Some(Number::Float(-0.1)), Some(Number::Integer(100)))
        };
        for inside in ["100", "100.000", "99.99999999999999999999", "-0.10", "0.00", "1e1"] {
            assert!(fits(inside), "{inside}");
        }
        for outside in ["100.00000000000000000001", "-0.10000000000000000001", "1.0e30", "1/2", ""]
        {
            assert!(!fits(outside), "{outside}");
        }
        assert!(!fits(&"9".repeat(400)));
    }
}
