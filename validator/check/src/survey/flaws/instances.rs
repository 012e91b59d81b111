//! The flaws of a SQL Server instance: its services, folders, disks, certificate and build.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::service::{CLUSTER_SERVICE, agent_service_name, engine_service_name};

use super::differences::Side;
use super::{FlawSearch, Placement};
use crate::document::estate::ServiceDocument;
use crate::survey::paths::PathKind;
use crate::survey::unknown::EstateTableRef;
use crate::survey::{ResourceType, Survey, same_name};
use crate::syntax::field::Field;
use crate::words::names::folded;

/// The values of the key `certificate`, each with the flaw that it means.
pub(crate) const CERTIFICATE_STATES: [(&str, Option<FlawKind>); 6] = [
    ("self-signed", None),
    ("present", None),
    ("expired", Some(FlawKind::CertificateExpired)),
    ("not-found", Some(FlawKind::CertificateNotFound)),
    ("no-private-key", Some(FlawKind::PrivateKeyMissing)),
    ("missing", Some(FlawKind::CertificateMissing)),
];

/// Returns the major version and the build number. The second number is left out, because the registry has the
/// service pack there, and SQL Server has 0.
fn parse_build(text: &str) -> Option<(u32, u32)> {
    let mut numbers = text.trim().split('.').map(|number| number.parse().ok());
    Some((numbers.next()??, numbers.nth(1)??))
}

pub(super) fn has_start_type(service: &ServiceDocument, start_type: &str) -> bool {
    service.start_type.text().is_some_and(|stated| same_name(stated, start_type))
}

impl Survey {
    /// Returns whether a service of a node is the database engine of a failover cluster instance. Such a service
    /// has no msdb of its own, and does not answer under the node's name.
    pub(crate) fn is_clustered_engine(&self, node: usize, service: &ServiceDocument) -> bool {
        let is_left_to_cluster = has_start_type(service, "Manual") || has_start_type(service, "Disabled");
        (is_left_to_cluster || service.product_version.value().is_some())
            && service
                .name
                .text()
                .is_some_and(|name| self.flaws().clustered_engines.contains(&(node, folded(name))))
    }

    pub(super) fn find_clustered_engines(&self) -> BTreeSet<(usize, String)> {
        let mut engines = BTreeSet::new();
        for (resource, _, instance) in self.sql_servers() {
            let name = engine_service_name(instance);
            let nodes = self.installations_of(&name).iter().map(|(node, _)| *node);
            let owners = nodes.filter(|node| self.resources[*resource].owners.contains(node));
            engines.extend(owners.map(|node| (node, folded(&name))));
        }
        engines
    }
}

impl<'a> FlawSearch<'a> {
    pub(super) fn find_service(&self, node: usize, name: &str) -> Option<(usize, &'a ServiceDocument)> {
        let (_, index) = self.survey.installations_of(name).iter().find(|(on, _)| *on == node)?;
        Some((*index, &self.survey.document.node[node].value.service[*index].value))
    }

    pub(super) fn owner_of(&self, role: usize) -> Option<usize> {
        let group = &self.survey.groups[role];
        let first = group.preferred.first().or(self.survey.possible_owners_of_role(role).first());
        group.owner.or(first.copied())
    }

