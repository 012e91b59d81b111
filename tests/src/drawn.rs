//! Choices made from bytes: a fuzzer's, or those of a seed.

/// Bytes that are the same for a seed on every computer (SplitMix64).
pub fn bytes(seed: u64, count: usize) -> Vec<u8> {
    let mixed = |number: u64| {
        let state = (seed << 20 | number).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let state = (state ^ state >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        ((state ^ state >> 27).wrapping_mul(0x94d0_49bb_1331_11eb) >> 56) as u8
    };
    (1..=count as u64).map(mixed).collect()
}

/// Takes numbers from a list; when it is used up, takes zeros.
pub(crate) struct Genes<'a>(pub(crate) std::slice::Iter<'a, u8>);

impl Genes<'_> {
    pub(crate) fn below(&mut self, limit: usize) -> usize {
        usize::from(self.0.next().copied().unwrap_or(0)) % limit
    }

    pub(crate) fn one_in(&mut self, chances: usize) -> bool {
        self.below(chances) == chances - 1
    }

    pub(crate) fn of<'t>(&mut self, options: &[&'t str]) -> &'t str {
        options[self.below(options.len())]
    }
}

/// Draws up to `count` items.
pub fn sample<T>(seed: u64, all: Vec<T>, count: usize) -> Vec<T> {
    let lots = bytes(seed, 2 * all.len());
    let mut all = Vec::from_iter(lots.chunks(2).zip(all));
    all.sort_by_key(|(lot, _)| *lot);
    all.into_iter().take(count).map(|(_, item)| item).collect()
}
