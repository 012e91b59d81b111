//! Statements about the causes of an uncertain verdict: random choices, facts missing from the estate, and
//! effects that are not simulated.

use callboard_diagnosis::findings;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::{
    Assessment, DecidingRandomChoice, MissingEvidence, RunEffects, SettingInfluence, list_unknown_settings,
};
use callboard_text::phrases::{display_host, join_list, singular_or_plural};
use callboard_text::powershell::string_literal_for_console;

use super::AssessedRun;
use crate::answer::model::Topic;
use crate::answer::model::fetch::Source;
use crate::answer::phrases::wording::{self, format_node, format_resource, format_role};
use crate::answer::phrases::{failure_causes, unknown, validation};
use crate::answer::{Answer, Prominence, Statement, Subject, Unknown};
use crate::json::parts::LabelV1;

const MAX_UNSIMULATED_PROBLEMS_SHOWN: usize = 2;

/// Warns that the described effects are only one of several possible outcomes.
pub(super) fn multiple_outcomes_caveat(estate: &Estate, assessment: &Assessment) -> Option<Statement> {
    let effects = &assessment.effects;
    let caution = |clause: &str| Statement::new(LabelV1::Caution, clause).weighing(Prominence::First);
    let lacks_resources = |missing: &_| matches!(missing, MissingEvidence::RoleResourcesNotImported(_));
    match &assessment.deciding_random_choice {
        _ if assessment.is_harm_uncertain && effects.cluster_stop.is_some() => Some(caution(
            "it is unknown whether the cluster keeps quorum; this answer counts only the known votes",
        )),
        Some(chance) if !assessment.is_harm_uncertain => {
            let case = if chance.harmful_outcome_effects.is_some() { "best" } else { "worst" };
            Some(caution(&format!(
                "{}; this answer shows the {case} case",
                describe_random_choice(estate, chance)
            )))
        }
        // Another statement reports the role whose resources are missing, and names it.
        _ if assessment.decisive_unknown_settings().count() == 1
            && effects.missing_evidence.iter().any(lacks_resources) =>
        {
            None
        }
        _ => {
            let facts = unknown::summarize_missing_facts(estate, assessment.decisive_unknown_settings())?;
            Some(
                caution("this answer assumes Windows defaults for what was not collected")
                    .with_detail(format!("the result depends on {facts}")),
            )
        }
    }
}

/// Describes which result depends on a random choice, as a clause.
pub(crate) fn describe_random_choice(estate: &Estate, chance: &DecidingRandomChoice) -> String {
    let (count, roles) = (chance.affected_roles.len(), wording::format_roles(estate, &chance.affected_roles));
    match (chance.choice_point, count) {
        (ChoicePoint::TieBreakerVote, _) => {
            "whether the whole cluster stops depends on which node holds the vote".to_owned()
        }
        (_, 0) => "the result depends on the node that Windows picks at random".to_owned(),
        _ => format!(
            "Windows picks a node at random, and that decides whether {} {roles} {}",
            singular_or_plural(count, "role", "roles"),
            singular_or_plural(count, "works", "work")
        ),
    }
}

/// Describes the most serious problem of a run, as a clause.
pub(crate) fn describe_worst_problem(estate: &Estate, effects: &RunEffects) -> Option<String> {
    let lost = effects.roles_left_offline.iter().find_map(|lost| {
        let why = failure_causes::describe_offline_cause(estate, lost.impact.role, lost.cause.as_ref()?);
        Some(format!("role {} stays offline, because {why}", format_role(estate, lost.impact.role)))
    });
    let wrong = || {
        let (service, (on, effective)) = effects.lasting_consequences.wrong_starts.first_key_value()?;
        Some(wording::describe_misconfigured_start(estate, *service, *on, *effective))
    };
    let chain = || {
        effects
            .broken_call_chains()
            .next()
            .map(|change| crate::answer::broken_chains::describe_chain_change(estate, change))
    };
    let not_working = || super::side_effects::describe_not_working(estate, effects).into_iter().next();
    lost.or_else(not_working).or_else(wrong).or_else(chain).or_else(|| {
        effects.failed_commands.first().map(|order| failure_causes::explain_failed_action(estate, order).0)
    })
}

