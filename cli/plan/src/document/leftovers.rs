//! Words the edits that a plan does not make.

use std::collections::BTreeSet;

use callboard_text::count_with_noun;
use callboard_text::edits::{describe_edit, name_edit};
use callboard_text::phrases::name_few;
use callboard_validator::change::{Key, LiveCluster};
use callboard_validator::settings::edits::Edit;

use crate::file::LeftOutV1;
use crate::planner::Plan;
use crate::planner::leftovers::is_misplaced;

pub(super) fn to_json(plan: &Plan) -> LeftOutV1 {
    let left = &plan.leftovers;
    let describe = |edit: &Edit| match explain(edit, &plan.final_cluster) {
        Some(why) => format!("{}; {why}", describe_edit(edit)),
        None => describe_edit(edit),
    };
    let keys = |edits: &[Edit]| {
        edits.iter().filter_map(|edit| Some(edit.key.or(edit.section)?.name().to_owned())).collect()
    };

    LeftOutV1 {
        settings: left.settings.iter().map(describe).collect(),
        omitted: left.omitted.iter().map(name_edit).collect(),
        states: keys(&left.states),
        inputs: keys(&left.inputs),
    }
}

/// Says why no step can make an edit, or what it takes by hand.
fn explain(edit: &Edit, cluster: &LiveCluster) -> Option<&'static str> {
    let key = edit.key?;
    if is_misplaced(edit, cluster) {
        return Some("that key belongs to another type of resource, which `callboard validate` names");
    }

    match key {
        Key::PossibleOwners | Key::PreferredOwners => {
            Some("SQL Server derives them from the failover modes of the replicas")
        }
        Key::RolePersistentState | Key::ResourcePersistentState => {
            Some("to stop or start a resource, change its `state`")
        }
        Key::NodeId | Key::DefaultOwner => Some("the cluster sets that itself"),
        Key::TempdbFolders => Some("that needs a restart, and a local folder must exist on every node"),
        Key::SystemFolders | Key::DataFolders => Some("those files must be moved while they are offline"),
        Key::MissingDatabases if edit.setting.a.is_some() => {
            Some("restore or seed each database there, and join it to the group")
        }
        Key::ProductVersion | Key::ServiceBuild => Some("`--change patch` plans an update"),
        _ => key.row().takes_effect.needs_restart().then_some("that needs a restart"),
    }
}

impl LeftOutV1 {
    pub(crate) fn is_empty(&self) -> bool {
        [&self.settings, &self.omitted, &self.states, &self.inputs].iter().all(|list| list.is_empty())
    }

    /// Returns the words for line 1, if a setting is left out.
    pub fn count_settings(&self) -> Option<String> {
        (!self.settings.is_empty())
            .then(|| format!("leaves out {}", count_with_noun(self.settings.len(), "setting")))
    }

    /// Returns one clause for the differences that ask for no work.
    pub fn describe_rest(&self) -> Option<String> {
        let mut clauses = Vec::new();
        if !self.omitted.is_empty() {
            clauses.push(format!(
                "kept, although the desired estate omits it: {}",
                name_few(self.omitted.clone(), "and")
            ));
        }

        let kinds = [(&self.states, "reported state"), (&self.inputs, "simulation input")];
        let counts = kinds
            .iter()
            .filter(|(keys, _)| !keys.is_empty())
            .map(|(keys, noun)| count_with_noun(keys.len(), noun));
        let keys = BTreeSet::from_iter(self.states.iter().chain(&self.inputs).cloned());
        if !keys.is_empty() {
            let counts = Vec::from_iter(counts).join(" and ");
            clauses.push(format!(
                "the estates also differ in {counts}, which no step sets: {}",
                name_few(Vec::from_iter(keys), "and")
            ));
        }
        (!clauses.is_empty()).then(|| clauses.join("; "))
    }

    /// Returns a sentence for each setting that the plan leaves out.
    pub fn to_lines(&self) -> Vec<String> {
        self.settings.iter().map(|edit| format!("Left out, and not rehearsed: {edit}.")).collect()
    }
}
