//! A compact and exact set of visited states, using tree compression.
//!
//! Every part of a state is interned as a number, and so is every pair of numbers. A state is the number at
//! the root of the binary tree over its parts. Interning is injective, so equal numbers mean equal states. A
//! state that differs from a known one in one part costs only a few pairs.

use super::encoding::Encoded;

/// The set of simulation states that a sweep has visited, each with a small number (tag) that says how it was
/// reached.
#[derive(Debug, Clone, Default)]
pub(crate) struct Visited {
    chunk_interner: BytesInterner,
    pair_interner: PairInterner,
    tagged_states: PairInterner,
}

impl Visited {
    /// Marks a simulation state as visited under `tag`, a number with which the caller keeps visits of the
    /// same state apart. Returns whether this combination of state and tag is new.
    pub(crate) fn insert(&mut self, state: &Encoded, tag: u32) -> bool {
        let number = self.intern(state);
        self.tagged_states.intern(number, tag).1
    }

    /// Interns an encoded state and returns its number, without adding it to the visited set.
    pub(super) fn intern(&mut self, state: &Encoded) -> u32 {
        let mut numbers: Vec<u32> = state.parts().map(|part| self.chunk_interner.intern(part)).collect();
        while numbers.len() > 1 {
            let half = |pair: &[u32]| match *pair {
                [one, other] => self.pair_interner.intern(one, other).0,
                _ => pair[0],
            };
            numbers = numbers.chunks(2).map(half).collect();
        }
        numbers[0]
    }

    /// Returns whether a simulation state was marked as visited under any of the given tags; see
    /// [`Self::insert`].
    pub(crate) fn contains(&self, state: &Encoded, tag: &[u32]) -> bool {
        let seen = |known| tag.iter().any(|tag| self.tagged_states.find(known, *tag).is_ok());
        self.find_id(state).is_some_and(seen)
    }

    fn find_id(&self, state: &Encoded) -> Option<u32> {
        let mut numbers: Vec<u32> =
            state.parts().map(|part| self.chunk_interner.find_id(part)).collect::<Option<_>>()?;
        while numbers.len() > 1 {
            let half = |pair: &[u32]| match *pair {
                [one, other] => self.pair_interner.find(one, other).ok(),
                _ => Some(pair[0]),
            };
            numbers = numbers.chunks(2).map(half).collect::<Option<_>>()?;
        }
        Some(numbers[0])
    }

    /// Returns the number of visited states. A state that was reached in several ways counts once for each of
    /// its tags.
    pub(crate) fn len(&self) -> usize {
        self.tagged_states.pairs.len()
    }

    /// Returns the memory used by the set, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.chunk_interner.memory_bytes()
            + self.pair_interner.memory_bytes()
            + self.tagged_states.memory_bytes()
    }
}

/// An open-addressing hash table of indexes, at most three quarters full. A slot holds an index plus one, or
/// zero if it is empty.
#[derive(Debug, Clone, Default)]
struct HashSlots(Vec<u32>);

impl HashSlots {
    /// Returns the stored index that satisfies `is_match`, or else the empty slot where it belongs.
    fn find(&self, hash: u64, is_match: impl Fn(u32) -> bool) -> Result<u32, usize> {
        let mask = self.0.len().wrapping_sub(1);
        let mut slot = (hash >> 32) as usize & mask;
        loop {
            match self.0.get(slot) {
                None => return Err(0),
                Some(0) => return Err(slot),
                Some(number) if is_match(number - 1) => return Ok(number - 1),
                Some(_) => slot = (slot + 1) & mask,
            }
        }
    }

    /// Makes room for one more than `count` entries. Returns whether the table was rehashed.
    fn reserve(&mut self, count: usize, hash_of: impl Fn(u32) -> u64) -> bool {
        if (count + 1) * 4 <= self.0.len() * 3 {
            return false;
        }
        let size = (self.0.len() * 2).max(64);
        self.0 = vec![0; size];
        for number in 0..u32::try_from(count).expect("numbers are 32 bits") {
            let slot = self.find(hash_of(number), |_| false).expect_err("nothing is recognized");
            self.0[slot] = number + 1;
        }
        true
    }
}

const HASH_MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

fn hash_pair(one: u32, other: u32) -> u64 {
    let mixed = (u64::from(one) << 32 | u64::from(other)).wrapping_mul(HASH_MULTIPLIER);
    (mixed ^ mixed >> 29).wrapping_mul(HASH_MULTIPLIER)
}

