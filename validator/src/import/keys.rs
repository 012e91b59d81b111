//! From a property of Windows to a key of an estate. Only what stands here is copied, so no secret is.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::inventory::Setting;
use super::record::{Kind, Value, plain};
use crate::words::{names, resource_types};

/// "None", "never", "computed" or "as the type", also written as -1.
const MOST: i64 = u32::MAX as i64;

type Words = &'static [(&'static str, i64)];

/// How the value of a property is read.
#[derive(Clone, Copy)]
pub(super) enum Form {
    Number,
    /// This number means what an estate means without the key.
    NumberUnless(i64),
    /// An enumeration that an estate writes as a number.
    Coded(Words),
    /// An enumeration that an estate writes as a word.
    Word(Words),
    Text,
    /// Empty means none, and not "this release lacks it".
    TextOrNone,
    /// The name or the id of another thing.
    Name(Kind),
    /// In the order given.
    Sequence,
    Set,
}

use Form::*;

/// `State: 2` is Paused for a node, Failed for a role and Online for a resource.
/// Failover Cluster Manager shows a node in quarantine under that word.
const NODE_STATES: Words = &[("Up", 0), ("Down", 1), ("Quarantined", 1), ("Paused", 2), ("Joining", 3)];
const GROUP_STATES: Words =
    &[("Online", 0), ("Offline", 1), ("Failed", 2), ("PartialOnline", 3), ("Pending", 4)];
const RESOURCE_STATES: Words = &[
    ("Initializing", 1),
    ("Online", 2),
    ("Offline", 3),
    ("Failed", 4),
    ("Pending", 128),
    ("OnlinePending", 129),
    ("OfflinePending", 130),
];
const NETWORK_STATES: Words = &[("Unavailable", 0), ("Down", 1), ("Partitioned", 2), ("Up", 3)];
const INTERFACE_STATES: Words = &[("Unavailable", 0), ("Failed", 1), ("Unreachable", 2), ("Up", 3)];
const NETWORK_ROLES: Words = &[("None", 0), ("Cluster", 1), ("ClusterOnly", 1), ("ClusterAndClient", 3)];
const START_TYPES: Words = &[("Automatic", 2), ("Auto", 2), ("Manual", 3), ("Disabled", 4)];