/// Adds the advice on a random choice of the cluster, such as a role's new owner node, and its worse outcome if
/// the run has shown the better one.
pub(super) fn add_random_outcomes(answer: &mut Answer, estate: &Estate, assessment: &Assessment) {
    let Some(chance) = &assessment.deciding_random_choice else { return };
    let fix = |clause: &str, subject| Statement::new(LabelV1::Try, clause).about(subject).not_simulated();
    if chance.choice_point == ChoicePoint::TieBreakerVote {
        answer.by_coin_toss = true;
        let stops = chance.harmful_outcome_effects.as_ref().is_some_and(|worse| worse.cluster_stop.is_some());
        answer.state(
            LabelV1::Effect,
            stops.then(|| "in the worst case, the cluster loses quorum, and every role stops".to_owned()),
        );
        answer.unknown.push(unknown::read_on_any_node(
            "which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0",
            "Get-ClusterNode | Format-Table Name, DynamicWeight",
        ));
        let step =
            if estate.cluster.witness.is_some() { "get the witness working first" } else { "add a witness" };
        return answer
            .add(fix(&format!("{step}, so that quorum does not depend on chance"), Subject::Quorum));
    }
    answer.lacks("which node Windows picks; without a preferred owner it chooses at random");
    let has_replicas = |role: &_| failure_causes::availability_group_of_role(estate, *role).is_some();
    let or_remove =
        if chance.affected_roles.iter().any(has_replicas) { "" } else { ", or remove those that cannot" };
    let role = chance.affected_roles.first().map(|role| estate.groups[*role].name.clone());
    let subject = role.map_or_default(Subject::Outage);
    answer.add(fix(&format!("make sure that every possible owner can run the role{or_remove}"), subject));
    let harm =
        chance.harmful_outcome_effects.as_ref().and_then(|worse| describe_worst_problem(estate, worse));
    answer.state(LabelV1::Effect, harm.map(|harm| format!("in the worst case, {harm}")));
}

/// Adds to an answer the results that the simulation cannot determine, such as how an unfinished run ends.
pub(crate) fn add_undetermined_results(assessed: &AssessedRun<'_>, answer: &mut Answer) {
    let estate = assessed.estate();
    let (mut clauses, mut restarted, mut unregistered) = (Vec::new(), Vec::new(), Vec::new());
    let mut unplaced = Vec::new();
    for missing in &assessed.assessment.effects.missing_evidence {
        match *missing {
            MissingEvidence::RunUnfinished => {
                answer.lacks("how it ends; the cluster is still changing when the simulation stops");
            }
            MissingEvidence::UnknownWitnessShareSite => {
                answer.unknown.push(unknown::witness_site());
            }
            MissingEvidence::TooManyRandomOutcomes => answer
                .lacks("whether every combination of random choices ends well; there are too many to try"),
            MissingEvidence::UnknownSsisConfiguration(service, gap) => {
                answer.unknown.push(unknown::describe_unknown_configuration(estate, service, gap));
            }
            // The sentence about the client's request already says that it is unknown.
            MissingEvidence::UnknownRequestResult(_) => {}
            // `takeover::add_flaws` names it.
            MissingEvidence::DoubtfulFlaw(..) => {}
            MissingEvidence::UnknownUnclusteredSsis(on) => {
                let subject = format!("which packages SSIS serves on {}", format_node(estate, on));
                answer
                    .unknown
                    .push(Unknown::new(subject, Source::CollectorOn([format_node(estate, on)].into())));
            }
            MissingEvidence::UnknownDcomAccess(on) => {
                let subject = format!("who has DCOM access on {}", format_node(estate, on));
                answer.unknown.push(
                    Unknown::new(subject, Source::CollectorOn([format_node(estate, on)].into()))
                        .with_detail("`dcom-access`"),
                );
            }
            MissingEvidence::SettingChangeNotSimulated(_) => {
                answer.lacks("what the change interrupts; give `callboard plan` an edited copy of the estate file (docs/downtime.md)");
                answer.add(Statement::new(
                    LabelV1::Caution,
                    "the effect of the change itself is not simulated",
                ));
            }
            MissingEvidence::FileMoveNotSimulated(_) => answer.lacks(
                "whether every node can reach the new folders, and how long moving the files takes; only the restart is simulated",
            ),
            // `validation::add_new_findings` names the error.
            MissingEvidence::NewValidationError => {
                clauses.push("the change causes a configuration error, so `plan` would block it".to_owned());
            }
            MissingEvidence::UnknownCallChainResult(one) => answer.lacks(format!(
                "whether authentication through {} works on another node; `callboard hop` says why",
                format_role(estate, one)
            )),
            MissingEvidence::UncomparedSubstitute(one, on) => clauses.push(format!(
                "the patch takes {} to {} in place of its partner, and logins and jobs were not compared there; \
                 repair the partner first, or run the replica query on every replica",
                format_role(estate, one),
                format_node(estate, on)
            )),
            MissingEvidence::UnexplainedFailure(one) => clauses.push(format!(
                "role {} has failed, and the reason is not known, so it may fail again; find and repair the cause first",
                format_role(estate, one)
            )),
            MissingEvidence::UnknownReplicaNodes(one) => {
                unplaced.push(format_role(estate, estate.resources[one].group));
            }
            MissingEvidence::RoleResourcesNotImported(one) => restarted.push(format_role(estate, one)),
            MissingEvidence::AddressNotRegisteredInDns(name) => unregistered.push(name),
            MissingEvidence::ReplicasShareNode(replica, on) => {
                let (replica, node) = (&estate.replicas[replica], format_node(estate, on));
                clauses.push(format!(
                    "role {} may not work on {node}: {node} would have two of its replicas, and SQL Server \
                     may drop replica {} (CLU047)",
                    format_role(estate, estate.resources[replica.availability_group].group),
                    display_host(&replica.server_name)
                ));
                if let ReplicaInstance::Clustered(instance) = replica.instance {
                    let instance = format_resource(estate, instance);
                    answer.add(Statement::to_do(format!(
                        "first remove {node} from the possible owners of {instance}"
                    )));
                }
            }
            MissingEvidence::ListenerAccountChanges { from, to, .. } => {
                let role = estate.resources[estate.replicas[to].availability_group].group;
                let [from, to] = [from, to].map(|one| display_host(&estate.replicas[one].server_name));
                clauses.push(format!(
                    "Kerberos logons to the listener of role {} may fail: replica {to} runs under a different \
                     account than {from} (CLU045)",
                    format_role(estate, role)
                ));
                answer.add(Statement::to_do(
                    "first run every replica under the account that holds the listener's SPN",
                ));
            }
            MissingEvidence::RoleMayFailOnNode(one, on) => {
                let about = findings::unsimulated_problems(assessed.findings)
                    .filter(|it| findings::role_of_finding(estate, it) == Some(one));
                for finding in about.take(MAX_UNSIMULATED_PROBLEMS_SHOWN.saturating_sub(clauses.len())) {
                    let help = validation::help_clause(finding);
                    answer.add_all(help.map(|help| Statement::to_do(format!("first {help}"))));
                    let (role, node) = (format_role(estate, one), format_node(estate, on));
                    clauses.push(format!(
                        "role {role} may not work on {node}: {}",
                        validation::finding_clause(finding)
                    ));
                }
            }
        }
    }
    if let count @ 1.. = restarted.len() {
        clauses.push(format!(
            "{} must restart, but {} resources were not collected, so the result is unknown",
            join_list(restarted, "and"),
            singular_or_plural(count, "its", "their")
        ));
    }
    if let count @ 1.. = unplaced.len() {
        clauses.push(format!(
            "the replicas of {} {} were not collected; this answer assumes a synchronized replica with \
             automatic failover on every node",
            singular_or_plural(count, "role", "roles"),
            join_list(unplaced, "and")
        ));
    }
    if let Some(first) = unregistered.first() {
        let names: Vec<String> = unregistered.iter().map(|name| format_resource(estate, *name)).collect();
        let subject = format!(
            "whether clients find {}: the new address was not registered, so DNS has it only if \
             RegisterAllProvidersIP is 1",
            join_list(names.clone(), "and"),
        );
        let command = format!(
            "Get-ClusterResource -Name {} | Get-ClusterParameter RegisterAllProvidersIP",
            string_literal_for_console(&estate.resources[*first].name)
        );
        answer.unknown.push(unknown::read_on_any_node(&subject, &command).about(Topic::DnsAddress, names));
    }
    answer.state(LabelV1::Caution, clauses);
}

