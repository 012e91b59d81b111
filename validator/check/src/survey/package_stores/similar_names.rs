//! Finds the name of the cluster that an unknown server or a missing folder may be a misspelling of.

use callboard_sim::model::service::server_name_of;

use super::{Existence, FileFolder};
use crate::survey::files::{FileLocation, FolderFacts};
use crate::survey::paths::{canonical, file_name};
use crate::survey::server_names::ServerName;
use crate::survey::{ResourceType, Survey, folded};

/// A name is similar with one edit, and with two from this length on.
const MIN_LENGTH_FOR_TWO_EDITS: usize = 8;
/// No label of a DNS name is longer.
const MAX_HOST_LENGTH: usize = 63;

impl Survey {
    /// Returns the instance or listener whose host looks most like that of `name`.
    pub(super) fn similar_server_name(&self, name: ServerName<'_>) -> Option<String> {
        // People also write `SQL1\SALES` with a slash, or without its host.
        let is_misspelled = |host: &str, instance: &str| {
            name.instance.is_none()
                && [instance, &format!("{host}/{instance}")]
                    .iter()
                    .any(|form| folded(form) == folded(name.host))
        };
        if let Some((_, host, instance)) =
            self.sql_servers().iter().find(|(_, host, own)| is_misspelled(host, own))
        {
            return Some(server_name_of(host, instance));
        }

        let wanted = name.instance_or_default();
        let clustered =
            self.sql_servers().iter().map(|(_, host, instance)| (host.as_str(), Some(instance.as_str())));
        let listeners = self.network_names_beside(ResourceType::AvailabilityGroup).map(|host| (host, None));
        let nodes =
            (0..self.nodes.len()).filter(|node| self.find_stand_alone_instance(*node, wanted).is_some());
        let stand_alone = nodes.map(|node| (self.nodes[node].name.value.as_str(), Some(wanted)));

        // `SQL2\HR` beside `SQL1\SALES` is how people name a second server.
        let number = |host: &str| String::from_iter(host.chars().filter(char::is_ascii_digit));
        let may_be_meant = |(host, instance): &(&str, Option<&str>)| {
            number(host) == number(name.short_host())
                || instance.map_or(name.instance.is_none(), |own| folded(own) == folded(wanted))
        };
        let known = clustered.chain(listeners).chain(stand_alone).filter(may_be_meant);

        let (host, instance) = most_similar(name.short_host(), known)?;
        Some(instance.map_or(host.to_owned(), |instance| server_name_of(host, instance)))
    }

    /// Returns the network name of the cluster that looks most like the server of a share.
    pub(super) fn similar_file_server(&self, host: &str) -> Option<String> {
        let names =
            self.resources_of_type(ResourceType::NetworkName).filter_map(|name| self.host_name_of(name));
        most_similar(host, names.map(|name| (name, ()))).map(|(name, ())| name.to_owned())
    }

    /// Returns the only folder that a missing one on a share or a Cluster Shared Volume can mean.
    ///
    /// It leaves out the folders in `listed`, and those with another number, which is how people name a second folder.
    pub(crate) fn mistyped_folder(&self, folder: &FileFolder, listed: &[FileFolder]) -> Option<&FolderFacts> {
        let missing = folder.resolved.shared().filter(|resolved| {
            resolved.at == FileLocation::Share && resolved.existence == Existence::Missing
        })?;
        let written = canonical(&missing.path);
        let limit = max_edits(file_name(&written));

        let mut similar = self.folders.iter().filter(|known| {
            let path = canonical(&known.path.value);
            known.at == FileLocation::Share
                && path.len().abs_diff(written.len()) <= limit
                && path.matches(char::is_numeric).eq(written.matches(char::is_numeric))
                && strsim::osa_distance(&path, &written) <= limit
                && !listed.iter().any(|other| other.resolved.leads_to(&path))
        });
        similar.next().filter(|_| similar.next().is_none())
    }

    fn network_names_beside(&self, kind: ResourceType) -> impl Iterator<Item = &str> {
        self.resources_of_type(kind)
            .filter_map(|resource| self.resources[resource].group)
            .flat_map(|role| self.resources_in(role))
            .filter(|member| self.resources[*member].kind != ResourceType::IpAddress)
            .filter_map(|member| self.host_name_of(member))
    }
}

fn max_edits(name: &str) -> usize {
    if name.len() < MIN_LENGTH_FOR_TWO_EDITS { 1 } else { 2 }
}

fn most_similar<'a, T>(written: &str, known: impl Iterator<Item = (&'a str, T)>) -> Option<(&'a str, T)> {
    let written = folded(written);
    let limit = max_edits(&written);
    known
        .filter(|(host, _)| host.len() <= MAX_HOST_LENGTH && host.len().abs_diff(written.len()) <= limit)
        .map(|one| (strsim::osa_distance(&written, &folded(one.0)), one))
        .filter(|(edits, _)| *edits <= limit)
        .min_by_key(|(edits, _)| *edits)
        .map(|(_, one)| one)
}
