//! The flaws of the replicas of an availability group.

use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::server_object::Difference;
use callboard_sim::model::service::{agent_service_name, instance_of_engine_service};

use super::differences::Side;
use super::instances::has_start_type;
use super::{FlawSearch, Placement};
use crate::document::estate::ServiceDocument;
use crate::document::replica::ReplicaDocument;
use crate::survey::replicas::{InstanceRef, ReplicaFacts};
use crate::words::names::same_name;

fn takes_log_backups(replica: &ReplicaDocument) -> bool {
    replica.log_backups.value().is_some_and(|databases| !databases.is_empty())
}

impl<'a> FlawSearch<'a> {
    pub(super) fn table_of(&self, replica: &ReplicaFacts) -> &'a ReplicaDocument {
        &self.survey.document.replica[replica.document_index].value
    }

    pub(super) fn check_replicas(&mut self, resource: usize) {
        let survey = self.survey;
        let Some(primary) = survey.initial_primary(resource) else { return };
        for (position, replica) in survey.replicas_of(resource).enumerate() {
            let nodes = match replica.instance {
                InstanceRef::StandAlone(node, service) => {
                    let at = Placement { resource, node };
                    let account = replica.service_account.as_ref().map(|account| account.value.as_str());
                    if self.check_installation(at, service, account) {
                        self.flaws.checked_starts.push(at);
                    }
                    vec![node]
                }
                InstanceRef::Clustered(sql) => {
                    let role = survey.resources[sql].group;
                    role.map_or_default(|role| survey.possible_owners_of_role(role).to_vec())
                }
            };
            for at in nodes.into_iter().map(|node| Placement { resource, node }) {
                self.check_build(
                    at,
                    &self.table_of(replica).product_version,
                    &self.table_of(primary).product_version,
                );
                self.check_differences(at, self.side_of(replica), self.side_of(primary));
                self.check_replica_agent(at, replica);
                self.check_backup_jobs(at, position, replica);
                self.check_unknown_needs(at, position);
                self.check_pending_restart(at);
                self.check_log_backups(at);
                self.check_primary_databases(at, replica, primary);
                self.check_endpoints(at, replica);
                self.check_listener_spns(at, primary);
            }
        }
    }

    fn side_of(&self, replica: &ReplicaFacts) -> Side<'a> {
        Side::Replica(self.table_of(replica), self.survey.engine_of(replica))
    }

    fn agent_of(&self, replica: &ReplicaFacts) -> Option<&'a ServiceDocument> {
        let InstanceRef::StandAlone(node, service) = replica.instance else { return None };
        let engine = self.survey.document.node[node].value.service[service].value.name.text()?;
        Some(self.find_service(node, &agent_service_name(instance_of_engine_service(engine)?))?.1)
    }

    /// Where Agent starts on no replica, something else runs the jobs, unless one of them is for log backups.
    fn check_replica_agent(&mut self, at: Placement, replica: &ReplicaFacts) {
        let Some(agent) = self.agent_of(replica) else { return };
        let Some(name) = agent.name.located() else { return };
        if !has_start_type(agent, "Disabled") {
            self.check_agent_account(at, agent, replica);
        }
        let mut agents = self.survey.replicas_of(at.resource).map(|other| self.agent_of(other));
        if has_start_type(agent, "Disabled") {
            let has_backup_job =
                self.table_of(replica).log_backup_jobs.value().is_some_and(|jobs| !jobs.is_empty());
            if has_backup_job
                || agents.any(|other| other.is_none_or(|other| !has_start_type(other, "Disabled")))
            {
                self.add(at, FlawKind::AgentDisabled, name.value, name.place);
            }
        } else if let Some(stopped) = agent.stopped.located().filter(|flag| flag.value.0) {
            // Agent stops together with its instance, which is then the one fault.
            if !self.survey.is_instance_stopped(replica.instance) {
                self.add(at, FlawKind::AgentStopped, name.value, stopped.place);
            }
        } else if has_start_type(agent, "Manual")
            && agents.flatten().any(|other| has_start_type(other, "Automatic"))
        {
            self.add(at, FlawKind::AgentNotStarted, name.value, name.place);
        }
    }

    /// A replica without backups is normal while it is not preferred, and an outside tool needs no job. So only a job on
    /// the replica that takes the backups shows that the others need one, or a job that is disabled here and not elsewhere.
    fn check_backup_jobs(&mut self, at: Placement, position: usize, replica: &ReplicaFacts) {
        let survey = self.survey;
        let own = self.table_of(replica);
        let Some(jobs) = own.log_backup_jobs.located().filter(|jobs| jobs.value.is_empty()) else { return };
        let preference = survey.backup_preference(at.resource);
        let can_be_preferred = |is_primary| preference.admits(is_primary, survey.backup_priority(replica));

        let tables = Vec::from_iter(survey.replicas_of(at.resource).map(|other| self.table_of(other)));
        let of_working_replica = tables
            .iter()
            .filter(|one| takes_log_backups(one) && !takes_log_backups(own))
            .find_map(|one| one.log_backup_jobs.value()?.first());
        let mut enabled_elsewhere = tables.iter().filter_map(|one| one.log_backup_jobs.value()).flatten();
        let disabled_here = enabled_elsewhere.find(|job| {
            let mut jobs = survey.jobs_differing_on(at.resource, position);
            jobs.any(|(name, difference)| difference == Difference::Disabled && same_name(name, &job.value))
        });

        if let Some(job) = of_working_replica.or(disabled_here)
            && (can_be_preferred(true) || can_be_preferred(false))
        {
            self.add(at, FlawKind::NoBackupJob, &job.value, jobs.place);
        }
    }

    /// One object is enough for the doubt, and a replica can have thousands.
    fn check_unknown_needs(&mut self, at: Placement, position: usize) {
        let mut doubtful = self.survey.server_objects_of(at.resource).filter(|object| object.is_need_unknown);
        if let Some(object) = doubtful.find(|object| object.differences.iter().any(|(on, _)| *on == position))
        {
            self.add(at, FlawKind::NeedUnknown, &object.name.value, object.name.place);
        }
    }
}
