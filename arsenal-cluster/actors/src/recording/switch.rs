//! The variable that switches observing off in a program that was built with it.

use std::{env, sync::LazyLock};

/// The name of the variable.
#[doc(hidden)]
pub const DISABLED_VARIABLE: &str = "ARSENAL_DISABLED";

/// Returns true if observing is switched off. The variable is read once, so that all actors are treated alike.
#[doc(hidden)]
#[inline]
pub fn is_disabled() -> bool {
    static IS_DISABLED: LazyLock<bool> = LazyLock::new(|| {
        // Whoever sets the variable in an emergency must not fail by its spelling.
        let value = env::var(DISABLED_VARIABLE).unwrap_or_default().to_ascii_lowercase();
        !["", "0", "false", "no", "off"].contains(&value.trim())
    });
    *IS_DISABLED
}
