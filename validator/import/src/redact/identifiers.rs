//! Pseudonyms for IP addresses, SIDs and GUIDs that keep their format.

use std::collections::{HashMap, HashSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use callboard_check::words::names::strip_prefix_ignore_case;
use callboard_check::words::subnets::Subnet;

/// The first replacement IPv4 address, in the benchmark range (RFC 2544). The documentation ranges have only
/// three subnets.
const FIRST_REPLACEMENT_IPV4: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 0);
/// The first replacement IPv6 address, in the documentation range (RFC 3849).
const FIRST_REPLACEMENT_IPV6: Ipv6Addr = Ipv6Addr::new(0x2001, 0xdb8, 0xffff, 0, 0, 0, 0, 0);

/// The link-local and multicast ranges. Their addresses are replaced within the range, because rules treat
/// them specially.
const LINK_LOCAL_AND_MULTICAST_RANGES: [(Ipv4Addr, u32); 2] =
    [(Ipv4Addr::new(169, 254, 0, 0), 16), (Ipv4Addr::new(224, 0, 0, 0), 4)];
const DEFAULT_IPV4_PREFIX_LENGTH: u32 = 24;

/// Allocates replacement IP addresses. Addresses in the same cluster network, or else the same /24 or /64,
/// stay in one subnet.
#[derive(Default)]
pub(super) struct AddressAllocator {
    /// The /24 and /64 subnets that occur in the original files, and so must not be used as replacements.
    subnets_in_original: HashSet<IpAddr>,
    /// The subnets of the estate's networks.
    pub(super) estate_networks: HashSet<Subnet>,
    /// Maps each original (subnet, prefix length) to its replacement and the number of hosts allocated in it.
    replacement_subnets: HashMap<(IpAddr, u32), (IpAddr, u32)>,
    next_subnet_number: u32,
}

impl AddressAllocator {
    /// Keeps replacements out of every subnet that a text mentions, so that none can be taken for an original.
    pub(super) fn reserve_subnets_in(&mut self, text: &str) {
        let runs = text.split(|c: char| !c.is_ascii_hexdigit() && !".:".contains(c));
        self.subnets_in_original
            .extend(runs.filter_map(|run| run.parse().ok()).map(enclosing_24_or_64_subnet));
    }

    /// Allocates a replacement for an address. Each call gives a new one, so the caller must cache it.
    pub(super) fn allocate_replacement(&mut self, address: IpAddr) -> IpAddr {
        let network = match address {
            IpAddr::V4(address) => Some(self.containing_network(address)),
            IpAddr::V6(_) => None,
        };
        let original = network
            .map_or_else(|| enclosing_24_or_64_subnet(address), |network| network.network_address.into());
        let length = network.map_or(DEFAULT_IPV4_PREFIX_LENGTH, |network| network.prefix_length);
        let (subnet, hosts) = self.replacement_subnets.entry((original, length)).or_insert_with(|| {
            if matches!(original, IpAddr::V4(first) if LINK_LOCAL_AND_MULTICAST_RANGES.contains(&(first, length))) {
                return (original, 0);
            }
            // Subnets are numbered in steps of a /24. A wider one must begin at a multiple of its size, and
            // any `2 * size - 1` steps hold such a block, so no two replacements overlap.
            let size = 1 << DEFAULT_IPV4_PREFIX_LENGTH.saturating_sub(length);
            loop {
                let within = nth_replacement_subnet(address, self.next_subnet_number.wrapping_add(size - 1));
                let subnet = clear_ipv4_host_bits(within, length);
                self.next_subnet_number = self.next_subnet_number.wrapping_add(2 * size - 1);
                if !self.subnets_in_original.contains(&subnet) {
                    return (subnet, 0);
                }
            }
        });
        // Rules report a resource with its network's first or last address, so these two keep their places.
        if address == original {
            return *subnet;
        }
        if let (IpAddr::V4(subnet), Some(network)) = (*subnet, network)
            && address == network.broadcast_address()
        {
            return Subnet::containing(subnet, length).broadcast_address().into();
        }
        // Hosts are numbered as they come, because the original number would tell something.
        *hosts += 1;
        match *subnet {
            IpAddr::V4(subnet) => Ipv4Addr::from(subnet.to_bits() | *hosts).into(),
            IpAddr::V6(subnet) => Ipv6Addr::from(subnet.to_bits() | u128::from(*hosts)).into(),
        }
    }

    /// Returns the link-local or multicast range of an address, or else the widest network of the estate that
    /// contains it, or else its /24.
    fn containing_network(&self, address: Ipv4Addr) -> Subnet {
        const MIN_NETWORK_PREFIX_LENGTH: u32 = 8;
        let special =
            LINK_LOCAL_AND_MULTICAST_RANGES.iter().map(|(first, length)| Subnet::containing(*first, *length));
        // The widest comes first, so that networks which overlap still do in the copy.
        let stated = (MIN_NETWORK_PREFIX_LENGTH..=32).map(|length| Subnet::containing(address, length));
        special
            .filter(|range| range.contains(address))
            .chain(stated.filter(|subnet| self.estate_networks.contains(subnet)))
            .next()
            .unwrap_or(Subnet::containing(address, DEFAULT_IPV4_PREFIX_LENGTH))
    }
}

fn clear_ipv4_host_bits(subnet: IpAddr, prefix_length: u32) -> IpAddr {
    match subnet {
        IpAddr::V4(subnet) => Subnet::containing(subnet, prefix_length).network_address.into(),
        IpAddr::V6(_) => subnet,
    }
}

fn enclosing_24_or_64_subnet(address: IpAddr) -> IpAddr {
    match address {
        IpAddr::V4(address) => Ipv4Addr::from(address.to_bits() >> 8 << 8).into(),
        IpAddr::V6(address) => Ipv6Addr::from(address.to_bits() >> 64 << 64).into(),
    }
}

fn nth_replacement_subnet(like: IpAddr, number: u32) -> IpAddr {
    match like {
        IpAddr::V4(_) => Ipv4Addr::from(FIRST_REPLACEMENT_IPV4.to_bits().wrapping_add(number << 8)).into(),
        IpAddr::V6(_) => Ipv6Addr::from(FIRST_REPLACEMENT_IPV6.to_bits() ^ u128::from(number) << 64).into(),
    }
}

/// The prefix of the pseudonyms that replace Windows security identifiers (SIDs).
pub(super) const SID_PSEUDONYM_PREFIX: &str = "S-1-5-21-0-0-0";
/// The prefix of the pseudonyms that replace GUIDs.
pub(super) const GUID_PSEUDONYM_PREFIX: &str = "00000000-0000-4000-8000";

/// Returns [`SID_PSEUDONYM_PREFIX`] if a name has the format of a SID, and [`GUID_PSEUDONYM_PREFIX`] if it
/// has that of a GUID.
pub(super) fn sid_or_guid_prefix(name: &str) -> Option<&'static str> {
    let is_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    let bare = name.trim_matches(['{', '}']);
    if strip_prefix_ignore_case(name, "S-1-").is_some_and(is_digits) {
        return Some(SID_PSEUDONYM_PREFIX);
    }
    (is_digits(bare) && bare.split('-').map(str::len).eq([8, 4, 4, 4, 12])).then_some(GUID_PSEUDONYM_PREFIX)
}
