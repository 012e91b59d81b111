//! Edits of the registry entry that a script loses, found by following its steps without a simulation.

use callboard_sim::model::version::SqlVersion;

use super::{Line, Script, Step, Whereabouts};
use crate::source::Place;
use crate::survey::paths::canonical;
use crate::survey::{Survey, keys};

/// Where the script edits the entry of an SSIS resource without effect: below a registered key while the resource is
/// offline, so that coming online writes the checkpoint over it (`wsfc:W-CHK-03`).
pub(crate) fn lost_edits(survey: &Survey, script: &Script, ssis: usize) -> Vec<Place> {
    let Some(version) = survey.intended_version(ssis) else { return Vec::new() };
    let mut order = Order::new(survey, ssis, version);
    script.lines.iter().filter_map(|line| order.play(line)).collect()
}

/// What matters of the estate while the steps are read.
struct Order<'a> {
    survey: Survey,
    ssis: usize,
    version: SqlVersion,
    at: Whereabouts,
    /// The saved value of the entry, while a checkpoint covers it.
    copy: Option<Option<String>>,
    /// Edits not saved so far.
    unsaved: Vec<(Place, Option<String>)>,
    original: &'a Survey,
}

impl<'a> Order<'a> {
    fn new(survey: &'a Survey, ssis: usize, version: SqlVersion) -> Self {
        let mut at = Whereabouts::of(survey, ssis);
        at.owner = at.owner.or(Some(0));
        let mut order = Order {
            survey: survey.clone(),
            ssis,
            version,
            at,
            copy: None,
            unsaved: Vec::new(),
            original: survey,
        };
        if order.is_registered() {
            let stated = survey.saved_copy(ssis, version).map(|value| value.data.clone());
            order.copy = Some(stated.or_else(|| order.owners_value()));
        }
        order
    }

    fn is_registered(&self) -> bool {
        let key = self.version.literals().configuration_key;
        self.survey.checkpoints_of(self.ssis).any(|checkpoint| keys::covers(&checkpoint.key.value, key))
    }

    fn owners_value(&self) -> Option<String> {
        let owner = self.at.owner?;
        self.survey
            .configuration_values(self.ssis, self.version)
            .into_iter()
            .find(|found| found.node == owner)
            .map(|found| found.value.data.clone())
    }

    /// Simulates a line; the place of an edit that it turns out to lose.
    fn play(&mut self, line: &Line) -> Option<Place> {
        self.survey.apply(&line.step);
        if self.at.follow(self.original, &line.step) {
            return self.comes_online();
        }
        match &line.step {
            Step::CheckpointAdd { resource, .. }
                if *resource == self.ssis && self.is_registered() && self.copy.is_none() =>
            {
                self.copy = Some(self.owners_value());
            }
            Step::CheckpointRemove { resource, .. } if *resource == self.ssis && !self.is_registered() => {
                self.copy = None;
            }
            Step::RegistryEdit { node, key, value_name, data, .. }
                if keys::is_entry(self.version, key, value_name) =>
            {
                let data = data.as_ref().map(|data| data.value.clone());
                match &mut self.copy {
                    Some(copy) if self.at.is_online && Some(*node) == self.at.owner => *copy = data,
                    Some(_) if Some(*node) == self.at.owner => self.unsaved.push((line.place, data)),
                    _ => {}
                }
            }
            _ => {}
        }
        None
    }

    fn comes_online(&mut self) -> Option<Place> {
        let copy = self.copy.as_ref()?;
        let lost = self
            .unsaved
            .iter()
            .find(|(_, data)| data.as_deref().map(canonical) != copy.as_deref().map(canonical))
            .map(|(place, _)| *place);
        self.unsaved.clear();
        lost
    }
}
