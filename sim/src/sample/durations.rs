//! Random durations for failures, repairs and schedules.

use rand::RngExt;
use rand_chacha::ChaCha12Rng;
use rand_distr::{Distribution, Exp1};

use crate::model::time::{Millis, Timing};

/// Draws a duration from a distribution, rounded to milliseconds.
pub(super) fn draw_duration(timing: Timing, random: &mut ChaCha12Rng) -> Millis {
    match timing {
        Timing::Fixed(duration) => duration,
        Timing::Uniform(low, high) => Millis(random.random_range(low.0..=high.0)),
        Timing::Exponential(mean) => {
            let unit: f64 = Exp1.sample(random);
            Millis((unit * mean.0 as f64 + 0.5) as u64)
        }
    }
}
