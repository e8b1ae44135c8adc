//! Replacements for generic functions that are large, and that the compiler copies for each use.
//!
//! Copies of sorts, B-trees, tasks and JSON readers were a third of Arsenal's machine code. The replacements
//! are a little slower, so the paths of requests and messages keep the originals. `benches/budget` counts the
//! code of each crate.

use std::{
    any::Any,
    cmp::Ordering,
    marker::PhantomData,
    pin::Pin,
    task::{Context, Poll, ready},
};

/// Implements `Send` and `Sync` for a struct, and fails to compile unless each of its fields has both.
///
/// The compiler would derive them anyway, but it walks through all types that the struct reaches, and does so again for
/// each future that holds the struct. For a node that is thousands of types. An implementation ends the walk.
pub use arsenal_macros::ThreadSafe;
use serde::Deserialize;
use serde_json::Value;
use tokio::task::{JoinError, JoinHandle};

/// Fills B-trees without [`Iterator::collect`], which copies a sort and a bulk loader for each iterator.
pub trait CollectInserting: Iterator + Sized {
    /// Inserts the items into an empty map or set. The bound `FromIterator` only lets the compiler infer the items.
    fn collect_inserting<Collection>(self) -> Collection
    where
        Collection: Default + Extend<Self::Item> + FromIterator<Self::Item>,
    {
        inserted(self)
    }
}

impl<Items: Iterator> CollectInserting for Items {}

/// Returns a map or a set with these items. Use this function in place of `from` and `from_iter`.
pub fn inserted<Items: IntoIterator, Collection: Default + Extend<Items::Item>>(
    items: Items,
) -> Collection {
    let mut collection = Collection::default();
    collection.extend(items);
    collection
}

/// Returns a JSON object with these members. Use this function in place of `collect`.
pub fn json_object<Key: Into<String>, Member: Into<Value>>(
    members: impl IntoIterator<Item = (Key, Member)>,
) -> Value {
    let mut object = serde_json::Map::new();
    for (key, member) in members {
        object.insert(key.into(), member.into());
    }
    Value::Object(object)
}

/// Stable sorts that all share one copy of the algorithm.
pub trait SharedSort<T> {
    /// Sorts with a comparison, as [`slice::sort_by`] does.
    fn shared_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts in ascending order, as [`slice::sort`] does.
    fn shared_sort(&mut self)
    where
        T: Ord,
    {
        self.shared_sort_by(T::cmp);
    }

    /// Sorts by a key, as [`slice::sort_by_key`] does.
    fn shared_sort_by_key<Key: Ord>(&mut self, mut key: impl FnMut(&T) -> Key) {
        self.shared_sort_by(|left, right| key(left).cmp(&key(right)));
    }
}

impl<T> SharedSort<T> for [T] {
    #[expect(clippy::indexing_slicing, reason = "the indexes are below the length")]
    fn shared_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let order =
            sorted_indexes(self.len(), &mut |left, right| compare(&self[left], &self[right]));
        rearrange(order, &mut |left, right| self.swap(left, right));
    }
}

/// Returns the indexes below `length`, in the order of the elements that they stand for.
///
/// This function is not generic, so the program has only this one copy of the sort.
fn sorted_indexes(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..length).collect();
    indexes.sort_by(|left, right| compare(*left, *right));
    indexes
}

/// Swaps elements until each place `n` holds the element that was at `order[n]`.
#[expect(clippy::indexing_slicing, reason = "`order` has each of its own indexes once")]
fn rearrange(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        // A permutation consists of cycles. The element from `start` is swapped along its cycle until it reaches its
        // place. A finished place is marked by naming itself, so each cycle is walked once.
        let mut place = start;
        while order[place] != start {
            let source = std::mem::replace(&mut order[place], place);
            swap(place, source);
            place = source;
        }
        order[place] = place;
    }
}

/// Reads JSON from a text with serde's reader for bytes, so that no code is generated for the reader of texts.
pub fn from_json<'a, T: Deserialize<'a>>(text: &'a str) -> serde_json::Result<T> {
    serde_json::from_slice(text.as_bytes())
}

/// Starts work on a thread that may block, as [`tokio::task::spawn_blocking`] does. All callers share one type of task.
pub fn spawn_blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> BlockingTask<T> {
    let handle = spawn_erased(Box::new(|| Box::new(work())));
    BlockingTask { handle, output: PhantomData }
}

/// The result of any blocking work.
type AnyOutput = Box<dyn Any + Send>;

fn spawn_erased(work: Box<dyn FnOnce() -> AnyOutput + Send>) -> JoinHandle<AnyOutput> {
    tokio::task::spawn_blocking(work)
}

/// The future of [`spawn_blocking`]. The work goes on if this is dropped.
#[derive(Debug)]
pub struct BlockingTask<T> {
    handle: JoinHandle<AnyOutput>,
    output: PhantomData<fn() -> T>,
}

impl<T: 'static> Future for BlockingTask<T> {
    type Output = Result<T, JoinError>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let output = ready!(Pin::new(&mut self.handle).poll(context))?;
        Poll::Ready(Ok(*output
            .downcast()
            .expect("`spawn_blocking` has boxed a value of this type")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn blocking_work_returns_its_value_or_its_panic() {
        assert_eq!(spawn_blocking(|| 7).await.unwrap(), 7);
        let panicked = spawn_blocking::<()>(|| panic!("on purpose")).await;
        assert!(panicked.unwrap_err().is_panic());
    }

    #[test]
    fn a_shared_sort_is_a_stable_one() {
        // All lists of six keys from 0 to 3, each key with its place.
        for digits in 0..4_u32.pow(6) {
            let mut list: Vec<_> = (0..6).map(|place| (digits >> (2 * place) & 3, place)).collect();
            let mut expected = list.clone();
            expected.sort_by_key(|(key, _)| *key);
            list.shared_sort_by_key(|(key, _)| *key);
            assert_eq!(list, expected);
        }
    }
}