fn hash_bytes(bytes: &[u8]) -> u64 {
    let mut hash = bytes.len() as u64;
    for chunk in bytes.chunks(8) {
        let mut word = [0; 8];
        word[..chunk.len()].copy_from_slice(chunk);
        hash = (hash.rotate_left(5) ^ u64::from_le_bytes(word)).wrapping_mul(HASH_MULTIPLIER);
    }
    (hash ^ hash >> 29).wrapping_mul(HASH_MULTIPLIER)
}

/// An interner for pairs of numbers.
#[derive(Debug, Clone, Default)]
pub(super) struct PairInterner {
    pairs: Vec<(u32, u32)>,
    slots: HashSlots,
}

impl PairInterner {
    /// Returns the id of a pair, or else the empty slot where it belongs.
    pub(super) fn find(&self, one: u32, other: u32) -> Result<u32, usize> {
        self.slots.find(hash_pair(one, other), |number| self.pairs[number as usize] == (one, other))
    }

    /// Interns a pair, and returns its id and whether it is new.
    pub(super) fn intern(&mut self, one: u32, other: u32) -> (u32, bool) {
        match self.find(one, other) {
            Ok(number) => (number, false),
            Err(slot) => {
                let pairs = &self.pairs;
                let hash_of = |number: u32| hash_pair(pairs[number as usize].0, pairs[number as usize].1);
                let moved = self.slots.reserve(pairs.len(), hash_of);
                let slot = if moved { self.find(one, other).expect_err("it is new") } else { slot };
                let number = u32::try_from(self.pairs.len()).expect("memory ends before 32 bits do");
                self.slots.0[slot] = number + 1;
                self.pairs.push((one, other));
                (number, true)
            }
        }
    }

    /// Returns the memory used by the interner, in bytes.
    pub(super) fn memory_bytes(&self) -> usize {
        self.pairs.len() * 8 + self.slots.0.len() * 4
    }
}

/// An interner for byte strings.
#[derive(Debug, Clone, Default)]
struct BytesInterner {
    bytes: Vec<u8>,
    end_offsets: Vec<usize>,
    slots: HashSlots,
}

impl BytesInterner {
    fn get(&self, number: u32) -> &[u8] {
        let number = number as usize;
        let start = if number == 0 { 0 } else { self.end_offsets[number - 1] };
        &self.bytes[start..self.end_offsets[number]]
    }

    fn find(&self, part: &[u8]) -> Result<u32, usize> {
        self.slots.find(hash_bytes(part), |number| self.get(number) == part)
    }

    fn find_id(&self, part: &[u8]) -> Option<u32> {
        self.find(part).ok()
    }

    fn intern(&mut self, part: &[u8]) -> u32 {
        match self.find(part) {
            Ok(number) => number,
            Err(slot) => {
                let mut slots = std::mem::take(&mut self.slots);
                let moved = slots.reserve(self.end_offsets.len(), |number| hash_bytes(self.get(number)));
                self.slots = slots;
                let slot = if moved { self.find(part).expect_err("it is new") } else { slot };
                let number = u32::try_from(self.end_offsets.len()).expect("memory ends before 32 bits do");
                self.slots.0[slot] = number + 1;
                self.bytes.extend_from_slice(part);
                self.end_offsets.push(self.bytes.len());
                number
            }
        }
    }

    fn memory_bytes(&self) -> usize {
        self.bytes.len() + self.end_offsets.len() * 8 + self.slots.0.len() * 4
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn byte_strings_and_pairs_have_one_number_each_however_many_there_are() {
        let mut interned = BytesInterner::default();
        let mut pairs = PairInterner::default();
        let mut seen = BTreeSet::new();
        for round in 0..2 {
            for index in 0..5000u32 {
                let text = format!("{}", index % 1234);
                let number = interned.intern(text.as_bytes());
                assert_eq!(interned.get(number), text.as_bytes());
                let (a, b) = (index % 71, index / 71);
                assert_eq!(pairs.intern(a, b).1, seen.insert((a, b)), "round {round}");
                assert_eq!(pairs.find(a, b), Ok(pairs.intern(a, b).0));
            }
        }
        assert_eq!((interned.end_offsets.len(), pairs.pairs.len()), (1234, seen.len()));
        assert!(interned.find_id(b"nowhere").is_none());
    }
}
