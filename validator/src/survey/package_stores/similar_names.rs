//! Finds the name of the cluster that a server outside the estate may be a misspelling of.

use callboard_sim::model::service::server_name_of;

use crate::survey::server_names::ServerName;
use crate::survey::{ResourceType, Survey, folded};

/// A name is similar with one edit, and with two from this length on.
const MIN_LENGTH_FOR_TWO_EDITS: usize = 8;
/// No label of a DNS name is longer.
const MAX_HOST_LENGTH: usize = 63;

impl Survey {
    /// Returns the instance or listener whose host looks most like that of `name`.
    pub(super) fn similar_server_name(&self, name: ServerName<'_>) -> Option<String> {
        let wanted = name.instance_or_default();
        let clustered =
            self.sql_servers().iter().map(|(_, host, instance)| (host.as_str(), Some(instance.as_str())));
        let listeners = self.network_names_beside(ResourceType::AvailabilityGroup).map(|host| (host, None));
        let nodes =
            (0..self.nodes.len()).filter(|node| self.find_stand_alone_instance(*node, wanted).is_some());
        let stand_alone = nodes.map(|node| (self.nodes[node].name.value.as_str(), Some(wanted)));

        let (host, instance) =
            most_similar(name.short_host(), clustered.chain(listeners).chain(stand_alone))?;
        Some(instance.map_or(host.to_owned(), |instance| server_name_of(host, instance)))
    }

    /// Returns the network name of the cluster that looks most like the server of a share.
    pub(super) fn similar_file_server(&self, host: &str) -> Option<String> {
        let names =
            self.resources_of_type(ResourceType::NetworkName).filter_map(|name| self.host_name_of(name));
        most_similar(host, names.map(|name| (name, ()))).map(|(name, ())| name.to_owned())
    }

    /// Returns the failover cluster instance whose network name `name` evidently mistypes.
    pub(super) fn mistyped_instance(&self, name: ServerName<'_>) -> Option<usize> {
        let written = folded(name.short_host());
        let found = self.sql_servers().iter().find(|(_, host, _)| is_typo(&written, &folded(host)));
        found.filter(|_| !self.is_in_other_domain(name.host)).map(|(sql, ..)| *sql)
    }

    fn network_names_beside(&self, kind: ResourceType) -> impl Iterator<Item = &str> {
        self.resources_of_type(kind)
            .filter_map(|resource| self.resources[resource].group)
            .flat_map(|role| self.resources_in(role))
            .filter(|member| self.resources[*member].kind != ResourceType::IpAddress)
            .filter_map(|member| self.host_name_of(member))
    }
}

fn most_similar<'a, T>(written: &str, known: impl Iterator<Item = (&'a str, T)>) -> Option<(&'a str, T)> {
    let written = folded(written);
    let limit = if written.len() < MIN_LENGTH_FOR_TWO_EDITS { 1 } else { 2 };
    known
        .filter(|(host, _)| host.len() <= MAX_HOST_LENGTH && host.len().abs_diff(written.len()) <= limit)
        .map(|one| (strsim::osa_distance(&written, &folded(one.0)), one))
        .filter(|(edits, _)| *edits <= limit)
        .min_by_key(|(edits, _)| *edits)
        .map(|(_, one)| one)
}

/// Whether a name differs from `own` by an inner letter that is dropped, doubled, or swapped with its neighbor.
///
/// `salesql` is a typo of `salessql`. `salessql2` and `sqlb` beside `sqla` are how people name a second server.
fn is_typo(written: &str, own: &str) -> bool {
    let [written, own] = [written, own].map(|name| Vec::from_iter(name.chars()));
    let common = written.iter().zip(&own).take_while(|(a, b)| a == b).count();
    let Some(previous) = own[..common].last() else { return false };

    match (&written[common..], &own[common..]) {
        (rest @ [_, ..], [dropped, own_rest @ ..]) if rest == own_rest => dropped.is_alphabetic(),
        ([added, rest @ ..], own_rest) if rest == own_rest => added == previous && added.is_alphabetic(),
        ([a, b, rest @ ..], [c, d, own_rest @ ..]) => {
            (a, b, rest) == (d, c, own_rest) && a.is_alphabetic() && b.is_alphabetic()
        }
        _ => false,
    }
}
