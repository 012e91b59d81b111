//! IPv4 subnets.

use std::fmt;
use std::net::Ipv4Addr;

/// An IPv4 subnet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Subnet {
    pub(crate) first: Ipv4Addr,
    pub(crate) prefix_length: u32,
}

impl Subnet {
    /// Returns the subnet with this prefix length that contains `address`.
    pub(crate) fn around(address: Ipv4Addr, prefix_length: u32) -> Subnet {
        let mask = !u32::MAX.checked_shr(prefix_length).unwrap_or(0);
        Subnet { first: Ipv4Addr::from_bits(address.to_bits() & mask), prefix_length }
    }

    /// Parses an address and its mask, or `192.0.2.0/24`.
    pub(crate) fn parse(address: &str, mask: Option<&str>) -> Option<Subnet> {
        let (address, length) =
            address.split_once('/').map_or((address, None), |(address, length)| (address, Some(length)));
        Some(Subnet::around(address.trim().parse().ok()?, prefix_length(mask.or(length)?)?))
    }

    /// The broadcast address.
    pub(crate) fn last(self) -> Ipv4Addr {
        Ipv4Addr::from_bits(self.first.to_bits() | u32::MAX.checked_shr(self.prefix_length).unwrap_or(0))
    }

    pub(crate) fn contains(self, address: Ipv4Addr) -> bool {
        (self.first..=self.last()).contains(&address)
    }

    /// Whether a computer may have this address. Subnets of one or two addresses reserve none (RFC 3021).
    pub(crate) fn has_host(self, address: Ipv4Addr) -> bool {
        self.contains(address) && (self.prefix_length >= 31 || ![self.first, self.last()].contains(&address))
    }
}

impl fmt::Display for Subnet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.first, self.prefix_length)
    }
}

/// Parses a mask such as `255.255.255.0`, `24` or `/24`.
pub(crate) fn prefix_length(mask: &str) -> Option<u32> {
    let mask = mask.trim();
    match mask.parse().map(Ipv4Addr::to_bits) {
        Ok(bits) => (bits.leading_ones() == bits.count_ones()).then(|| bits.count_ones()),
        Err(_) => mask.trim_start_matches('/').parse().ok().filter(|length| *length <= 32),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_and_the_last_address_are_no_hosts() {
        let has = |subnet, host: &str| Subnet::parse(subnet, None).unwrap().has_host(host.parse().unwrap());
        let hosts = ["192.0.2.0", "192.0.2.1", "192.0.2.62", "192.0.2.63", "192.0.2.64"];
        assert_eq!(hosts.map(|host| has("192.0.2.7/26", host)), [false, true, true, false, false]);
        assert_eq!(hosts.map(|host| has("192.0.2.0/31", host)), [true, true, false, false, false]);
        assert_eq!(hosts.map(|host| has("0.0.0.0/0", host)), [true; 5]);
    }

    #[test]
    fn a_mask_has_its_ones_first() {
        let masks = ["255.255.255.192", "/26", "255.0.255.0", "33", "255.255.255.255"];
        assert_eq!(masks.map(prefix_length), [Some(26), Some(26), None, None, Some(32)]);
    }
}