/// Adds the facts that are missing from the estate, each with the command that reads it.
pub(crate) fn add_missing_facts(answer: &mut Answer, estate: &Estate, assessment: &Assessment) {
    let of_risks = assessment
        .unknown_settings
        .iter()
        .filter(|missing| missing.influence == SettingInfluence::DecidesFurtherFailureRisk);
    if !assessment.effects.lasting_consequences.risks.is_empty() {
        let facts = unknown::summarize_missing_facts(estate, of_risks.map(|one| one.object_and_key));
        let risk = facts.map(|facts| format!("the impact of one more failure depends on {facts}"));
        answer
            .add_all(risk.map(|clause| Statement::new(LabelV1::Risk, clause).weighing(Prominence::Verbose)));
    }
    unknown::list_missing_facts(answer, estate, &assessment.unknown_settings);
}

/// Adds a warning to a comparison's answer if defaults replaced missing facts that could change the result.
pub(crate) fn add_comparison_caveat(answer: &mut Answer, path: &str, estate: &Estate) {
    let mut unread = list_unknown_settings(estate);
    unread.retain(|one| one.influence == SettingInfluence::DecidesVerdict);
    if let Some(facts) =
        unknown::summarize_missing_facts(estate, unread.iter().map(|missing| missing.object_and_key))
    {
        let caution = format!("the real result may differ: some facts in {path} were not collected");
        answer.add(Statement::new(LabelV1::Caution, caution).with_detail(format!("it depends on {facts}")));
        unknown::list_missing_facts(answer, estate, &unread);
        answer.unknown.sort();
        answer.unknown.dedup();
    }
}
