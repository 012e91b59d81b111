//! Converts `[transfer]`, the parameters for the cost of sending an SSIS package over the network, to the
//! simulator's model.

use std::ops::RangeInclusive;

use callboard_sim::model::transfer::{NumberOrDefault, Transfer};

use super::Lowering;
use crate::document::keys::Key;
use crate::document::values::Quantity;
use crate::syntax::field::Field;
use crate::words::times::scale_amount;

const SIZE_UNITS: [(&str, u64); 4] = [("B", 1), ("KB", 1 << 10), ("MB", 1 << 20), ("GB", 1 << 30)];
const SPEED_UNITS: [(&str, u64); 4] =
    [("bps", 1), ("Kbps", 1_000), ("Mbps", 1_000_000), ("Gbps", 1_000_000_000)];

/// The assumed size of an SSIS package: 5 MB. Microsoft publishes no figure for it, nor for the link speed
/// and round trips.
const DEFAULT_PACKAGE_SIZE: u64 = 5 << 20;
const DEFAULT_LINK_SPEED: u64 = 1_000_000_000;
const DEFAULT_ROUND_TRIP_COUNT: u64 = 10;
/// The assumed time of one network round trip, in milliseconds.
const DEFAULT_ROUND_TRIP_TIME: u64 = 1;

impl Lowering<'_, '_> {
    pub(super) fn lower_package_transfer(&mut self) -> Transfer {
        let document = &self.survey.document.transfer;
        let size = self.parse_bounded_size_or_speed(&document.package_size, &SIZE_UNITS, 1..=1 << 40);
        let speed =
            self.parse_bounded_size_or_speed(&document.link_speed, &SPEED_UNITS, 1_000..=10_000_000_000_000);
        let trips = self.number_if_set(Key::RoundTrips, &document.round_trips, u32::MAX).map(u64::from);
        let trip = self.duration_if_set(Key::RoundTripTime, &document.round_trip_time);
        Transfer {
            package_size: NumberOrDefault::from_stated_or_default(size, DEFAULT_PACKAGE_SIZE),
            link_speed: NumberOrDefault::from_stated_or_default(speed, DEFAULT_LINK_SPEED),
            round_trips: NumberOrDefault::from_stated_or_default(trips, DEFAULT_ROUND_TRIP_COUNT),
            round_trip_time: NumberOrDefault::from_stated_or_default(
                trip.map(|trip| trip.0),
                DEFAULT_ROUND_TRIP_TIME,
            ),
        }
    }

    /// Parses a number, or a text with one of `units`, and reports it if it is invalid or out of range.
    fn parse_bounded_size_or_speed(
        &mut self,
        field: &Field<Quantity>,
        units: &[(&str, u64)],
        range: RangeInclusive<u64>,
    ) -> Option<u64> {
        let written = field.located()?;
        let amount = match written.value {
            Quantity::Number(number) => Some(*number),
            Quantity::Text(text) => parse_number_with_unit(text, units),
        };
        let fitting = amount.filter(|amount| range.contains(amount));
        if fitting.is_none() {
            let names: Vec<&str> = units.iter().map(|(name, _)| *name).collect();
            let message = match amount {
                Some(_) => format!("`{}` is outside the range of this key", written.value),
                None => format!("`{}` is not a valid amount", written.value),
            };
            let help = format!(
                "{} to {} {}, or a text with one of the units {}",
                range.start(),
                range.end(),
                names[0],
                names.join(", ")
            );
            self.reader.report("SYN003", written.value.to_string(), written.place, message).help(help);
        }
        fitting
    }
}

fn parse_number_with_unit(text: &str, units: &[(&str, u64)]) -> Option<u64> {
    let text = text.trim();
    let digits = text.find(|c: char| !c.is_ascii_digit() && c != '.' && c != ',')?;
    let (number, unit) = text.split_at(digits);
    let unit = unit.to_lowercase().replace("bit/s", "bps").replace("bit", "bps");
    let (_, factor) = units.iter().find(|(name, _)| name.eq_ignore_ascii_case(unit.trim()))?;
    scale_amount(number, *factor)
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn amounts_are_exact_or_refused() {
        assert_eq!(parse_number_with_unit("5MB", &SIZE_UNITS), Some(5 * 1024 * 1024));
        assert_eq!(parse_number_with_unit(" 1.5 kb ", &SIZE_UNITS), Some(1536));
        assert_eq!(parse_number_with_unit("2.5Gbps", &SPEED_UNITS), Some(2_500_000_000));
        for wrong in ["", "5", "MB", "5 MiB", "0.3B", "1..5MB", "-1MB", "99999999999999999999GB"] {
            assert_eq!(parse_number_with_unit(wrong, &SIZE_UNITS), None, "{wrong}");
        }
    }
}
