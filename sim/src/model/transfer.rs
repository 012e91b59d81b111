//! The cost of transferring a package between the SSIS service and msdb.

use super::time::Millis;

/// A number that the estate gives, or the default that is used in its place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NumberOrDefault {
    /// The number from the estate, or else its default.
    pub value: u64,
    /// Whether the number is a built-in default, because the estate gives none.
    pub assumed: bool,
}

impl NumberOrDefault {
    /// Takes the number that the estate gives or else the default, and remembers which of the two it is.
    pub fn from_stated_or_default(stated: Option<u64>, default: u64) -> NumberOrDefault {
        NumberOrDefault { value: stated.unwrap_or(default), assumed: stated.is_none() }
    }
}

/// The `[transfer]` table of an estate: package size and network speed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Transfer {
    /// The size of an SSIS package in bytes.
    pub package_size: NumberOrDefault,
    /// The bandwidth between two nodes in bits per second.
    pub link_speed: NumberOrDefault,
    /// The number of network round trips needed to load or save one package.
    pub round_trips: NumberOrDefault,
    /// The time of one network round trip in milliseconds.
    pub round_trip_time: NumberOrDefault,
}

impl Transfer {
    /// Returns the time to transfer one package between two computers, including the round trips.
    pub(crate) fn time(&self) -> Millis {
        let bits = u128::from(self.package_size.value) * 8;
        let transmission_ms = (bits * 1000).div_ceil(u128::from(self.link_speed.value.max(1)));
        let latency = Millis(self.round_trip_time.value).times(self.round_trips.value);
        Millis(u64::try_from(transmission_ms).unwrap_or(u64::MAX)) + latency
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_package_costs_its_bits_and_its_round_trips() {
        let stated = |value| NumberOrDefault { value, assumed: false };
        let transfer = Transfer {
            package_size: stated(1_000_000),
            link_speed: stated(8_000_000),
            round_trips: stated(4),
            round_trip_time: stated(50),
        };
        assert_eq!(transfer.time(), Millis(1_200), "8 Mbit at 8 Mbit/s, and 4 x 50 ms");
        let vast = Transfer { package_size: stated(u64::MAX), link_speed: stated(0), ..transfer };
        assert_eq!(vast.time(), Millis(u64::MAX), "it saturates");
    }
}
