//! The quick form of a fuzz target: its samples, and mutations of them that follow from a seed.

use std::{env, panic::catch_unwind};

/// The number of mutated inputs for each target.
const ROUNDS: usize = 4_000;

/// The maximum number of changes to a sample. After more, hardly any input gets past the first check.
const CHANGES_MAX: usize = 3;

/// Separators and escapes of the formats, and the limits of their numbers.
const PIECES: &[u8] =
    b"\0 \x01 \x80 \xff \xff\xff\xff\xff \xff\xff\xff\xff\xff\xff\xff\xff\xff\x01 \xc3\xa9 \n \
    % %ff %2F + & = , . - / # @ \" \\ \\u0061 [ { null .0 e1 e999 18446744073709551616";

/// Runs a fuzz target, which returns true if its parser has accepted the input. `ARSENAL_SEED` chooses other inputs.
///
/// Panics if the target does, if it refuses a sample, or if it gives the same answer to all mutations: it would then
/// pass without testing anything.
pub fn fuzz(samples: &[impl AsRef<[u8]>], target: fn(&[u8]) -> bool) {
    let samples: Vec<&[u8]> = samples.iter().map(AsRef::as_ref).collect();
    let accepts = |input: &[u8]| {
        let outcome = catch_unwind(|| target(input)).ok();
        assert!(outcome.is_some(), "the target panics on b\"{}\"", input.escape_ascii());
        outcome == Some(true)
    };
    for sample in &samples {
        assert!(accepts(sample), "the sample b\"{}\" is refused", sample.escape_ascii());
    }
    let seed = env::var("ARSENAL_SEED").map_or(0, |seed| seed.parse().expect("a seed is a number"));
    let pieces = PIECES.split(|byte| *byte == b' ').collect();
    let mut mutator = Mutator { random: Random(seed), samples, pieces };
    let accepted = (0..ROUNDS).filter(|_| accepts(&mutator.input())).count();
    assert!((1..ROUNDS).contains(&accepted), "{accepted} of {ROUNDS} mutations are accepted");
}

struct Mutator<'a> {
    random: Random,
    samples: Vec<&'a [u8]>,
    pieces: Vec<&'a [u8]>,
}

impl Mutator<'_> {
    fn input(&mut self) -> Vec<u8> {
        let mut input = self.random.one_of(&self.samples).to_vec();
        for _ in 0..=self.random.below(CHANGES_MAX) {
            self.change(&mut input);
        }
        input
    }

    fn change(&mut self, input: &mut Vec<u8>) {
        let random = &mut self.random;
        let at = random.below(input.len() + 1);
        let (piece, other) = (random.one_of(&self.pieces), random.one_of(&self.samples));
        let (removed, inserted) = match random.below(6) {
            0 => (1, vec![input.get(at).unwrap_or(&0) ^ (1_u8 << random.below(8))]),
            1 => (piece.len(), piece.to_vec()),
            2 => (0, piece.to_vec()),
            3 => (1 + random.below(8), Vec::new()),
            4 => (input.len(), Vec::new()),
            _ => {
                let part = other.iter().skip(random.below(other.len() + 1));
                (0, part.take(1 + random.below(32)).copied().collect())
            }
        };
        input.splice(at..input.len().min(at + removed), inserted);
    }
}

/// Knuth's linear congruential generator. With one of a library, an update could change the inputs.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).expect("31 bits fit") % bound
    }

    fn one_of<'a>(&mut self, all: &[&'a [u8]]) -> &'a [u8] {
        all.get(self.below(all.len())).expect("the index is below the length")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic(expected = "the target panics on b\"")]
    fn a_parser_that_trusts_a_length_fails() {
        fuzz(&[b"\x02ab"], |input| {
            input
                .split_first()
                .is_some_and(|(length, rest)| rest[..usize::from(*length)].is_ascii())
        });
    }

    #[test]
    #[should_panic(expected = "is refused")]
    fn a_target_that_refuses_its_sample_fails() {
        fuzz(&["a"], <[u8]>::is_empty);
    }

    #[test]
    #[should_panic(expected = "mutations are accepted")]
    fn a_target_that_accepts_everything_fails() {
        fuzz(&["a"], |_| true);
    }
}
