//! Sentences about the causes of an uncertain verdict: random choices, facts missing from the estate, and
//! effects that are not simulated.

use crate::json::reasons::{VerdictReasonKind, VerdictReasonV1};
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::{
    Assessment, DecidingChoice, Effects, MissingEvidence, SettingInfluence, SweepUncertainty,
    roles_without_resources, unread_facts,
};

use super::impact::AssessedRun;
use super::wording::{self, format_node, format_resource, format_role};
use super::{failure_causes, unknown, validation};
use crate::analysis::findings;
use crate::json::answer::AnswerV1;
use crate::text::phrases::{join_list, singular_or_plural, to_sentence};

const MAX_LISTED_SUSPECT_ROLES: usize = 2;

/// Returns the opening clause that warns that the described effects are only one of several possible
/// outcomes.
pub(super) fn opening_caveat(estate: &Estate, assessment: &Assessment) -> Option<String> {
    let effects = &assessment.effects;
    let facts = || unknown::summarize_missing_facts(estate, assessment.deciding_facts());
    match &assessment.deciding_choice {
        _ if assessment.is_harm_uncertain && effects.cluster_stop.is_some() => Some(
            "it is unknown whether the cluster keeps quorum. What follows counts only the votes that the \
             estate states"
                .to_owned(),
        ),
        Some(chance) if !assessment.is_harm_uncertain => {
            let is_lucky = chance.worse_effects.is_some();
            Some(format!(
                "{}. What follows is the {} case",
                describe_random_choice(estate, chance),
                if is_lucky { "lucky" } else { "unlucky" }
            ))
        }
        // A later clause reports the role whose resources are missing, and names it.
        _ if assessment.deciding_facts().count() == 1
            && effects
                .missing_evidence
                .iter()
                .any(|missing| matches!(missing, MissingEvidence::Resources(_))) =>
        {
            None
        }
        _ => facts().map(|facts| format!("the result depends on {facts}. What follows assumes the defaults")),
    }
}

