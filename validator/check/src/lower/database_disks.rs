//! Tells the model which disks the databases of clustered instances need.

use callboard_sim::model::storage::DatabaseDisks;

use super::Lowering;
use crate::survey::ResourceType;

impl Lowering<'_, '_> {
    pub(super) fn lower_database_disks(&self) -> DatabaseDisks {
        let ids = &self.ids.resources;
        let mut disks = DatabaseDisks::default();
        for sql in self.survey.resources_of_type(ResourceType::SqlServer) {
            disks
                .shared_volumes
                .extend(self.survey.shared_volumes_of(sql).map(|volume| (ids[sql], ids[volume])));
            disks.unneeded.extend(self.survey.unneeded_disks(sql).into_iter().map(|disk| ids[disk]));
        }
        disks.all_shared_volumes.extend(self.survey.all_shared_volumes().map(|volume| ids[volume]));
        disks.all_shared_volumes.sort_unstable();
        disks.shared_volumes.sort_unstable();
        disks.shared_volumes.dedup();
        disks.unneeded.sort_unstable();
        disks
    }
}
