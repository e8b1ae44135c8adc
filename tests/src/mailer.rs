//! A component that fails once, and is not restarted by its node.

use std::sync::atomic::{AtomicBool, Ordering};

use arsenal_cluster::component::{Component, ComponentError, ComponentNode, Restarts};

/// The variable of the environment that gives a node this component.
pub(crate) const VARIABLE: &str = "TEST_MAILER";

#[derive(Default)]
pub(crate) struct Mailer {
    has_failed: AtomicBool,
}

impl Component for Mailer {
    fn name(&self) -> &'static str {
        "mailer"
    }

    async fn run(&self, _: &ComponentNode) -> Result<(), ComponentError> {
        if self.has_failed.swap(true, Ordering::Relaxed) {
            return std::future::pending().await;
        }
        Err("the mail server has hung up".into())
    }

    fn restarts(&self) -> Restarts {
        Restarts { in_a_row: 0, ..Restarts::default() }
    }
}
