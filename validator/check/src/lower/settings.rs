//! Precomputes the cluster configurations that a script's property changes (`set` steps) can lead to. Each
//! value is written into the estate's TOML tree, which is then converted to the simulator's model again, so
//! that all range and unit checks apply to it.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{EstateId, Id};

use crate::document::estate::EstateDocument;
use crate::lower;
use crate::reader::Reader;
use crate::source::SourceId;
use crate::survey::Survey;
use crate::survey::script::setting::PropertyAssignment;
use crate::survey::script::{Script, Step};
use crate::syntax::tree::Tree;

/// The maximum number of property changes (`set` steps) in a script. Each may be refused at run time, and so
/// doubles the number of possible cluster configurations.
const MAX_SET_STEPS: usize = 8;

/// The cluster configurations that the property changes (`set` steps) of a script can lead to.
#[derive(Debug, Clone, Default)]
pub(crate) struct ScriptedPropertyChanges {
    /// The cluster configurations that the script's property changes (`set` steps) can lead to, in id order.
    /// `None` marks an invalid one.
    pub(crate) estates_after_set_steps: Vec<Option<Estate>>,
    /// For each `set` step of the script, by its index, the changes that it can make as (id of the cluster
    /// configuration before, id of the one after).
    pub(crate) transitions_by_step: BTreeMap<usize, Vec<(EstateId, EstateId)>>,
    /// The name-resolved estate after all property changes (`set` steps) of the script have been applied.
    pub(crate) survey_after_set_steps: Option<Survey>,
}

/// Applies each property change (`set` step) of a script to every cluster configuration that can be active
/// before it, and converts the results to the simulator's model.
pub(crate) fn lower_property_changes(
    tree: &Tree,
    source: SourceId,
    script: &Script,
    first: Option<&Estate>,
    reader: &mut Reader<'_>,
) -> ScriptedPropertyChanges {
    let mut settings = ScriptedPropertyChanges::default();
    let mut trees = vec![tree.clone()];
    for (count, (line, setting)) in property_assignment_steps(script).enumerate() {
        if count == MAX_SET_STEPS {
            let message = format!("the script has more than {MAX_SET_STEPS} `set` steps");
            reader.report("SYN008", "set", setting.property.place, message).help("split the scenario");
            return settings;
        }
        let before = trees.len();
        for from in 0..before {
            let mut changed = trees[from].clone();
            setting.apply(&mut changed);
            let (survey, estate) = lower_changed_estate(changed.clone(), source, script, reader);
            check_no_objects_added_or_removed(setting, first, estate.as_ref(), reader);
            trees.push(changed);
            settings.estates_after_set_steps.push(estate);
            settings.survey_after_set_steps = Some(survey);
        }
        let after = |from| (EstateId::from_index(from), EstateId::from_index(before + from));
        settings.transitions_by_step.insert(line, (0..before).map(after).collect());
    }
    settings
}

fn property_assignment_steps(script: &Script) -> impl Iterator<Item = (usize, &PropertyAssignment)> {
    script.lines.iter().enumerate().filter_map(|(line, step)| match &step.step {
        Step::Set(setting) => Some((line, setting)),
        _ => None,
    })
}

fn lower_changed_estate(
    tree: Tree,
    source: SourceId,
    script: &Script,
    reader: &mut Reader<'_>,
) -> (Survey, Option<Estate>) {
    let document = reader.deserialize_document::<EstateDocument>(tree);
    let survey = Survey::build(document, source, reader);
    let estate = lower::lower_estate(&survey, script, reader).map(|(estate, _)| estate);
    (survey, estate)
}

/// Reports a `set` step that adds or removes objects, or that makes the configuration invalid.
fn check_no_objects_added_or_removed(
    setting: &PropertyAssignment,
    first: Option<&Estate>,
    changed: Option<&Estate>,
    reader: &mut Reader<'_>,
) {
    let Some(first) = first else { return };
    let property = &setting.property;
    match changed {
        Some(changed) if object_names_and_counts(first) == object_names_and_counts(changed) => {}
        Some(_) => {
            let message = format!("`set` cannot change `{}`", property.value);
            let help = "`set` changes properties; it cannot add or remove objects";
            reader.report("SYN003", &property.value, property.place, message).help(help);
        }
        // The value was already reported with a more specific error.
        None if lower::has_blocking_error(reader) => {}
        None => {
            let message = format!("Windows would reject this value of `{}`", property.value);
            let help = "a resource can depend only on other resources in its role, without cycles";
            reader.report("SYN003", &property.value, setting.value.place, message).help(help);
        }
    }
}

/// Returns the names and counts of an estate's objects, to detect a `set` step that adds or removes one.
fn object_names_and_counts(estate: &Estate) -> impl PartialEq {
    let nodes = estate.cluster.nodes.iter().map(|node| node.name.clone());
    let groups = estate.groups.iter().map(|group| group.name.clone());
    let resources = estate.resources.iter().map(|resource| resource.name.clone());
    let services = estate.services.iter().map(|service| service.name.clone());
    let clients = estate.clients.iter().map(|client| client.name.clone());
    let entries = estate.entries.iter().map(|entry| entry.key.clone());
    let files = estate.files.iter().map(|file| file.path.clone());
    let named =
        nodes.chain(groups).chain(resources).chain(services).chain(clients).chain(entries).chain(files);
    let counted = [estate.data.len(), estate.contents.len(), estate.stores.len(), estate.checkpoints.len()];
    (named.collect::<Vec<_>>(), estate.packages.iter().cloned().collect::<Vec<_>>(), counted)
}
