use arsenal_core::prelude::*;

#[derive(Debug, thiserror::Error, OperationError)]
enum Refusal {
    #[error("unnamed")]
    #[problem(status = 409, fields)]
    Unnamed(u8),
    #[error("reserved")]
    #[problem(status = 409, fields)]
    Reserved { status: u8 },
}

fn main() {}
