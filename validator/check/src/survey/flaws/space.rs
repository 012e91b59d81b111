//! The flaws of disk space: a log that is soon full without a replica, and a secondary with less room than its primary.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use callboard_sim::impact::headroom::{Deadline, GrowingLogs, Headroom};
use callboard_sim::model::assumptions::{Assumption, Assumptions};
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::space::{DiskSpace, GroupLogs};

use super::{FlawSearch, Placement};
use crate::document::values::Unit;
use crate::source::Place;
use crate::survey::folded;
use crate::survey::replicas::ReplicaFacts;
use crate::survey::space::{disks_of, file_set, logs_of, to_disk};

/// The figures behind the flaws.
#[derive(Debug, Clone, Default)]
pub(crate) struct SpaceFacts {
    /// By the index of the group's resource. Empty if the estate states no figures.
    pub(crate) logs: BTreeMap<usize, Arc<GroupLogs>>,
    /// The earliest deadline of each folded subject, with its estimate.
    pub(crate) deadlines: BTreeMap<String, (Deadline, Arc<Headroom>)>,
    /// By node and folded mount point: a volume, and its counterpart on the primary.
    pub(crate) smaller_volumes: BTreeMap<(usize, String), [DiskSpace; 2]>,
}

impl FlawSearch<'_> {
    pub(super) fn check_space(&mut self) {
        let survey = self.survey;
        if survey.document.resource.iter().all(|one| one.value.log_file.is_empty())
            && survey.document.replica.iter().all(|one| one.value.disk_space.is_empty())
        {
            return;
        }
        let mut by_instance: BTreeMap<String, Vec<&ReplicaFacts>> = BTreeMap::new();
        for (resource, table) in survey.document.resource.iter().enumerate() {
            if survey.replicas_of(resource).next().is_none() {
                continue;
            }
            self.flaws.space.logs.insert(resource, Arc::new(logs_of(&table.value)));
            self.compare_volumes(resource);
            for replica in survey.replicas_of(resource) {
                by_instance.entry(folded(&replica.name.value)).or_default().push(replica);
            }
        }
        by_instance.values().for_each(|replicas| self.check_log_room(replicas));
    }

    fn add_to_replica(&mut self, replica: &ReplicaFacts, kind: FlawKind, subject: &str, place: Place) {
        let survey = self.survey;
        for &node in survey.possible_replica_nodes(replica) {
            self.add(Placement { resource: replica.availability_group, node }, kind, subject, place);
        }
    }

    fn compare_volumes(&mut self, resource: usize) {
        let survey = self.survey;
        let Some(primary) = survey.initial_primary(resource) else { return };
        let mut growing = BTreeMap::from_iter(
            disks_of(self.table_of(primary)).into_iter().map(|disk| (disk.file_set, disk)),
        );
        // Volumes that claim the same file set cannot be paired.
        for disks in survey.replicas_of(resource).map(|replica| disks_of(self.table_of(replica))) {
            let mut seen = BTreeSet::new();
            for disk in disks.iter().filter(|disk| !seen.insert(disk.file_set)) {
                growing.remove(&disk.file_set);
            }
        }
        let stated = &survey.document.resource[resource].value.log_file;
        let files = || self.flaws.space.logs[&resource].read.iter().flat_map(|log| &log.files);
        growing.retain(|set, _| {
            files().any(|file| file.file_set == *set && file.allowed_growth() > 0)
                || stated.iter().all(|file| file_set(&file.value.file_set) != *set)
        });
        for replica in survey.replicas_of(resource) {
            let mut seen = BTreeSet::new();
            for table in &self.table_of(replica).disk_space {
                if let Ok(own) = to_disk(&table.value)
                    && let Some(other) = growing.get(&own.file_set)
                    && own.is_much_less_than(other)
                    && seen.insert(folded(&own.mount_point))
                {
                    self.add_to_replica(replica, FlawKind::VolumeSmaller, &own.mount_point, table.place);
                    for &node in survey.possible_replica_nodes(replica) {
                        let key = (node, folded(&own.mount_point));
                        self.flaws.space.smaller_volumes.insert(key, [own.clone(), other.clone()]);
                    }
                }
            }
        }
    }

    /// `replicas` are those of one instance. The groups that lose a partner together fill its volumes together.
    fn check_log_room(&mut self, replicas: &[&ReplicaFacts]) {
        let survey = self.survey;
        let stated = survey
            .assumption_override(Assumption::TolerableAbsence)
            .and_then(|time| time.time(Unit::Milliseconds));
        let tolerable = stated.unwrap_or_else(|| Assumptions::default().time(Assumption::TolerableAbsence));
        let mut by_partner: BTreeMap<&[usize], BTreeSet<usize>> = BTreeMap::new();
        for (at, own) in replicas.iter().enumerate() {
            for partner in
                survey.replicas_of(own.availability_group).filter(|one| one.instance != own.instance)
            {
                by_partner.entry(survey.possible_replica_nodes(partner)).or_default().insert(at);
            }
        }
        let disks = Vec::from_iter(replicas.iter().map(|one| disks_of(self.table_of(one))));
        let mut short = vec![BTreeSet::new(); replicas.len()];
        let SpaceFacts { logs, deadlines, .. } = &mut self.flaws.space;
        for together in BTreeSet::from_iter(by_partner.into_values()) {
            let growing = |at: &usize| GrowingLogs {
                logs: &logs[&replicas[*at].availability_group],
                disks: &disks[*at],
                only: None,
            };
            let Some(headroom) =
                Headroom::estimate(&Vec::from_iter(together.iter().map(growing))).map(Arc::new)
            else {
                continue;
            };
            for deadline in headroom.shorter_than(tolerable) {
                let subject = folded(deadline.limit.subject());
                if deadlines.get(&subject).is_none_or(|(known, _)| deadline.time < known.time) {
                    deadlines.insert(subject.clone(), (deadline.clone(), Arc::clone(&headroom)));
                }
                for at in &together {
                    short[*at].insert(subject.clone());
                }
            }
        }
        for (replica, subjects) in replicas.iter().zip(short).filter(|(_, subjects)| !subjects.is_empty()) {
            self.add_short_rooms(replica, subjects);
        }
    }

    /// Adds those of the folded `subjects` that are volumes or databases of the replica's own group.
    fn add_short_rooms(&mut self, replica: &ReplicaFacts, mut subjects: BTreeSet<String>) {
        let survey = self.survey;
        let files = &survey.document.resource[replica.availability_group].value.log_file;
        let volumes = self.table_of(replica).disk_space.iter().map(|disk| &disk.value.volume_mount_point);
        for name in volumes
            .chain(files.iter().map(|file| &file.value.database_name))
            .filter_map(|name| name.located())
        {
            if subjects.remove(&folded(name.value)) {
                self.add_to_replica(replica, FlawKind::LogRoomShort, name.value, name.place);
            }
        }
    }
}
