//! Marks in the simulator's model which values were not read from the real cluster, so that results can say
//! when they depend on one.

use callboard_sim::model::ids::*;
use callboard_sim::model::object::Object;
use callboard_sim::model::ssis::ServiceConfig;
use callboard_sim::model::storage::Volume;
use callboard_sim::model::unknown::UnknownFact;

use super::{Lowering, indexes_in_id_order};
use crate::survey::files::FileLocation;
use crate::survey::unknown::EstateTableRef;

impl Lowering<'_, '_> {
    pub(super) fn lower_unknown_facts(&self) -> Vec<UnknownFact> {
        let object = |table: EstateTableRef| match table {
            EstateTableRef::TopLevel | EstateTableRef::Cluster | EstateTableRef::Quorum => Object::Cluster,
            EstateTableRef::Network(network) => Object::Network(self.ids.networks[network]),
            EstateTableRef::Node(node) => Object::Node(self.ids.nodes[node]),
            EstateTableRef::Group(group) => Object::Group(self.ids.groups[group]),
            EstateTableRef::Resource(resource) => Object::Resource(self.ids.resources[resource]),
        };
        self.survey
            .keys_listed_as_unknown
            .iter()
            .map(|&(table, key)| UnknownFact { of: object(table), key })
            .collect()
    }

    /// Marks referenced files as having unknown content, if they are on storage whose files the estate does
    /// not list.
    pub(super) fn mark_unlisted_files(&mut self, contents: &mut IdVec<ContentId, ServiceConfig>) {
        let (nodes, resources) =
            (indexes_in_id_order(&self.ids.nodes), indexes_in_id_order(&self.ids.resources));
        let mut unknown = None;
        for (id, file) in self.interned_storage.files.pairs() {
            let at = match file.volume {
                Volume::Local(node) => FileLocation::Local(nodes[node.index()]),
                Volume::Disk(disk) => FileLocation::Disk(resources[disk.index()]),
                Volume::Share => FileLocation::Share,
            };
            if self.interned_storage.file_contents[id].is_none()
                && self.survey.may_have_unlisted_file(at, &file.path)
            {
                self.interned_storage.file_contents[id] =
                    Some(*unknown.get_or_insert_with(|| contents.push(ServiceConfig::Unknown)));
            }
        }
    }
}
