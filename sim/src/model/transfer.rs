//! The cost of transferring a package between the SSIS service and msdb.

use super::time::Millis;

/// A number from the estate, or a default in its place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Figure {
    /// The stated or default number.
    pub value: u64,
    /// Whether the value is the built-in default.
    pub assumed: bool,
}

impl Figure {
    /// Uses the stated value if there is one, and the default otherwise.
    pub fn or_assumed(stated: Option<u64>, default: u64) -> Figure {
        Figure { value: stated.unwrap_or(default), assumed: stated.is_none() }
    }
}

/// The `[transfer]` table of an estate: package size and network speed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Transfer {
    /// The size of a package in bytes.
    pub package_size: Figure,
    /// The bandwidth between two nodes in bits per second.
    pub link_speed: Figure,
    /// The number of network round trips for one load or save.
    pub round_trips: Figure,
    /// The time of one round trip in milliseconds.
    pub round_trip_time: Figure,
}

impl Transfer {
    /// The time to transfer one package between two computers, including the round trips.
    pub fn time(&self) -> Millis {
        let bits = u128::from(self.package_size.value) * 8;
        let on_the_link = (bits * 1000).div_ceil(u128::from(self.link_speed.value.max(1)));
        let waiting = Millis(self.round_trip_time.value).times(self.round_trips.value);
        Millis(u64::try_from(on_the_link).unwrap_or(u64::MAX)) + waiting
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_costs_its_bits_and_its_round_trips() {
        let stated = |value| Figure { value, assumed: false };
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