/// Describes which result depends on a random choice, as a clause.
pub(crate) fn describe_random_choice(estate: &Estate, chance: &DecidingChoice) -> String {
    let (count, roles) = (
        chance.roles.len(),
        join_list(chance.roles.iter().map(|role_id| format_role(estate, *role_id)), "and"),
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
pub(super) fn describe_worst_problem(estate: &Estate, effects: &Effects) -> Option<String> {
    let lost = effects.lost_roles.iter().find_map(|lost| {
        let (why, _) = failure_causes::explain_offline_role(
            estate,
            lost.impact.role,
            lost.cause.as_ref()?,
            NodeSet::EMPTY,
        );
        Some(format!("role {} stays offline, because {why}", format_role(estate, lost.impact.role)))
    });
    let wrong = || {
        let (service, (on, effective)) = effects.aftermath.wrong_starts.first_key_value()?;
        Some(wording::describe_misconfigured_start(estate, *service, *on, *effective))
    };
    let chain = || {
        effects
            .broken_chains()
            .next()
            .map(|change| super::broken_chains::describe_chain_change(estate, change))
    };
    lost.or_else(wrong).or_else(chain).or_else(|| {
        effects.failed_commands.first().map(|order| failure_causes::explain_failed_action(estate, order).0)
    })
}

/// Adds the other possible outcomes of a random choice, and advice on how to prevent them.
pub(super) fn add_random_outcomes(answer: &mut AnswerV1, estate: &Estate, assessment: &Assessment) {
    let Some(chance) = &assessment.deciding_choice else { return };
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
    let worse = chance.worse_effects.as_ref().and_then(|worse| describe_worst_problem(estate, worse));
    answer.sentences.extend(worse.map(|harm| format!("In the unlucky case {harm}.")));
    answer
        .unknown
        .push("which node Windows picks; without a preferred owner it chooses at random".to_owned());
    answer
        .to_do
        .push(match chance.roles.iter().any(|role_id| failure_causes::availability_group_of_role(estate, *role_id).is_some()) {
        true => "Make each possible owner able to run the role.".to_owned(),
        false => {
            "Make each possible owner able to run the role, or remove the others from its possible owners."
                .to_owned()
        }
    });
}

/// Adds the results that the simulation cannot determine. Returns the clauses that belong in the list of
/// effects.
pub(super) fn add_missing_evidence(assessed: &AssessedRun<'_>, answer: &mut AnswerV1) -> Vec<String> {
    let estate = assessed.estate();
    let (mut clauses, mut restarted, mut unregistered) = (Vec::new(), Vec::new(), Vec::new());
    let mut unplaced = Vec::new();
    for missing in &assessed.assessment.effects.missing_evidence {
        match *missing {
            MissingEvidence::Unfinished => {
                answer
                    .unknown
                    .push("how it ends; the cluster is still changing when the simulation stops".to_owned());
            }
            MissingEvidence::WitnessShareSite => {
                answer.unknown.push(unknown::UNKNOWN_WITNESS_SITE.to_owned())
            }
            MissingEvidence::TooManyOutcomes => answer.unknown.push(
                "whether every combination of random choices ends well; there are too many to try".to_owned(),
            ),
            MissingEvidence::Configuration(service, gap) => {
                answer.unknown.push(unknown::describe_unknown_configuration(estate, service, gap));
            }
            // The sentence about the client's request already says that it is unknown.
            MissingEvidence::Request(_) => {}
            MissingEvidence::DcomAccess(on) => {
                answer.unknown.push(format!(
                    "who has DCOM access on {}; state it as `dcom-access`",
                    format_node(estate, on)
                ));
            }
            MissingEvidence::SettingNotSimulated(_) => {
                let clause = "the effect of the change itself is not simulated".to_owned();
                if !clauses.contains(&clause) {
                    answer.unknown.push("what the change interrupts; try it on a test cluster".to_owned());
                    clauses.push(clause);
                }
            }
            // `validation::add_new_findings` names the error.
            MissingEvidence::NewError => {
                clauses.push("the cluster has a new error, for which `plan` refuses the change".to_owned());
            }
            MissingEvidence::Chain(one) => answer.unknown.push(format!(
                "whether the chains of calls through {} work on another node; `callboard hop` says why",
                format_role(estate, one)
            )),
            MissingEvidence::Replicas(one) => unplaced.push(format_role(estate, estate.resources[one].group)),
            MissingEvidence::Resources(one) => restarted.push(format_role(estate, one)),
            MissingEvidence::Registration(name) => unregistered.push(format_resource(estate, name)),
            MissingEvidence::Suspect(one, on) => {
                let about = findings::unsimulated_problems(assessed.findings)
                    .filter(|it| findings::role_of_finding(estate, it) == Some(one));
                for finding in about.take(MAX_LISTED_SUSPECT_ROLES.saturating_sub(clauses.len())) {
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
    let of_risks =
        assessment.unread_settings.iter().filter(|missing| missing.influence == SettingInfluence::Risk);
    if !assessment.effects.aftermath.risks.is_empty() {
        let facts = unknown::summarize_missing_facts(estate, of_risks.map(|one| one.fact));
        answer
            .sentences
            .extend(facts.map(|facts| format!("The cost of one more failure depends on {facts}.")));
    }
    unknown::list_missing_facts(answer, estate, &assessment.unread_settings);
}

/// Prepends a warning to a sweep's answer if the result depends on facts that are missing from the estate.
pub(crate) fn add_sweep_caveat(answer: &mut AnswerV1, estate: &Estate, evidence: &SweepUncertainty) {
    let Some(facts) = unknown::summarize_missing_facts(estate, evidence.deciding_facts()) else { return };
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
    answer.reasons.extend(evidence.deciding_facts().map(reason));
}

/// Adds a warning to a comparison's answer if defaults replaced missing facts that could change the result.
pub(crate) fn add_comparison_caveat(answer: &mut AnswerV1, path: &str, estate: &Estate) {
    let mut unread = unread_facts(estate);
    unread.retain(|one| one.influence == SettingInfluence::Verdict);
    if let Some(facts) = unknown::summarize_missing_facts(estate, unread.iter().map(|missing| missing.fact)) {
        answer.sentences.insert(1, format!("The real result may differ: {path} has {facts}."));
        unknown::list_missing_facts(answer, estate, &unread);
        answer.unknown.sort();
        answer.unknown.dedup();
    }
}
