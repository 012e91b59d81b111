//! Running sums from which the mean and variance over runs are computed.

/// The sum and the sum of squares of one value over many runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Moments {
    /// The sum of the values.
    pub sum: u128,
    /// The sum of the squared values.
    pub squares: u128,
}

impl Moments {
    /// Adds the value of one run to the sum and the sum of squares.
    pub(crate) fn add(&mut self, value: u64) {
        self.merge(&Moments { sum: value.into(), squares: u128::from(value) * u128::from(value) });
    }

    /// Adds the sum and the sum of squares of other runs.
    pub(crate) fn merge(&mut self, other: &Moments) {
        self.sum += other.sum;
        self.squares += other.squares;
    }

    /// Returns the sample variance, given the number of runs.
    pub(crate) fn variance(&self, runs: u64) -> f64 {
        let runs = runs as f64;
        let mean = self.sum as f64 / runs;
        let squares = self.squares as f64 - runs * mean * mean;
        (squares / (runs - 1.0)).max(0.0)
    }
}