/// The keys of each kind, separated by spaces. `column=key` where the property has another name than its key.
const KEYS: &[(Kind, Form, &str)] = &[
    (
        Kind::Cluster,
        Number,
        "same-subnet-delay same-subnet-threshold cross-subnet-delay cross-subnet-threshold cross-site-delay cross-site-threshold",
    ),
    (
        Kind::Cluster,
        Number,
        "clus-svc-regroup-tick-in-milliseconds clussvcregroupopeningtimeout=clus-svc-regroup-opening-timeout-in-seconds",
    ),
    (
        Kind::Cluster,
        Number,
        "clussvcregroupstagetimeout=clus-svc-regroup-stage-timeout-in-seconds clussvcregrouppruningtimeout=clus-svc-regroup-pruning-timeout-in-seconds",
    ),
    (
        Kind::Cluster,
        Number,
        "witness-restart-interval clus-svc-hang-timeout hang-recovery-action request-reply-timeout resiliency-default-period",
    ),
    (
        Kind::Cluster,
        Number,
        "quarantine-duration quorum-arbitration-time-max dynamic-quorum dynamicquorumenabled=dynamic-quorum drain-on-shutdown",
    ),
    (
        Kind::Cluster,
        Number,
        "shutdown-timeout-in-minutes disable-group-preferred-owner-randomization cluster-enforced-anti-affinity quarantine-threshold",
    ),
    (
        Kind::Cluster,
        Number,
        "ignore-persistent-state-on-startup cluster-group-wait-delay group-dependency-timeout ClusterFunctionalLevel",
    ),
    (Kind::Cluster, NumberUnless(0), "lower-quorum-priority-node-id"),
    (Kind::Cluster, Coded(&[("IsolateOnSpecialHeartbeat", 1), ("AlwaysIsolate", 2)]), "resiliency-level"),
    (Kind::Cluster, Text, "id Domain BuildNumber QuorumType"),
    (Kind::Cluster, TextOrNone, "preferred-site"),
    (Kind::Cluster, Name(Kind::Resource), "QuorumResource ClusterNameResource"),
    (Kind::Node, Number, "id=node-id node-weight DynamicWeight"),
    (Kind::Node, Word(NODE_STATES), "State"),
    (Kind::Node, Word(&[("Normal", 0), ("Isolated", 1), ("Quarantined", 2)]), "StatusInformation"),
    (Kind::Node, Text, "BuildNumber"),
    (Kind::Node, Set, "dcom-access RestartPending Networks FaultDomain"),
    (Kind::Network, Coded(NETWORK_ROLES), "role"),
    (Kind::Network, Word(NETWORK_STATES), "State"),
    (Kind::Network, Text, "address address-mask"),
    (Kind::Interface, Word(INTERFACE_STATES), "State"),
    (Kind::Group, Name(Kind::Node), "owner-node"),
    (Kind::Group, Word(GROUP_STATES), "State"),
    (Kind::Group, Text, "GroupType"),
    (Kind::Group, Number, "failover-period persistent-state auto-failback-type"),
    (Kind::Group, Coded(&[("NoAutoStart", 0), ("Low", 1000), ("Medium", 2000), ("High", 3000)]), "priority"),
    (Kind::Group, NumberUnless(0), "cold-start-setting group-start-delay"),
    (
        Kind::Group,
        NumberUnless(MOST),
        "failover-threshold failback-window-start failback-window-end default-owner resiliency-period",
    ),
    (Kind::Group, TextOrNone, "preferred-site"),
    (Kind::Group, Set, "anti-affinity-class-names"),
    (Kind::Group, Sequence, "preferred-owners ownernodes=preferred-owners"),
    (
        Kind::Resource,
        Text,
        "resourcetype=type type address dns-name service-name virtual-server-name instance-name share-path",
    ),
    (Kind::Resource, Name(Kind::Group), "ownergroup=group"),
    (Kind::Resource, Name(Kind::Network), "network"),
    (Kind::Resource, Word(RESOURCE_STATES), "State"),
    (
        Kind::Resource,
        Number,
        "restart-action restart-threshold restart-period restart-delay retry-period-on-failure pending-timeout",
    ),
    (
        Kind::Resource,
        Number,
        "deadlock-timeout embedded-failure-action use-network-name health-check-timeout failure-condition-level",
    ),
    (Kind::Resource, Number, "lease-timeout ArbitrationDelay host-record-ttl register-all-providers-ip"),
    (Kind::Resource, Text, "subnet-mask"),
    (Kind::Resource, NumberUnless(0), "separate-monitor maintenance-mode probe-port"),
    (Kind::Resource, NumberUnless(MOST), "looks-alive-poll-interval is-alive-poll-interval persistent-state"),
    (Kind::Resource, TextOrNone, "dependencyexpression=depends-on"),
    (Kind::Resource, Set, "possible-owners ownernodes=possible-owners"),
    (Kind::ResourceType, NumberUnless(5_000), "looks-alive-poll-interval"),
    (Kind::ResourceType, NumberUnless(60_000), "is-alive-poll-interval"),
    (Kind::ResourceType, NumberUnless(300_000), "deadlock-timeout"),
    (Kind::GroupSet, Set, "groupnames=groups providernames=depends-on"),
    (Kind::GroupSet, Word(&[("Delay", 1), ("Online", 2)]), "startupdelaytrigger=startup-setting"),
    (Kind::GroupSet, NumberUnless(MOST), "startup-count startup-delay"),
    (
        Kind::AffinityRule,
        Word(&[("SameFaultDomain", 1), ("SameNode", 2), ("DifferentFaultDomain", 3), ("DifferentNode", 4)]),
        "ruletype=type",
    ),
    (Kind::AffinityRule, Set, "groups"),
    (Kind::AffinityRule, Number, "enabled"),
    (Kind::FaultDomain, Word(&[("Site", 1000), ("Rack", 2000), ("Chassis", 3000), ("Node", 4000)]), "Type"),
    (Kind::FaultDomain, Name(Kind::FaultDomain), "ParentName"),
    (Kind::Volume, Set, "MountPoints"),
    (Kind::Volume, Text, "file-system"),
    (Kind::Volume, Number, "total-size"),
    (Kind::Replica, Text, "availabilitymodedesc=Availability failovermodedesc=Failover"),
    (Kind::Service, Word(START_TYPES), "startmode=start-type"),
    (Kind::Service, Text, "startname=account"),
    (Kind::RegistryValue, TextOrNone, "Data"),
    (Kind::RegistryValue, Number, "Dword"),
    (Kind::File, Text, "Content Rights"),
    (Kind::File, Number, "Exists"),
    (
        Kind::Account,
        Number,
        "UserAccountControl Enabled TrustedForDelegation TrustedToAuthForDelegation AccountNotDelegated",
    ),
    (
        Kind::Account,
        Number,
        "unconstraineddelegation=TrustedForDelegation trustedtoauth=TrustedToAuthForDelegation sensitive=AccountNotDelegated",
    ),
    (Kind::Account, Text, "Sid DistinguishedName"),
    (
        Kind::Account,
        Set,
        "service-principal-name ms-ds-allowed-to-delegate-to ms-ds-allowed-to-act-on-behalf-of-other-identity member-of",
    ),
];

