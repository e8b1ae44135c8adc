//! Replacements for generic functions that are large, and that the compiler copies for each use.
//!
//! Copies of sorts, B-trees, tasks and JSON readers were a third of Arsenal's machine code. What is here is a little
//! slower, so the paths of requests and messages keep the originals. `benches/budget` counts the code of each crate.

use std::cmp::Ordering;

/// Implements `Send` and `Sync` for a struct, and fails to compile unless each of its fields has both.
///
/// The compiler would derive them anyway, but it walks through all types that the struct reaches, and does so again for
/// each future that holds the struct. For a node that is thousands of types. An implementation ends the walk.
pub use arsenal_macros::ThreadSafe;
use serde::Deserialize;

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

/// Returns a map or a set with these items. It stands for `from` and `from_iter`.
pub fn inserted<Items: IntoIterator, Collection: Default + Extend<Items::Item>>(
    items: Items,
) -> Collection {
    let mut collection = Collection::default();
    collection.extend(items);
    collection
}

/// Stable sorts that all share one copy of the algorithm.
pub trait SharedSort<T> {
    /// The same as [`slice::sort_by`].
    fn shared_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// The same as [`slice::sort`].
    fn shared_sort(&mut self)
    where
        T: Ord,
    {
        self.shared_sort_by(T::cmp);
    }

    /// The same as [`slice::sort_by_key`].
    fn shared_sort_by_key<Key: Ord>(&mut self, mut key: impl FnMut(&T) -> Key) {
        self.shared_sort_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> SharedSort<T> for [T] {
    #[expect(clippy::indexing_slicing, reason = "the indexes are below the length")]
    fn shared_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let order = sorted_indexes(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        rearrange(order, &mut |one, other| self.swap(one, other));
    }
}

fn sorted_indexes(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..length).collect();
    indexes.sort_by(|one, other| compare(*one, *other));
    indexes
}

/// Swaps elements until each place has the one that `order` names for it.
#[expect(clippy::indexing_slicing, reason = "`order` has each of its own indexes once")]
fn rearrange(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        // The element from `start` travels along its cycle. A place that is done names itself.
        let mut place = start;
        while order[place] != start {
            let source = std::mem::replace(&mut order[place], place);
            swap(place, source);
            place = source;
        }
        order[place] = place;
    }
}

/// Reads JSON from a text with the reader for bytes, so that a type needs only that one.
///
/// # Errors
/// The text is not JSON, or not of this type.
pub fn from_json<'a, T: Deserialize<'a>>(text: &'a str) -> serde_json::Result<T> {
    serde_json::from_slice(text.as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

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
