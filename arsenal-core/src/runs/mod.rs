//! The operations that list, follow and cancel the runs of long operations. A program has them only
//! if it has a long operation.
//!
//! They run `here`, and pass a request on to the node that the id names. A target would answer for a
//! dead node with `ran: no`, which is true of the request, and says nothing about the run.

mod cancel;
mod find;
mod inspect;
mod list;
