//! Parses IPv4 subnets and masks, and tests which addresses they contain.

use std::fmt;
use std::net::Ipv4Addr;

/// An IPv4 subnet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Subnet {
    /// The first address.
    pub network_address: Ipv4Addr,
    /// The number of bits that its addresses share.
    pub prefix_length: u32,
}

impl Subnet {
    /// Returns the subnet with this prefix length that contains `address`.
    pub fn containing(address: Ipv4Addr, prefix_length: u32) -> Subnet {
        let mask = !u32::MAX.checked_shr(prefix_length).unwrap_or(0);
        Subnet { network_address: Ipv4Addr::from_bits(address.to_bits() & mask), prefix_length }
    }

    /// Parses a subnet from an address and its mask, or from a form such as `192.0.2.0/24`.
    pub fn parse(address: &str, mask: Option<&str>) -> Option<Subnet> {
        let (address, length) =
            address.split_once('/').map_or((address, None), |(address, length)| (address, Some(length)));
        Some(Subnet::containing(address.trim().parse().ok()?, parse_prefix_length(mask.or(length)?)?))
    }

    #[doc(hidden)]
    pub fn broadcast_address(self) -> Ipv4Addr {
        Ipv4Addr::from_bits(
            self.network_address.to_bits() | u32::MAX.checked_shr(self.prefix_length).unwrap_or(0),
        )
    }

    /// Returns the subnet mask.
    pub fn mask(self) -> Ipv4Addr {
        !(self.broadcast_address() & !self.network_address)
    }

    /// Whether an address lies in the subnet.
    pub fn contains(self, address: Ipv4Addr) -> bool {
        (self.network_address..=self.broadcast_address()).contains(&address)
    }

    /// Whether a computer in this subnet may have `address`. Subnets of one or two addresses reserve none
    /// (RFC 3021).
    pub(crate) fn is_host_address(self, address: Ipv4Addr) -> bool {
        self.contains(address)
            && (self.prefix_length >= 31
                || ![self.network_address, self.broadcast_address()].contains(&address))
    }
}

impl fmt::Display for Subnet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.network_address, self.prefix_length)
    }
}

/// Parses a subnet mask such as `255.255.255.0`, `24` or `/24` into its prefix length.
pub(crate) fn parse_prefix_length(mask: &str) -> Option<u32> {
    let mask = mask.trim();
    match mask.parse().map(Ipv4Addr::to_bits) {
        Ok(bits) => (bits.leading_ones() == bits.count_ones()).then(|| bits.count_ones()),
        Err(_) => mask.trim_start_matches('/').parse().ok().filter(|length| *length <= 32),
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn the_first_and_the_last_address_are_no_hosts() {
        let has =
            |subnet, host: &str| Subnet::parse(subnet, None).unwrap().is_host_address(host.parse().unwrap());
        let hosts = ["192.0.2.0", "192.0.2.1", "192.0.2.62", "192.0.2.63", "192.0.2.64"];
        assert_eq!(hosts.map(|host| has("192.0.2.7/26", host)), [false, true, true, false, false]);
        assert_eq!(hosts.map(|host| has("192.0.2.0/31", host)), [true, true, false, false, false]);
        assert_eq!(hosts.map(|host| has("0.0.0.0/0", host)), [true; 5]);
    }

    #[test]
    fn a_mask_has_its_ones_first() {
        let masks = ["255.255.255.192", "/26", "255.0.255.0", "33", "255.255.255.255"];
        assert_eq!(masks.map(parse_prefix_length), [Some(26), Some(26), None, None, Some(32)]);
    }
}
