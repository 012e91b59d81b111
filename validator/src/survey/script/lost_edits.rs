//! Finds, without a simulation, registry edits in a script that a checkpoint will overwrite.

use callboard_sim::model::version::SqlVersion;

use super::{Line, ResourceTracker, Script, Step};
use crate::source::Place;
use crate::survey::paths::canonical;
use crate::survey::{Survey, keys};

/// Returns the steps that change the SSIS configuration path while the resource is offline and the key is
/// checkpointed. The checkpoint overwrites such edits when the resource comes online (`wsfc:W-CHK-03`).
pub(crate) fn lost_edits(survey: &Survey, script: &Script, ssis: usize) -> Vec<Place> {
    let Some(version) = survey.intended_version(ssis) else { return Vec::new() };
    let mut tracker = CheckpointTracker::new(survey, ssis, version);
    script.lines.iter().filter_map(|line| tracker.apply_step(line)).collect()
}

/// Tracks an SSIS resource and its registry checkpoint through the steps of a script.
struct CheckpointTracker<'a> {
    survey: Survey,
    ssis: usize,
    version: SqlVersion,
    at: ResourceTracker,
    /// The configuration path that the checkpoint has saved. The outer `None` means that there is no
    /// checkpoint.
    saved_path: Option<Option<String>>,
    /// The edits made while the resource was offline, which the checkpoint has not saved.
    unsaved: Vec<(Place, Option<String>)>,
    original: &'a Survey,
}

impl<'a> CheckpointTracker<'a> {
    fn new(survey: &'a Survey, ssis: usize, version: SqlVersion) -> Self {
        let mut at = ResourceTracker::of(survey, ssis);
        at.owner = at.owner.or(Some(0));
        let mut tracker = CheckpointTracker {
            survey: survey.clone(),
            ssis,
            version,
            at,
            saved_path: None,
            unsaved: Vec::new(),
            original: survey,
        };
        if tracker.is_registered() {
            let stated = survey.checkpointed_path_value(ssis, version).map(|value| value.data.clone());
            tracker.saved_path = Some(stated.or_else(|| tracker.value_on_owner()));
        }
        tracker
    }

    fn is_registered(&self) -> bool {
        let key = self.version.literals().configuration_key;
        self.survey.checkpoints_of(self.ssis).any(|checkpoint| keys::covers(&checkpoint.key.value, key))
    }

    fn value_on_owner(&self) -> Option<String> {
        let owner = self.at.owner?;
        self.survey
            .configuration_values(self.ssis, self.version)
            .into_iter()
            .find(|found| found.node == owner)
            .map(|found| found.value.data.clone())
    }

    /// Applies one step. Returns the location of an earlier edit that this step overwrites.
    fn apply_step(&mut self, line: &Line) -> Option<Place> {
        self.survey.apply(&line.step);
        if self.at.follow(self.original, &line.step) {
            return self.restore_checkpoint();
        }
        match &line.step {
            Step::CheckpointAdd { resource, .. }
                if *resource == self.ssis && self.is_registered() && self.saved_path.is_none() =>
            {
                self.saved_path = Some(self.value_on_owner());
            }
            Step::CheckpointRemove { resource, .. } if *resource == self.ssis && !self.is_registered() => {
                self.saved_path = None;
            }
            Step::RegistryEdit { node, key, value_name, data, .. }
                if keys::is_configuration_path_value(self.version, key, value_name) =>
            {
                let data = data.as_ref().map(|data| data.value.clone());
                match &mut self.saved_path {
                    Some(saved_path) if self.at.is_online && Some(*node) == self.at.owner => {
                        *saved_path = data;
                    }
                    Some(_) if Some(*node) == self.at.owner => self.unsaved.push((line.place, data)),
                    _ => {}
                }
            }
            _ => {}
        }
        None
    }

    fn restore_checkpoint(&mut self) -> Option<Place> {
        let saved_path = self.saved_path.as_ref()?;
        let lost = self
            .unsaved
            .iter()
            .find(|(_, data)| data.as_deref().map(canonical) != saved_path.as_deref().map(canonical))
            .map(|(place, _)| *place);
        self.unsaved.clear();
        lost
    }
}
