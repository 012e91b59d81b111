//! Stores the owner's decisions in a plan, and applies them to a fresh export.

use std::collections::{BTreeMap, BTreeSet};

use callboard_diagnosis::checkup::accepted::day_of;
use callboard_plan::file::decisions::{DecisionsV1, StatedNeedV1};
use callboard_sim::model::availability_group::AvailabilityGroup;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::server_object::{Difference, ServerObject};
use callboard_text::count_with_noun;
use callboard_text::phrases::{join_list, quoted_name};
use callboard_validator::change::{ClusterDescription, LiveCluster};
use callboard_validator::check;
use callboard_validator::import::{ESTATE_FILE_NAME, files_as_imported};
use callboard_validator::source::today::Today;
use callboard_validator::words::names::folded;

use super::stored::LoadedPlan;
use crate::answer::Statement;
use crate::commands::accepted::Accepted;
use crate::error::Error;
use crate::io::Io;
use crate::json::parts::LabelV1;

/// The folded group, kind and name of a server object.
type ObjectKey = [String; 3];

fn server_objects(estate: &Estate) -> BTreeMap<ObjectKey, (&AvailabilityGroup, &ServerObject)> {
    let mut all = BTreeMap::new();
    for group in &estate.availability_groups {
        for object in group.server_objects.iter() {
            let key = [&estate.resources[group.resource].name[..], object.kind.info().name, &object.name];
            all.insert(key.map(folded), (group, object));
        }
    }
    all
}

/// Reads the decisions about the estate in the file `name`.
pub(super) fn read(name: &str, estate: &Estate, io: &Io<'_>) -> DecisionsV1 {
    DecisionsV1 {
        acceptances: Accepted::read(name, io).map(|one| one.words),
        needs: stated_needs(name, estate, io),
    }
}

/// Lists the values of `needed` that the last import did not write.
///
/// An import writes `needed = false` for a login that nobody uses. That is no decision: if the login is in use on the
/// day of the change, `gate` must refuse. Without a record of an import, every `needed = false` is the owner's.
fn stated_needs(name: &str, estate: &Estate, io: &Io<'_>) -> Vec<StatedNeedV1> {
    let mut objects = server_objects(estate);
    if objects.is_empty() {
        return Vec::new();
    }

    let imported = files_as_imported(io.files.as_ref(), name);
    let imported = imported.and_then(|files| check::estate(&files, ESTATE_FILE_NAME).estate);
    let guesses = imported.as_deref().map_or_default(server_objects);
    objects.retain(|key, (group, object)| {
        let is_stated = match guesses.get(key) {
            Some((_, guess)) => guess.is_need_unknown || guess.is_needed != object.is_needed,
            // An object that works on no replica counts as not needed, whatever its table says.
            None if object.differences.len() == group.replicas.len() => false,
            None => !object.is_needed || imported.is_some(),
        };
        is_stated && !object.is_need_unknown
    });

    let stated = objects.into_iter();
    stated
        .map(|([group, kind, name], (_, object))| StatedNeedV1 {
            group,
            kind,
            name,
            needed: object.is_needed,
        })
        .collect()
}

fn differences(estate: &Estate, object: &ServerObject) -> BTreeSet<(String, Difference)> {
    let all = object.differences.iter();
    all.map(|(replica, difference)| (folded(&estate.replicas[*replica].server_name), *difference)).collect()
}

/// Lists the unneeded objects that only asynchronous secondaries had when the plan was made, and that are unchanged.
/// A DR test makes such a replica synchronous and then the primary, so an import would take its logins for needed.
fn unchanged_objects_of_secondaries(planned: &Estate, export: &Estate) -> Vec<ObjectKey> {
    let fresh = server_objects(export);
    let mut objects = server_objects(planned);
    objects.retain(|key, (group, object)| {
        let mut hosts = group.replicas.iter().copied().filter(|id| object.difference_on(*id).is_none());
        !object.is_needed
            && !object.is_need_unknown
            && hosts.all(|id| id != group.initial_primary && !planned.replicas[id].modes.is_synchronous())
            && fresh.get(key).is_some_and(|(_, now)| differences(export, now) == differences(planned, object))
    });
    objects.into_keys().collect()
}

impl LoadedPlan {
    /// Returns the export with the decisions of the plan, and the remarks that name them.
    pub(super) fn apply_decisions(
        &self,
        export: LiveCluster,
        today: Today,
    ) -> Result<(LiveCluster, Vec<Statement>), Error> {
        let mut remarks = self.describe_acceptances(export.estate(), today);

        let planned = self.rehearsed_plan.initial_cluster.estate();
        let unchanged = unchanged_objects_of_secondaries(planned, export.estate());
        let mut needs = BTreeMap::from_iter(unchanged.into_iter().map(|key| (key, false)));
        for StatedNeedV1 { group, kind, name, needed } in self.document.origin.decisions.needs.clone() {
            needs.insert([group, kind, name], needed);
        }

        let mut overruled = server_objects(export.estate());
        overruled.retain(|key, (_, object)| {
            needs.get(key).is_some_and(|is_needed| object.is_need_unknown || object.is_needed != *is_needed)
        });
        if overruled.is_empty() {
            return Ok((export, remarks));
        }

        let unneeded = overruled.iter().filter(|(key, _)| !needs[*key]);
        let names =
            BTreeSet::from_iter(unneeded.map(|(_, (_, object))| {
                format!("{} {}", object.kind.info().noun, quoted_name(&object.name))
            }));
        if !names.is_empty() {
            let clause = format!("the approved plan marks {} as not needed", join_list(names, "and"));
            remarks.push(Statement::new(LabelV1::Note, clause));
        }

        let mut description = export.description().clone();
        description.set_needs(|key| needs.get(&key.map(folded)).copied());
        Ok((LiveCluster::new(description, ClusterDescription::default())?, remarks))
    }

    /// Counts the causes that were accepted with the plan, and warns of each entry that has expired since.
    fn describe_acceptances(&self, export: &Estate, today: Today) -> Vec<Statement> {
        let stored = self.document.origin.decisions.acceptances.as_ref();
        let Some(stored) = stored.filter(|stored| !stored.causes.is_empty()) else { return Vec::new() };
        let count = count_with_noun(stored.causes.len(), "cause");
        let clause = format!("{count} in {}, as it was when the plan was made", stored.file);
        let mut remarks = vec![Statement::verbatim(LabelV1::Accepted, clause)];

        let today = day_of(export, today);
        for cause in &stored.causes {
            if let Some(until) = cause.accepted.to_terms().until.filter(|until| *until < today) {
                let clause = format!("an acceptance expired on {until}: {}", cause.text);
                remarks.push(Statement::verbatim(LabelV1::Warning, clause));
            }
        }
        remarks
    }
}
