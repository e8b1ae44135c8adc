use arsenal_core::{answer::*, prelude::*};

/// Answers.
#[operation(post, "/a", long)]
async fn long() -> Result<Redirect, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b", target = all_nodes)]
async fn of_all() -> Result<Redirect, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/c", stream)]
async fn events() -> impl Stream<Item = Result<Redirect, OperationError>> {
    futures_util::stream::empty()
}

/// Answers.
#[operation(get, "/d", call)]
async fn called() -> Result<Redirect, OperationError> {
    Err(OperationError::internal())
}

fn main() {}
