//! Fuzzes the digits that number types of other crates display.

use crate::decode::{Numeric, numeric_of};

crate::fuzz_target!(decimals, ["100.00", "-0.10000000000000000001", "12.5", "1.5e3"], |input| {
    let digits = String::from_utf8_lossy(input);
    let nearest = digits.parse::<f64>().ok().filter(|nearest| nearest.is_finite());
    match (numeric_of(&digits), nearest) {
        (Numeric::Float(read), Some(nearest)) => {
            assert!((nearest.next_down()..=nearest.next_up()).contains(&read), "{read}");
        }
        (Numeric::Signed(whole), Some(nearest)) => {
            assert_eq!(whole.to_string().parse(), Ok(nearest));
        }
        _ => return false,
    }
    true
});
