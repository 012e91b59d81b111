//! Sentences about the causes of an uncertain verdict: random choices, facts missing from the estate, and
//! effects that are not simulated.

use crate::json::reasons::{VerdictReasonKind, VerdictReasonV1};
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::{
    Assessment, DecidingRandomChoice, MissingEvidence, RunEffects, SettingInfluence, SweepUncertainty,
    list_unknown_settings, roles_without_resources,
};

use super::impact::AssessedRun;
use super::wording::{self, format_node, format_resource, format_role};
use super::{failure_causes, unknown, validation};
use crate::analysis::findings;
use crate::json::answer::AnswerV1;
use crate::text::phrases::{join_list, singular_or_plural, to_sentence};

const MAX_UNSIMULATED_PROBLEMS_SHOWN: usize = 2;

/// Returns the opening clause that warns that the described effects are only one of several possible
/// outcomes.
pub(super) fn multiple_outcomes_caveat(estate: &Estate, assessment: &Assessment) -> Option<String> {
    let effects = &assessment.effects;
    let facts = || unknown::summarize_missing_facts(estate, assessment.decisive_unknown_settings());
    match &assessment.deciding_random_choice {
        _ if assessment.is_harm_uncertain && effects.cluster_stop.is_some() => Some(
            "it is unknown whether the cluster keeps quorum. What follows counts only the votes that the \
             estate states"
                .to_owned(),
        ),
        Some(chance) if !assessment.is_harm_uncertain => {
            let is_lucky = chance.harmful_outcome_effects.is_some();
            Some(format!(
                "{}. What follows is the {} case",
                describe_random_choice(estate, chance),
                if is_lucky { "lucky" } else { "unlucky" }
            ))
        }
        // A later clause reports the role whose resources are missing, and names it.
        _ if assessment.decisive_unknown_settings().count() == 1
            && effects
                .missing_evidence
                .iter()
                .any(|missing| matches!(missing, MissingEvidence::RoleResourcesNotImported(_))) =>
        {
            None
        }
        _ => facts().map(|facts| format!("the result depends on {facts}. What follows assumes the defaults")),
    }
}

/// Describes which result depends on a random choice, as a clause.
pub(crate) fn describe_random_choice(estate: &Estate, chance: &DecidingRandomChoice) -> String {
    let (count, roles) = (
        chance.affected_roles.len(),
        join_list(chance.affected_roles.iter().map(|role_id| format_role(estate, *role_id)), "and"),
    );
    match (chance.choice_point, count) {
        (ChoicePoint::TieBreakerVote, _) => "a coin toss decides whether the whole cluster stops".to_owned(),
        (_, 0) => "the result depends on the node that Windows picks at random".to_owned(),
        _ => format!(
            "Windows picks a node at random, and that decides whether {} {roles} {}",
            singular_or_plural(count, "role", "roles"),
            singular_or_plural(count, "works", "work")
        ),
    }
}

