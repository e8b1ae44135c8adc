//! Bounds the memory that the answers of all other clusters take at once.

use std::sync::Arc;

use arsenal_core::error::OperationError;
use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::RemoteErrorKind;

/// Maximum size of one answer. The export of a full trace fits.
pub(crate) const ANSWER_BYTES_MAX: usize = 64 << 20;

/// The size up to which an answer does not count against the budget. So the large answers of one cluster cannot crowd
/// out the ordinary answers of the others.
pub(super) const SMALL_ANSWER_BYTES_MAX: usize = 1 << 20;

/// The memory for the large answers of all clusters: a semaphore with one permit for each byte.
#[derive(Clone)]
pub(crate) struct AnswerBudget(Arc<Semaphore>);

impl Default for AnswerBudget {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(2 * ANSWER_BYTES_MAX)))
    }
}

impl AnswerBudget {
    /// Takes a number of bytes from the budget, until the permit is dropped. Does not wait for them.
    fn reserve(&self, bytes: usize) -> Result<OwnedSemaphorePermit, OperationError> {
        let permits = u32::try_from(bytes).unwrap_or(u32::MAX);
        Arc::clone(&self.0).try_acquire_many_owned(permits).map_err(|_exhausted| {
            OperationError::new(
                RemoteErrorKind::Unreadable.code(),
                "this node is already reading too many large answers from other clusters",
            )
        })
    }
}

/// The body of an answer, which holds its share of the budget for as long as the bytes are in memory.
pub(super) struct BudgetedBuffer {
    bytes: Vec<u8>,
    reservation: OwnedSemaphorePermit,
}

impl BudgetedBuffer {
    /// Creates an empty buffer.
    pub(super) fn new(budget: &AnswerBudget) -> Result<Self, OperationError> {
        Ok(Self { bytes: Vec::new(), reservation: budget.reserve(0)? })
    }

    /// Appends a chunk, unless the budget is exhausted.
    pub(super) fn append(
        &mut self,
        chunk: &[u8],
        budget: &AnswerBudget,
    ) -> Result<(), OperationError> {
        if self.bytes.len() + chunk.len() > SMALL_ANSWER_BYTES_MAX {
            self.reservation.merge(budget.reserve(chunk.len())?);
        }
        self.bytes.extend_from_slice(chunk);
        Ok(())
    }

    /// Returns the bytes without a copy. The reservation ends when the last of them has been sent or dropped.
    pub(super) fn into_bytes(self) -> Bytes {
        Bytes::from_owner(self)
    }
}

impl AsRef<[u8]> for BudgetedBuffer {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}
