//! Finds, without a simulation, registry edits in a script that a checkpoint will overwrite.

use callboard_sim::model::version::SqlVersion;

use super::{ResourceStateTracker, Script, Step, TimedScriptStep};
use crate::source::Place;
use crate::survey::paths::canonical;
use crate::survey::{Survey, keys};

/// Returns the steps that change the SSIS configuration path while the resource is offline and the key is
/// checkpointed. The checkpoint overwrites such edits when the resource comes online (`wsfc:W-CHK-03`).
pub(crate) fn find_overwritten_edits(survey: &Survey, script: &Script, ssis: usize) -> Vec<Place> {
    let Some(version) = survey.intended_version(ssis) else { return Vec::new() };
    let mut tracker = CheckpointTracker::new(survey, ssis, version);
    script.lines.iter().filter_map(|line| tracker.apply_step(line)).collect()
}

/// Tracks an SSIS resource and its registry checkpoint through the steps of a script.
struct CheckpointTracker<'a> {
    survey: Survey,
    ssis_resource: usize,
    sql_version: SqlVersion,
    resource_state: ResourceStateTracker,
    /// The path of the SSIS configuration file that the registry checkpoint has saved. The outer `None` means
    /// that there is no checkpoint.
    checkpointed_config_path: Option<Option<String>>,
    /// The registry edits made while the resource was offline, which the checkpoint has not saved.
    uncheckpointed_edits: Vec<(Place, Option<String>)>,
    original_survey: &'a Survey,
}

impl<'a> CheckpointTracker<'a> {
    fn new(survey: &'a Survey, ssis: usize, version: SqlVersion) -> Self {
        let mut state = ResourceStateTracker::new(survey, ssis);
        state.owner_node = state.owner_node.or(Some(0));
        let mut tracker = CheckpointTracker {
            survey: survey.clone(),
            ssis_resource: ssis,
            sql_version: version,
            resource_state: state,
            checkpointed_config_path: None,
            uncheckpointed_edits: Vec::new(),
            original_survey: survey,
        };
        if tracker.has_configuration_checkpoint() {
            let stated = survey.checkpointed_path_value(ssis, version).map(|value| value.data.clone());
            tracker.checkpointed_config_path = Some(stated.or_else(|| tracker.path_on_owner_node()));
        }
        tracker
    }

    fn has_configuration_checkpoint(&self) -> bool {
        let key = self.sql_version.ssis_names().configuration_key;
        self.survey
            .checkpoints_of(self.ssis_resource)
            .any(|checkpoint| keys::checkpoint_covers_key(&checkpoint.key.value, key))
    }

    fn path_on_owner_node(&self) -> Option<String> {
        let owner = self.resource_state.owner_node?;
        self.survey
            .configuration_path_values(self.ssis_resource, self.sql_version)
            .into_iter()
            .find(|found| found.node == owner)
            .map(|found| found.value.data.clone())
    }

    /// Applies one script step. Returns the source location of an earlier registry edit that the checkpoint
    /// overwrites in this step.
    fn apply_step(&mut self, line: &TimedScriptStep) -> Option<Place> {
        self.survey.apply(&line.step);
        if self.resource_state.apply_step(self.original_survey, &line.step) {
            return self.restore_checkpoint();
        }
        match &line.step {
            Step::CheckpointAdd { resource, .. }
                if *resource == self.ssis_resource
                    && self.has_configuration_checkpoint()
                    && self.checkpointed_config_path.is_none() =>
            {
                self.checkpointed_config_path = Some(self.path_on_owner_node());
            }
            Step::CheckpointRemove { resource, .. }
                if *resource == self.ssis_resource && !self.has_configuration_checkpoint() =>
            {
                self.checkpointed_config_path = None;
            }
            Step::RegistryEdit { node, key, value_name, data, .. }
                if keys::is_configuration_path_value(self.sql_version, key, value_name) =>
            {
                let data = data.as_ref().map(|data| data.value.clone());
                match &mut self.checkpointed_config_path {
                    Some(saved_path)
                        if self.resource_state.is_online && Some(*node) == self.resource_state.owner_node =>
                    {
                        *saved_path = data;
                    }
                    Some(_) if Some(*node) == self.resource_state.owner_node => {
                        self.uncheckpointed_edits.push((line.place, data));
                    }
                    _ => {}
                }
            }
            _ => {}
        }
        None
    }

    fn restore_checkpoint(&mut self) -> Option<Place> {
        let saved_path = self.checkpointed_config_path.as_ref()?;
        let lost = self
            .uncheckpointed_edits
            .iter()
            .find(|(_, data)| data.as_deref().map(canonical) != saved_path.as_deref().map(canonical))
            .map(|(place, _)| *place);
        self.uncheckpointed_edits.clear();
        lost
    }
}
