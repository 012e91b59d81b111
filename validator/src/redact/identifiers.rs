//! Pseudonyms for IP addresses, SIDs and GUIDs that keep their format.

use std::collections::{HashMap, HashSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use crate::words::names::after;
use crate::words::subnets::Subnet;

/// The first replacement IPv4 address, in the benchmark range (RFC 2544). The documentation ranges have only
/// three subnets.
const FIRST_V4: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 0);
/// The first replacement IPv6 address, in the documentation range (RFC 3849).
const FIRST_V6: Ipv6Addr = Ipv6Addr::new(0x2001, 0xdb8, 0xffff, 0, 0, 0, 0, 0);

/// The link-local and multicast ranges. Their addresses are replaced within the range, because rules treat
/// them specially.
const SPECIAL_RANGES: [(Ipv4Addr, u32); 2] =
    [(Ipv4Addr::new(169, 254, 0, 0), 16), (Ipv4Addr::new(224, 0, 0, 0), 4)];
const USUAL_PREFIX_LENGTH: u32 = 24;

/// Allocates replacement IP addresses. Addresses in the same cluster network, or else the same /24 or /64,
/// stay in one subnet.
#[derive(Default)]
pub(super) struct Addresses {
    /// The /24 and /64 subnets that occur in the original files, and so must not be used as replacements.
    taken: HashSet<IpAddr>,
    /// The subnets of the estate's networks.
    pub(super) networks: HashSet<Subnet>,
    /// Maps each original (subnet, prefix length) to its replacement and the number of hosts allocated in it.
    subnets: HashMap<(IpAddr, u32), (IpAddr, u32)>,
    next_subnet: u32,
}

impl Addresses {
    pub(super) fn reserve_subnets_in(&mut self, text: &str) {
        let runs = text.split(|c: char| !c.is_ascii_hexdigit() && !".:".contains(c));
        self.taken.extend(runs.filter_map(|run| run.parse().ok()).map(subnet_of));
    }

    /// Allocates a replacement for an address. Each call gives a new one, so the caller must cache it.
    pub(super) fn stand_in(&mut self, address: IpAddr) -> IpAddr {
        let network = match address {
            IpAddr::V4(address) => Some(self.network_of(address)),
            IpAddr::V6(_) => None,
        };
        let original = network.map_or_else(|| subnet_of(address), |network| network.first.into());
        let length = network.map_or(USUAL_PREFIX_LENGTH, |network| network.prefix_length);
        let (subnet, hosts) = self.subnets.entry((original, length)).or_insert_with(|| {
            if network.is_some_and(|network| SPECIAL_RANGES.contains(&(network.first, length))) {
                return (original, 0);
            }
            let size = 1 << USUAL_PREFIX_LENGTH.saturating_sub(length);
            loop {
                let subnet =
                    aligned(numbered_subnet(address, self.next_subnet.wrapping_add(size - 1)), length);
                self.next_subnet = self.next_subnet.wrapping_add(2 * size - 1);
                if !self.taken.contains(&subnet) {
                    return (subnet, 0);
                }
            }
        });
        if address == original {
            return *subnet;
        }
        match *subnet {
            IpAddr::V4(subnet) if network.is_some_and(|network| address == network.last()) => {
                Subnet::around(subnet, length).last().into()
            }
            IpAddr::V4(subnet) => {
                *hosts += 1;
                Ipv4Addr::from(subnet.to_bits() | *hosts).into()
            }
            IpAddr::V6(subnet) => {
                *hosts += 1;
                Ipv6Addr::from(subnet.to_bits() | u128::from(*hosts)).into()
            }
        }
    }

    /// The widest known subnet around an address.
    fn network_of(&self, address: Ipv4Addr) -> Subnet {
        const WIDEST_NETWORK: u32 = 8;
        let special = SPECIAL_RANGES.iter().map(|(first, length)| Subnet::around(*first, *length));
        let stated = (WIDEST_NETWORK..=32).map(|length| Subnet::around(address, length));
        special
            .filter(|range| range.contains(address))
            .chain(stated.filter(|subnet| self.networks.contains(subnet)))
            .next()
            .unwrap_or(Subnet::around(address, USUAL_PREFIX_LENGTH))
    }
}

fn aligned(subnet: IpAddr, prefix_length: u32) -> IpAddr {
    match subnet {
        IpAddr::V4(subnet) => Subnet::around(subnet, prefix_length).first.into(),
        IpAddr::V6(_) => subnet,
    }
}

fn subnet_of(address: IpAddr) -> IpAddr {
    match address {
        IpAddr::V4(address) => Ipv4Addr::from(address.to_bits() >> 8 << 8).into(),
        IpAddr::V6(address) => Ipv6Addr::from(address.to_bits() >> 64 << 64).into(),
    }
}

fn numbered_subnet(like: IpAddr, number: u32) -> IpAddr {
    match like {
        IpAddr::V4(_) => Ipv4Addr::from(FIRST_V4.to_bits().wrapping_add(number << 8)).into(),
        IpAddr::V6(_) => Ipv6Addr::from(FIRST_V6.to_bits() ^ u128::from(number) << 64).into(),
    }
}

/// The prefixes of replacement SIDs and GUIDs.
pub(super) const SID: &str = "S-1-5-21-0-0-0";
pub(super) const GUID: &str = "00000000-0000-4000-8000";

/// Returns the prefix [`SID`] or [`GUID`] if a name has that format.
pub(super) fn form_of(name: &str) -> Option<&'static str> {
    let is_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    let bare = name.trim_matches(['{', '}']);
    if after(name, "S-1-").is_some_and(is_digits) {
        return Some(SID);
    }
    (is_digits(bare) && bare.split('-').map(str::len).eq([8, 4, 4, 4, 12])).then_some(GUID)
}