    fn service_on_owner(&self, role: usize, name: &str) -> Option<&'a ServiceDocument> {
        // A role that can run nowhere lies on any node, which may have a stand-alone instance of the same name.
        let owner = self.owner_of(role).filter(|owner| self.intended_owners(role).contains(owner))?;
        Some(self.find_service(owner, name)?.1)
    }

    /// Returns the nodes on which a clustered instance is checked. If one list of possible owners leaves its role nowhere
    /// to go, that must not hide what its other nodes lack.
    fn intended_owners(&self, role: usize) -> Vec<usize> {
        let survey = self.survey;
        let owners = survey.possible_owners_of_role(role);
        if !survey.lacks_second_owner(role) {
            return owners.to_vec();
        }
        let sql =
            survey.resources_in(role).find(|one| survey.resources[*one].kind == ResourceType::SqlServer);
        let engine = sql.and_then(|sql| survey.instance_name(sql)).map_or_default(engine_service_name);
        let is_intended = |node: &usize| match self.find_service(*node, &engine) {
            // An engine that starts by itself is a stand-alone instance of the same name.
            Some((_, service)) => {
                !has_start_type(service, "Automatic")
                    && service.start_type.value().is_some()
                    && survey.resources_in(role).any(|one| survey.resources[one].owners.contains(node))
            }
            None => {
                survey.nodes.len() == 2 && sql.is_some_and(|sql| survey.resources[sql].owners.contains(node))
            }
        };
        (0..survey.nodes.len()).filter(|node| owners.contains(node) || is_intended(node)).collect()
    }

    pub(super) fn check_clustered_instance(&mut self, resource: usize, role: usize) {
        let survey = self.survey;
        let document = &survey.document.resource[resource].value;
        let instance = survey.instance_name(resource);
        let name = instance.map_or_default(engine_service_name);
        let usual_account = survey.clustered_sql_account(resource, instance.unwrap_or_default());
        let on_owner = self.service_on_owner(role, &name);
        let are_disks_known = self.check_disks(resource, role);
        for node in self.intended_owners(role) {
            let at = Placement { resource, node };
            self.check_service(at, role, &name);
            self.check_pending_restart(at);
            if are_disks_known && document.data_folders.value().is_some() {
                self.flaws.checked_data.push(at);
            }
            let Some((index, service)) = self.find_service(node, &name) else {
                self.check_account(at, usual_account);
                // An export that never looked at any node keeps its verdict.
                let was_sought = document.tempdb_folders.value().is_some() || survey.is_collected();
                if was_sought && survey.is_unknown(EstateTableRef::Node(node), "service") {
                    self.add(at, FlawKind::NodeNotRead, &name, survey.nodes[node].name.place);
                }
                continue;
            };
            let is_read = self.check_installation(at, index, service.account.text().or(usual_account));
            if is_read && are_disks_known && document.system_folders.value().is_some() {
                self.flaws.checked_starts.push(at);
            }
            // A rolling upgrade keeps the nodes of the other version off the possible owners of the instance or its name.
            let release_on = |node: usize| survey.nodes[node].sql_server.or(survey.sql);
            let releases = release_on(node).zip(self.owner_of(role).and_then(release_on));
            let is_kept_off = releases.is_some_and(|(own, running)| own != running)
                || survey.resources_in(role).map(|one| &survey.resources[one]).any(|one| {
                    matches!(one.kind, ResourceType::SqlServer | ResourceType::NetworkName)
                        && !one.owners.contains(&node)
                });
            if let Some((on_owner, owner)) = on_owner.zip(self.owner_of(role)).filter(|_| !is_kept_off) {
                let first = self.flaws.found.len();
                self.check_build(at, &service.product_version, &on_owner.product_version);
                let side =
                    |node: usize, engine| Side::ClusteredInstance(&survey.document.node[node].value, engine);
                self.check_differences(at, side(node, service), side(owner, on_owner));
                self.flaws.found[first..].iter_mut().for_each(|flaw| flaw.service = Some(index));
            }
        }
    }

    pub(super) fn check_agent(&mut self, resource: usize, role: usize) {
        let survey = self.survey;
        let sql =
            survey.resources_in(role).find(|one| survey.resources[*one].kind == ResourceType::SqlServer);
        let Some(name) = sql.and_then(|sql| survey.instance_name(sql)).map(agent_service_name) else {
            return;
        };
        for node in self.intended_owners(role) {
            let at = Placement { resource, node };
            self.check_service(at, role, &name);
            self.check_account(at, self.find_service(node, &name).and_then(|(_, one)| one.account.text()));
        }
    }

    fn check_service(&mut self, at: Placement, role: usize, name: &str) {
        let node_place = self.survey.nodes[at.node].name.place;
        match self.find_service(at.node, name) {
            Some((_, service)) if has_start_type(service, "Disabled") => {
                self.add(
                    at,
                    FlawKind::ServiceDisabled,
                    name,
                    service.start_type.place().unwrap_or(node_place),
                );
            }
            None if self.proves_absence(at, role, name) => {
                self.add(at, FlawKind::ServiceMissing, name, node_place);
            }
            _ => {}
        }
    }

    /// Most estates leave the services of a clustered instance out, or list one only for its account. So a
    /// service is absent only if the owner node has it as Setup leaves it, or the list has even the Cluster
    /// service.
    fn proves_absence(&self, at: Placement, role: usize, name: &str) -> bool {
        let Some(on_owner) = self.service_on_owner(role, name) else { return false };
        (has_start_type(on_owner, "Manual") || self.find_service(at.node, CLUSTER_SERVICE).is_some())
            && !self.survey.is_unknown(EstateTableRef::Node(at.node), "service")
    }

    /// Checks what a database engine needs from its node. Returns whether all of that was read.
    pub(super) fn check_installation(&mut self, at: Placement, index: usize, account: Option<&str>) -> bool {
        let service = &self.survey.document.node[at.node].value.service[index].value;
        let first = self.flaws.found.len();
        let is_account_read = self.check_account(at, account);
        for folder in service.missing_folders.value().into_iter().flatten() {
            // A passive node cannot see a clustered disk, so that proves nothing.
            if self.survey.path_kind(&folder.value) == PathKind::Local {
                self.add(at, FlawKind::TempdbFolderMissing, &folder.value, folder.place);
            }
        }
        if let Some(state) = service.certificate.located()
            && let Some((_, Some(kind))) =
                CERTIFICATE_STATES.iter().find(|(word, _)| same_name(word, state.value))
        {
            self.add(at, *kind, service.name.text().unwrap_or_default(), state.place);
        }
        self.flaws.found[first..].iter_mut().for_each(|flaw| flaw.service = Some(index));
        self.flaws.checked_folders.extend(service.missing_folders.value().map(|_| at));
        self.flaws.checked_certificates.extend(service.certificate.value().map(|_| at));
        is_account_read && service.missing_folders.value().is_some() && service.certificate.value().is_some()
    }

    pub(super) fn check_build(&mut self, at: Placement, own: &Field<String>, running: &Field<String>) {
        let Some(stated) = own.located() else { return };
        let Some((own, running)) = parse_build(stated.value).zip(running.text().and_then(parse_build)) else {
            return;
        };
        let is_replica = self.survey.resources[at.resource].kind == ResourceType::AvailabilityGroup;
        match own.cmp(&running) {
            Ordering::Equal => self.flaws.checked_builds.push(at),
            // CLU049 reports a replica with another major version.
            _ if own.0 != running.0 && is_replica => {}
            _ if own.0 < running.0 => self.add(at, FlawKind::OlderVersion, stated.value, stated.place),
            _ if own.0 > running.0 => self.add(at, FlawKind::NewerVersion, stated.value, stated.place),
            Ordering::Less => self.add(at, FlawKind::OlderBuild, stated.value, stated.place),
            Ordering::Greater => self.add(at, FlawKind::NewerBuild, stated.value, stated.place),
        }
    }

    /// Checks the disk of each folder of a clustered instance. Returns whether the disks of all are known.
    fn check_disks(&mut self, resource: usize, role: usize) -> bool {
        const SYSTEM: [FlawKind; 2] = [FlawKind::SystemDiskStaysBehind, FlawKind::SystemDiskNotRequired];
        const DATA: [FlawKind; 2] = [FlawKind::DataDiskStaysBehind, FlawKind::DataDiskNotRequired];
        let survey = self.survey;
        let document = &survey.document.resource[resource].value;
        let has_dependencies = !survey.is_unknown(EstateTableRef::Resource(resource), "depends-on");
        let lists = [
            (&document.system_folders, SYSTEM),
            (&document.tempdb_folders, SYSTEM),
            (&document.data_folders, DATA),
        ];
        let mut seen = BTreeSet::new();
        for (folders, [stays_behind, not_required]) in lists {
            for folder in folders.value().into_iter().flatten() {
                let PathKind::Disk(disk) = survey.path_kind(&folder.value) else { continue };
                if !seen.insert(disk) || self.has_own_disk_like(role, disk) {
                    continue;
                }
                let (kind, spared) = match survey.resources[disk].group {
                    Some(other) if other != role => (stays_behind, self.owner_of(role)),
                    _ if has_dependencies && !survey.requires(resource, disk) => (not_required, None),
                    _ => continue,
                };
                for node in self.intended_owners(role).into_iter().filter(|node| Some(*node) != spared) {
                    self.add(
                        Placement { resource, node },
                        kind,
                        &survey.resources[disk].name.value,
                        folder.place,
                    );
                }
            }
        }
        let shared =
            [&document.system_folders, &document.data_folders].into_iter().filter_map(Field::value).flatten();
        let local =
            Vec::from_iter(shared.filter(|folder| survey.path_kind(&folder.value) == PathKind::Local));
        if let Some(folder) = local.first()
            && self.are_all_volumes_known(role)
        {
            let owner = self.owner_of(role);
            for node in self.intended_owners(role).into_iter().filter(|node| Some(*node) != owner) {
                self.add(
                    Placement { resource, node },
                    FlawKind::DataOnLocalDrive,
                    &folder.value,
                    folder.place,
                );
            }
        }
        has_dependencies && local.is_empty()
    }

    /// What looks local can be a volume that was not read, or one that other software replicates.
    fn are_all_volumes_known(&self, role: usize) -> bool {
        use ResourceType::{GenericService, IpAddress, NetworkName, PhysicalDisk, SqlServer, SqlServerAgent};
        let survey = self.survey;
        let kinds = Vec::from_iter(survey.resources_in(role).map(|one| survey.resources[one].kind));
        let has_volumes = |one: usize| !survey.document.resource[one].value.volumes.is_empty();
        kinds.contains(&PhysicalDisk)
            && kinds.iter().all(|kind| {
                [PhysicalDisk, IpAddress, NetworkName, SqlServer, SqlServerAgent, GenericService]
                    .contains(kind)
            })
            && survey
                .resources_in(role)
                .filter(|one| survey.resources[*one].kind == PhysicalDisk)
                .all(has_volumes)
    }

    /// Two instances that never meet on a node can use the same drive letter, each for its own disk.
    fn has_own_disk_like(&self, role: usize, disk: usize) -> bool {
        let volumes = |one: usize| &self.survey.document.resource[one].value.volumes;
        let mut own = self.survey.resources_in(role).filter(|one| *one != disk).flat_map(volumes);
        own.any(|volume| volumes(disk).iter().any(|other| same_name(&other.value, &volume.value)))
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_patch_level_equals_the_product_version_of_its_build() {
        assert_eq!(parse_build("13.3.6300.2"), Some((13, 6300)));
        assert_eq!(parse_build(" 13.0.6300.2"), Some((13, 6300)));
        assert_eq!(parse_build("2019"), None);
    }
}
