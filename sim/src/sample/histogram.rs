//! A histogram of outage durations, with logarithmic buckets that are at most 1 % wide.

use crate::model::time::Millis;

/// The number of histogram buckets per doubling of the duration. Below this many milliseconds, each duration
/// has its own bucket.
const BUCKETS_PER_DOUBLING: u64 = 128;

/// A histogram of durations, accurate to 1 %.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Histogram {
    /// The number of durations in each bucket, up to the last bucket that is not empty.
    counts: Vec<u64>,
    longest: Millis,
}

impl Histogram {
    /// Adds one duration to the histogram.
    pub(crate) fn add(&mut self, length: Millis) {
        *self.count_mut(bucket_index(length.0)) += 1;
        self.longest = self.longest.max(length);
    }

    fn count_mut(&mut self, bucket: u16) -> &mut u64 {
        let bucket = usize::from(bucket);
        if self.counts.len() <= bucket {
            self.counts.resize(bucket + 1, 0);
        }
        &mut self.counts[bucket]
    }

    /// Adds all counts of another histogram.
    pub(crate) fn merge(&mut self, other: &Histogram) {
        for (bucket, count) in other.counts() {
            *self.count_mut(bucket) += count;
        }
        self.longest = self.longest.max(other.longest);
    }

    /// Returns the number of durations added.
    pub fn total(&self) -> u64 {
        self.counts.iter().sum()
    }

    /// Returns the exact longest duration; zero if the histogram is empty.
    pub fn longest(&self) -> Millis {
        self.longest
    }

    /// Returns the duration at a quantile given in per mille: the upper bound of its bucket, capped at the
    /// longest duration. `None` if the histogram is empty.
    pub fn quantile(&self, per_mille: u64) -> Option<Millis> {
        let total = u128::from(self.total());
        let wanted = (total * u128::from(per_mille)).div_ceil(1000).max(1);
        let mut seen = 0;
        let bucket = self.counts().find(|(_, count)| {
            seen += u128::from(*count);
            seen >= wanted
        });
        bucket.map(|(bucket, _)| Millis(bucket_upper_bound(bucket)).min(self.longest))
    }

    /// Returns the nonempty buckets with their counts, in ascending order, for serialization.
    pub fn counts(&self) -> impl Iterator<Item = (u16, u64)> {
        (0..).zip(self.counts.iter().copied()).filter(|(_, count)| *count > 0)
    }

    /// Rebuilds a histogram from [`Histogram::counts`] and the longest duration; `None` if they are
    /// inconsistent.
    pub fn of(counts: impl IntoIterator<Item = (u16, u64)>, longest: Millis) -> Option<Histogram> {
        let mut histogram = Histogram { counts: Vec::new(), longest };
        for (bucket, count) in counts.into_iter().filter(|(_, count)| *count > 0) {
            *histogram.count_mut(bucket) = count;
        }
        let last = histogram.counts().last().map(|(bucket, _)| bucket);
        let fits = last.map_or(longest == Millis::ZERO, |last| last == bucket_index(longest.0));
        fits.then_some(histogram)
    }
}

fn bucket_index(length: u64) -> u16 {
    let doublings = (length / BUCKETS_PER_DOUBLING).checked_ilog2().map_or(0, |log| log + 1);
    let width = doublings.saturating_sub(1);
    let bucket = u64::from(doublings) * BUCKETS_PER_DOUBLING + (length >> width) % BUCKETS_PER_DOUBLING;
    u16::try_from(bucket).expect("64 bits double fewer than a hundred times")
}

/// Returns the longest duration, in milliseconds, that falls into a histogram bucket.
fn bucket_upper_bound(bucket: u16) -> u64 {
    let (doublings, place) =
        (u64::from(bucket) / BUCKETS_PER_DOUBLING, u64::from(bucket) % BUCKETS_PER_DOUBLING);
    match doublings {
        0 => place,
        _ => ((BUCKETS_PER_DOUBLING + place + 1) << (doublings - 1)).wrapping_sub(1),
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn every_length_is_in_one_narrow_class_and_classes_ascend() {
        let lengths = (0..2000)
            .chain((11..64).flat_map(|bit| [(1 << bit) - 1, 1 << bit, (1 << bit) + 1]))
            .chain([u64::MAX]);
        let mut before = (0, 0);
        for length in lengths {
            let bucket = bucket_index(length);
            let (low, high) = (
                if bucket == 0 { 0 } else { bucket_upper_bound(bucket - 1) + 1 },
                bucket_upper_bound(bucket),
            );
            assert!(low <= length && length <= high, "{length}: {low} to {high}");
            assert!(high - low <= length / 100, "{length}: {low} to {high}");
            assert!(bucket >= before.1 || length < before.0);
            before = (length, bucket);
        }
    }

    #[test]
    fn quantiles_count_from_the_shortest() {
        let mut histogram = Histogram::default();
        assert_eq!(histogram.quantile(500), None);
        (1..=100).for_each(|length| histogram.add(Millis(length)));
        let of = |per_mille| histogram.quantile(per_mille).unwrap().0;
        assert_eq!([of(500), of(950), of(990), of(1000), of(0)], [50, 95, 99, 100, 1]);
        let again = Histogram::of(histogram.counts(), histogram.longest());
        assert_eq!(again.as_ref(), Some(&histogram));
        assert_eq!(Histogram::of(histogram.counts(), Millis(7)), None);
    }
}