/// Describes the most serious problem of a run, as a clause.
pub(super) fn describe_worst_problem(estate: &Estate, effects: &RunEffects) -> Option<String> {
    let lost = effects.roles_left_offline.iter().find_map(|lost| {
        let (why, _) = failure_causes::explain_offline_role(
            estate,
            lost.impact.role,
            lost.cause.as_ref()?,
            NodeSet::EMPTY,
        );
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
            .map(|change| super::broken_chains::describe_chain_change(estate, change))
    };
    lost.or_else(wrong).or_else(chain).or_else(|| {
        effects.failed_commands.first().map(|order| failure_causes::explain_failed_action(estate, order).0)
    })
}

/// Adds the other outcomes that a random choice of the cluster (such as a role's new owner node) can have,
/// and advice on how to prevent them.
pub(super) fn add_random_outcomes(answer: &mut AnswerV1, estate: &Estate, assessment: &Assessment) {
    let Some(chance) = &assessment.deciding_random_choice else { return };
    if chance.choice_point == ChoicePoint::TieBreakerVote {
        answer.by_coin_toss = true;
        answer.unknown.push(
            "which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0"
                .to_owned(),
        );
        answer.to_do.push(
            "Give the cluster a witness that works, so that quorum does not depend on chance.".to_owned(),
        );
        return;
    }
    let worse =
        chance.harmful_outcome_effects.as_ref().and_then(|worse| describe_worst_problem(estate, worse));
    answer.sentences.extend(worse.map(|harm| format!("In the unlucky case {harm}.")));
    answer
        .unknown
        .push("which node Windows picks; without a preferred owner it chooses at random".to_owned());
    answer
        .to_do
        .push(match chance.affected_roles.iter().any(|role_id| failure_causes::availability_group_of_role(estate, *role_id).is_some()) {
        true => "Make each possible owner able to run the role.".to_owned(),
        false => {
            "Make each possible owner able to run the role, or remove the others from its possible owners."
                .to_owned()
        }
    });
}

/// Adds to an answer the results that the simulation cannot determine, such as how an unfinished run ends.
/// Returns the clauses to include in the answer's list of consequences.
pub(super) fn add_undetermined_results(assessed: &AssessedRun<'_>, answer: &mut AnswerV1) -> Vec<String> {
    let estate = assessed.estate();
    let (mut clauses, mut restarted, mut unregistered) = (Vec::new(), Vec::new(), Vec::new());
    let mut unplaced = Vec::new();
    for missing in &assessed.assessment.effects.missing_evidence {
        match *missing {
            MissingEvidence::RunUnfinished => {
                answer
                    .unknown
                    .push("how it ends; the cluster is still changing when the simulation stops".to_owned());
            }
            MissingEvidence::UnknownWitnessShareSite => {
                answer.unknown.push(unknown::UNKNOWN_WITNESS_SITE.to_owned());
            }
            MissingEvidence::TooManyRandomOutcomes => answer.unknown.push(
                "whether every combination of random choices ends well; there are too many to try".to_owned(),
            ),
            MissingEvidence::UnknownSsisConfiguration(service, gap) => {
                answer.unknown.push(unknown::describe_unknown_configuration(estate, service, gap));
            }
            // The sentence about the client's request already says that it is unknown.
            MissingEvidence::UnknownRequestResult(_) => {}
            MissingEvidence::UnknownDcomAccess(on) => {
                answer.unknown.push(format!(
                    "who has DCOM access on {}; state it as `dcom-access`",
                    format_node(estate, on)
                ));
            }
            MissingEvidence::SettingChangeNotSimulated(_) => {
                let clause = "the effect of the change itself is not simulated".to_owned();
                if !clauses.contains(&clause) {
                    answer.unknown.push("what the change interrupts; try it on a test cluster".to_owned());
                    clauses.push(clause);
                }
            }
            // `validation::add_new_findings` names the error.
            MissingEvidence::NewValidationError => {
                clauses.push("the cluster has a new error, for which `plan` refuses the change".to_owned());
            }
            MissingEvidence::UnknownCallChainResult(one) => answer.unknown.push(format!(
                "whether the chains of calls through {} work on another node; `callboard hop` says why",
                format_role(estate, one)
            )),
            MissingEvidence::UnknownReplicaNodes(one) => {
                unplaced.push(format_role(estate, estate.resources[one].group));
            }
            MissingEvidence::RoleResourcesNotImported(one) => restarted.push(format_role(estate, one)),
            MissingEvidence::AddressNotRegisteredInDns(name) => {
                unregistered.push(format_resource(estate, name));
            }
            MissingEvidence::RoleMayFailOnNode(one, on) => {
                let about = findings::unsimulated_problems(assessed.findings)
                    .filter(|it| findings::role_of_finding(estate, it) == Some(one));
                for finding in about.take(MAX_UNSIMULATED_PROBLEMS_SHOWN.saturating_sub(clauses.len())) {
                    let help = finding.help.as_ref().map(|help| help.replace('`', "\""));
                    answer.to_do.extend(help.map(|help| to_sentence(&format!("first {help}"))));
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
            "{} must start again; without {} resources it is unknown whether and when",
            join_list(restarted, "and"),
            singular_or_plural(count, "its", "their")
        ));
    }
    if let count @ 1.. = unplaced.len() {
        clauses.push(format!(
            "it is unknown whether {} {} can go to another node: the estate states no replicas. \
             What follows assumes that every node has a synchronized replica with automatic failover",
            singular_or_plural(count, "role", "roles"),
            join_list(unplaced, "and")
        ));
    }
    if !unregistered.is_empty() {
        answer.unknown.push(format!(
            "whether clients find {}: the new address was not registered, so DNS has it only if \
             RegisterAllProvidersIP is 1",
            join_list(unregistered, "and")
        ));
    }
    clauses
}

/// Adds the facts that are missing from the estate, each with the command that reads it.
pub(super) fn add_missing_facts(answer: &mut AnswerV1, estate: &Estate, assessment: &Assessment) {
    let of_risks = assessment
        .unknown_settings
        .iter()
        .filter(|missing| missing.influence == SettingInfluence::DecidesFurtherFailureRisk);
    if !assessment.effects.lasting_consequences.risks.is_empty() {
        let facts = unknown::summarize_missing_facts(estate, of_risks.map(|one| one.object_and_key));
        answer
            .sentences
            .extend(facts.map(|facts| format!("The cost of one more failure depends on {facts}.")));
    }
    unknown::list_missing_facts(answer, estate, &assessment.unknown_settings);
}

/// Prepends a warning to a sweep's answer if the result depends on facts that are missing from the estate.
pub(crate) fn add_sweep_caveat(answer: &mut AnswerV1, estate: &Estate, evidence: &SweepUncertainty) {
    let Some(facts) = unknown::summarize_missing_facts(estate, evidence.decisive_unknown_settings()) else {
        return;
    };
    let mut lead = format!("The result is unknown: it depends on {facts}.");
    let empty: Vec<String> = roles_without_resources(estate).map(|one| format_role(estate, one)).collect();
    if let count @ 1.. = empty.len() {
        lead += &format!(
            " Without {} resources, nothing is simulated of {}.",
            singular_or_plural(count, "its", "their"),
            join_list(empty, "and")
        );
    }
    answer.sentences[0].insert_str(0, "With the defaults: ");
    answer.sentences.insert(0, lead);
    let reason = |fact: UnknownFact| {
        VerdictReasonV1::new(VerdictReasonKind::MissingFact, fact.key).with_object(estate, fact.of)
    };
    answer.reasons.extend(evidence.decisive_unknown_settings().map(reason));
}

/// Adds a warning to a comparison's answer if defaults replaced missing facts that could change the result.
pub(crate) fn add_comparison_caveat(answer: &mut AnswerV1, path: &str, estate: &Estate) {
    let mut unread = list_unknown_settings(estate);
    unread.retain(|one| one.influence == SettingInfluence::DecidesVerdict);
    if let Some(facts) =
        unknown::summarize_missing_facts(estate, unread.iter().map(|missing| missing.object_and_key))
    {
        answer.sentences.insert(1, format!("The real result may differ: {path} has {facts}."));
        unknown::list_missing_facts(answer, estate, &unread);
        answer.unknown.sort();
        answer.unknown.dedup();
    }
}
