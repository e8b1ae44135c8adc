//! The errors of the operations. Each names its `subject`, from which `contract` words the answer.

use arsenal::{OperationError, error::Code};
use rusqlite::ErrorCode;

/// The result of an operation, or of a query.
pub(crate) type Result<T, E = ConduitError> = std::result::Result<T, E>;

#[derive(Debug, thiserror::Error, OperationError)]
pub(crate) enum ConduitError {
    /// The e-mail address or the password is wrong.
    #[error("the e-mail address or the password is wrong")]
    #[problem(status = 401, fields)]
    WrongCredentials { subject: &'static str },
    /// The caller is not the author.
    #[error("only the author may change this {subject}")]
    #[problem(status = 403, fields)]
    NotTheAuthor { subject: &'static str },
    /// The resource does not exist.
    #[error("there is no such {subject}")]
    #[problem(status = 404, fields)]
    NotFound { subject: &'static str },
    /// A value that must be unique is in use.
    #[error("this {subject} is in use")]
    #[problem(status = 409, fields)]
    Taken { subject: &'static str },
    /// An error with one of Arsenal's codes.
    #[error(transparent)]
    #[problem(transparent)]
    Other(#[from] OperationError),
}

impl ConduitError {
    /// Returns a 500. Only the log gets the reason.
    pub(crate) fn internal(reason: impl std::error::Error + Send + Sync + 'static) -> Self {
        OperationError::internal().because(reason).into()
    }
}

impl From<rusqlite::Error> for ConduitError {
    fn from(error: rusqlite::Error) -> Self {
        if error.sqlite_error_code() == Some(ErrorCode::DatabaseBusy) {
            let detail = "the database is busy; nothing was changed";
            return OperationError::new(Code::Overloaded, detail).because(error).into();
        }
        Self::internal(error)
    }
}