/// The key of a property, and how its value is read.
pub(super) fn of(kind: Kind, column: &str) -> Option<(&'static str, Form)> {
    type ByColumn = BTreeMap<(Kind, String), (&'static str, Form)>;
    static BY_COLUMN: LazyLock<ByColumn> = LazyLock::new(|| {
        let mut all = BTreeMap::new();
        for (kind, form, keys) in KEYS {
            for (column, key) in keys.split(' ').map(|key| key.split_once('=').unwrap_or((key, key))) {
                all.insert((*kind, plain(column)), (key, *form));
            }
        }
        all
    });
    BY_COLUMN.get(&(kind, column.to_owned())).copied()
}

/// A value that is none of its property.
pub(super) struct Unreadable;

/// The setting; none where the value says nothing. `named` gives the name of what has an id.
pub(super) fn read(
    key: &str,
    form: Form,
    value: &Value,
    named: &dyn Fn(Kind, &str) -> String,
) -> Result<Option<Setting>, Unreadable> {
    let text = match (form, value) {
        (Sequence | Set, _) => return items(key, form, value, named).map(Some),
        (_, Value::Text(text)) => text.as_str(),
        (_, Value::List(items)) if items.len() <= 1 => items.first().map_or("", String::as_str),
        _ => return Err(Unreadable),
    };
    if text.is_empty() || text == "{}" {
        return Ok((matches!(form, TextOrNone) || ["QuorumResource", "ParentName"].contains(&key))
            .then_some(Setting::LeftOut));
    }
    let code = |words: Words| {
        let word = plain(text).replace("partially", "partial");
        words
            .iter()
            .find(|(known, _)| known.eq_ignore_ascii_case(&word))
            .map(|(_, code)| *code)
            .or_else(|| number(text))
            .ok_or(Unreadable)
    };
    Ok(Some(match form {
        NumberUnless(default) if number(text) == Some(default) => Setting::LeftOut,
        Number | NumberUnless(_) => Setting::Number(code(&[])?),
        Coded(words) => Setting::Number(code(words)?),
        Word(words) => {
            let code = code(words)?;
            Setting::text(words.iter().find(|(_, known)| *known == code).ok_or(Unreadable)?.0)
        }
        Name(kind) => Setting::Text(named(kind, text)),
        _ => match key {
            "type" => Setting::text(resource_types::display_name(text).unwrap_or(text)),
            "GroupType" => Setting::Number(i64::from(["1", "cluster"].contains(&plain(text).as_str()))),
            // Its other values follow from the witness, and their numbers differ between releases.
            "QuorumType" if number(text).is_some() => return Ok(None),
            "QuorumType" if plain(text) != "diskonly" => Setting::LeftOut,
            _ => Setting::text(text),
        },
    }))
}

fn items(
    key: &str,
    form: Form,
    value: &Value,
    named: &dyn Fn(Kind, &str) -> String,
) -> Result<Setting, Unreadable> {
    let mut items = value.items().ok_or(Unreadable)?;
    if key.ends_with("-owners") {
        // Deep in JSON a list is its items with blanks between them; no node has a blank.
        items = items
            .iter()
            .flat_map(|item| item.split([' ', ',']))
            .filter(|node| !node.is_empty())
            .map(|node| named(Kind::Node, node))
            .collect();
    } else if key.ends_with("other-identity") || key == "member-of" {
        items = items.iter().map(|account| named(Kind::Account, account)).collect();
    }
    if matches!(form, Set) {
        items.sort_by_cached_key(|item| names::folded(item));
        items.dedup();
    }
    Ok(Setting::List(items))
}

fn number(text: &str) -> Option<i64> {
    match text.trim().to_lowercase().as_str() {
        "true" | "wahr" | "yes" => Some(1),
        "false" | "falsch" | "no" => Some(0),
        "-1" => Some(MOST),
        text => match text.strip_prefix("0x") {
            Some(digits) => u32::from_str_radix(digits, 16),
            None => ungrouped(text).parse(),
        }
        .ok()
        .map(i64::from),
    }
}

/// A whole number as a spreadsheet shows it: `900,000`, `900.000`, `6.0`. No property has a fraction.
fn ungrouped(text: &str) -> String {
    let text = [".0", ",0", ".00", ",00"].iter().find_map(|zero| text.strip_suffix(zero)).unwrap_or(text);
    let groups: Vec<&str> = text.split([',', '.', '\'', ' ', '\u{202f}']).collect();
    if groups[1..].iter().all(|group| group.len() == 3) { groups.concat() } else { text.to_owned() }
}
