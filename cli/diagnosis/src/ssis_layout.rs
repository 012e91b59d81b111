//! Finds the layout that SSIS has in a cluster.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::ssis::Layout;

/// Returns the layout that SSIS has, if it is clustered or runs beside a clustered instance.
pub fn present_layout(estate: &Estate) -> Option<Layout> {
    let engines = estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. }));
    let roles = Vec::from_iter(engines.map(|engine| engine.group));
    Some(match estate.intended.as_slice() {
        [] if roles.is_empty() => return None,
        [] => Layout::NotClustered,
        [ssis] if roles.contains(&estate.resources[ssis.resource].group) => Layout::SameRole,
        // The core group is no role of its own.
        [ssis] if !roles.is_empty() && estate.groups[estate.resources[ssis.resource].group].core => {
            Layout::SameRole
        }
        [_] => Layout::OwnRole,
        _ => return None,
    })
}
