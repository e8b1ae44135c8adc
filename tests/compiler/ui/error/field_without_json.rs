use arsenal_core::prelude::*;

#[derive(Debug)]
struct Money;

#[derive(Debug, thiserror::Error, OperationError)]
enum Refusal {
    #[error("the balance is too low")]
    #[problem(status = 409, fields)]
    Low { balance: Money },
}

fn main() {}
