//! Gives the resources and services of the model their flaws.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::Flaw;

use super::Lowering;
use crate::survey::flaws::{CERTIFICATE_STATES, FlawFacts};

impl Lowering<'_, '_> {
    pub(super) fn add_flaws(&mut self, estate: &mut Estate) {
        let survey = self.survey;
        for service in survey.document.node.iter().flat_map(|node| &node.value.service) {
            // This reports a word that the key does not take.
            self.keyword_or_default(&service.value.certificate, &CERTIFICATE_STATES, None);
        }
        let flaws = survey.flaws();
        let ids = &self.ids;
        for FlawFacts { at, kind, subject, service } in &flaws.found {
            let service = service.map(|index| ids.services[at.node][index]);
            let resource = &mut estate.resources[ids.resources[at.resource]];
            resource.flaws.push(Flaw {
                kind: *kind,
                node: ids.nodes[at.node],
                subject: subject.value.clone(),
                service: service.map(|id| estate.services[id].name.clone()),
            });
            if let Some(id) = service.filter(|_| kind.stops_start() && resource.is_availability_group()) {
                estate.services[id].start_blocker.get_or_insert(*kind);
            }
        }
        estate.resources.iter_mut().for_each(|resource| resource.flaws.sort());
        for at in &flaws.checked_starts {
            estate.resources[ids.resources[at.resource]].checked_on.start.insert(ids.nodes[at.node]);
        }
        for at in &flaws.checked_data {
            estate.resources[ids.resources[at.resource]].checked_on.data.insert(ids.nodes[at.node]);
        }
        for at in &flaws.checked_folders {
            estate.resources[ids.resources[at.resource]].checked_on.folders.insert(ids.nodes[at.node]);
        }
        for at in &flaws.checked_certificates {
            estate.resources[ids.resources[at.resource]].checked_on.certificate.insert(ids.nodes[at.node]);
        }
        for at in &flaws.checked_builds {
            estate.resources[ids.resources[at.resource]].checked_on.build.insert(ids.nodes[at.node]);
        }
    }
}
