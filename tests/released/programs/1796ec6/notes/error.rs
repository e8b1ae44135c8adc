//! The errors of the operations. Each case has a status, a code and an entry in the documentation.

use arsenal::OperationError;
use rusqlite::ErrorCode;

#[derive(Debug, thiserror::Error, OperationError)]
pub(crate) enum NoteError {
    /// There is no note with this id.
    #[error("there is no note {0}")]
    #[problem(status = 404)]
    NoSuchNote(u32),
    /// Another note has this title.
    #[error("another note has this title")]
    #[problem(status = 409)]
    TitleTaken,
    /// The cursor is not one of this list.
    #[error("the cursor is not from a page of notes")]
    #[problem(status = 422)]
    UnknownCursor,
    /// Clients get a 500, and the log gets the reason.
    #[error(transparent)]
    #[problem(transparent)]
    Internal(OperationError),
}

impl From<rusqlite::Error> for NoteError {
    fn from(error: rusqlite::Error) -> Self {
        let is_taken = error.sqlite_error_code() == Some(ErrorCode::ConstraintViolation);
        if is_taken {
            Self::TitleTaken
        } else {
            Self::Internal(OperationError::internal().because(error))
        }
    }
}
