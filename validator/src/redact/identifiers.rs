//! Stand-ins that keep the form of an address, a SID or a GUID.

use std::collections::{HashMap, HashSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use crate::words::names::after;

/// Reserved for benchmarks (RFC 2544). The ranges for documentation have only three subnets.
const FIRST_V4: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 0);
/// Reserved for documentation (RFC 3849).
const FIRST_V6: Ipv6Addr = Ipv6Addr::new(0x2001, 0xdb8, 0xffff, 0, 0, 0, 0, 0);

/// Hands out addresses. Those that share a /24 or a /64 go on sharing one.
#[derive(Default)]
pub(super) struct Addresses {
    /// The subnets of the originals.
    taken: HashSet<IpAddr>,
    /// For each subnet: its stand-in, and how many hosts it has.
    subnets: HashMap<IpAddr, (IpAddr, u32)>,
    next_subnet: u32,
}

impl Addresses {
    pub(super) fn avoid_those_in(&mut self, text: &str) {
        let runs = text.split(|c: char| !c.is_ascii_hexdigit() && !".:".contains(c));
        self.taken.extend(runs.filter_map(|run| run.parse().ok()).map(subnet_of));
    }

    /// To be asked once for each address.
    pub(super) fn stand_in(&mut self, address: IpAddr) -> IpAddr {
        let original = subnet_of(address);
        let (subnet, hosts) = self.subnets.entry(original).or_insert_with(|| {
            loop {
                let subnet = numbered_subnet(address, self.next_subnet);
                self.next_subnet += 1;
                if !self.taken.contains(&subnet) {
                    return (subnet, 0);
                }
            }
        });
        if address == original {
            return *subnet;
        }
        *hosts += 1;
        match *subnet {
            IpAddr::V4(subnet) => Ipv4Addr::from(subnet.to_bits() | *hosts).into(),
            IpAddr::V6(subnet) => Ipv6Addr::from(subnet.to_bits() | u128::from(*hosts)).into(),
        }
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

/// What the stand-ins of SIDs and of GUIDs begin with.
pub(super) const SID: &str = "S-1-5-21-0-0-0";
pub(super) const GUID: &str = "00000000-0000-4000-8000";

/// [`SID`] or [`GUID`], if a name is one.
pub(super) fn form_of(name: &str) -> Option<&'static str> {
    let is_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    let bare = name.trim_matches(['{', '}']);
    if after(name, "S-1-").is_some_and(is_digits) {
        return Some(SID);
    }
    (is_digits(bare) && bare.split('-').map(str::len).eq([8, 4, 4, 4, 12])).then_some(GUID)
}
