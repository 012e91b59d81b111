//! Sentences about the causes of an uncertain verdict: random choices, facts missing from the estate, and
//! effects that are not simulated.

use crate::json::reasons::{ReasonKind, ReasonV1};
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::{
    Assessment, DecidingChoice, Effects, Influence, MissingEvidence, SweepEvidence, roles_without_resources,
    unread_facts,
};

use super::impact::AssessedRun;
use super::wording::{self, node, resource, role};
use super::{failure_causes, unknown, validation};
use crate::analysis::findings;
use crate::json::answer::AnswerV1;
use crate::text::phrases::{agree, list, sentence};

const MAX_SUSPECTS: usize = 2;

/// Returns the opening clause that warns that the described effects are only one of several possible
/// outcomes.
pub(super) fn opening_caveat(estate: &Estate, assessment: &Assessment) -> Option<String> {
    let effects = &assessment.effects;
    let facts = || unknown::summary(estate, assessment.deciding_facts());
    match &assessment.chance {
        _ if assessment.harm_is_uncertain && effects.cluster_stop.is_some() => Some(
            "it is unknown whether the cluster keeps quorum. What follows counts only the votes that the \
             estate states"
                .to_owned(),
        ),
        Some(chance) if !assessment.harm_is_uncertain => {
            let is_lucky = chance.worse.is_some();
            Some(format!(
                "{}. What follows is the {} case",
                describe_random_choice(estate, chance),
                if is_lucky { "lucky" } else { "unlucky" }
            ))
        }
        // A later clause reports the role whose resources are missing, and names it.
        _ if assessment.deciding_facts().count() == 1
            && effects.missing_evidence.iter().any(|one| matches!(one, MissingEvidence::Resources(_))) =>
        {
            None
        }
        _ => facts().map(|facts| format!("the result depends on {facts}. What follows assumes the defaults")),
    }
}

/// Describes which result depends on a random choice, as a clause.
pub(crate) fn describe_random_choice(estate: &Estate, chance: &DecidingChoice) -> String {
    let (count, roles) = (chance.roles.len(), list(chance.roles.iter().map(|one| role(estate, *one)), "and"));
    match (chance.site, count) {
        (ChoicePoint::TieBreakerVote, _) => "a coin toss decides whether the whole cluster stops".to_owned(),
        (_, 0) => "the result depends on the node that Windows picks at random".to_owned(),
        _ => format!(
            "Windows picks a node at random, and that decides whether {} {roles} {}",
            agree(count, "role", "roles"),
            agree(count, "works", "work")
        ),
    }
}

/// Describes the most serious problem of a run, as a clause.
pub(super) fn first_harm(estate: &Estate, effects: &Effects) -> Option<String> {
    let lost = effects.lost.iter().find_map(|lost| {
        let (why, _) = failure_causes::explain_offline_role(
            estate,
            lost.impact.role,
            lost.cause.as_ref()?,
            NodeSet::EMPTY,
        );
        Some(format!("role {} stays offline, because {why}", role(estate, lost.impact.role)))
    });
    let wrong = || {
        let (service, (on, effective)) = effects.aftermath.wrong_starts.first_key_value()?;
        Some(wording::wrong_start(estate, *service, *on, *effective))
    };
    let chain = || effects.broken_chains().next().map(|change| super::broken_chains::clause(estate, change));
    lost.or_else(wrong).or_else(chain).or_else(|| {
        effects.failed_orders.first().map(|order| failure_causes::explain_failed_action(estate, order).0)
    })
}

/// Adds the other possible outcomes of a random choice, and advice on how to prevent them.
pub(super) fn add_chance(answer: &mut AnswerV1, estate: &Estate, assessment: &Assessment) {
    let Some(chance) = &assessment.chance else { return };
    if chance.site == ChoicePoint::TieBreakerVote {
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
    let worse = chance.worse.as_ref().and_then(|worse| first_harm(estate, worse));
    answer.sentences.extend(worse.map(|harm| format!("In the unlucky case {harm}.")));
    answer
        .unknown
        .push("which node Windows picks; without a preferred owner it chooses at random".to_owned());
    answer
        .to_do
        .push(match chance.roles.iter().any(|one| failure_causes::availability_group(estate, *one).is_some()) {
        true => "Make each possible owner able to run the role.".to_owned(),
        false => {
            "Make each possible owner able to run the role, or remove the others from its possible owners."
                .to_owned()
        }
    });
}

/// Adds the results that the simulation cannot determine. Returns the clauses that belong in the list of
/// effects.
pub(super) fn add_missing_evidence(of: &AssessedRun<'_>, answer: &mut AnswerV1) -> Vec<String> {
    let estate = of.estate();
    let (mut clauses, mut restarted, mut unregistered) = (Vec::new(), Vec::new(), Vec::new());
    let mut unplaced = Vec::new();
    for missing in &of.assessment.effects.missing_evidence {
        match *missing {
            MissingEvidence::Unfinished => {
                answer
                    .unknown
                    .push("how it ends; the cluster is still changing when the simulation stops".to_owned());
            }
            MissingEvidence::ShareSite => answer.unknown.push(unknown::SHARE_SITE.to_owned()),
            MissingEvidence::TooManyOutcomes => answer.unknown.push(
                "whether every combination of random choices ends well; there are too many to try".to_owned(),
            ),
            MissingEvidence::Configuration(service, gap) => {
                answer.unknown.push(unknown::configuration(estate, service, gap));
            }
            // The sentence about the client's request already says that it is unknown.
            MissingEvidence::Request(_) => {}
            MissingEvidence::DcomAccess(on) => {
                answer
                    .unknown
                    .push(format!("who has DCOM access on {}; state it as `dcom-access`", node(estate, on)));
            }
            MissingEvidence::SettingNotSimulated(_) => {
                let clause = "the effect of the change itself is not simulated".to_owned();
                if !clauses.contains(&clause) {
                    answer.unknown.push("what the change interrupts; try it on a test cluster".to_owned());
                    clauses.push(clause);
                }
            }
            // `validation::add_new` names the error.
            MissingEvidence::NewError => {
                clauses.push("the cluster has a new error, for which `plan` refuses the change".to_owned());
            }
            MissingEvidence::Chain(one) => answer.unknown.push(format!(
                "whether the chains of calls through {} work on another node; `callboard hop` says why",
                role(estate, one)
            )),
            MissingEvidence::Replicas(one) => unplaced.push(role(estate, estate.resources[one].group)),
            MissingEvidence::Resources(one) => restarted.push(role(estate, one)),
            MissingEvidence::Registration(name) => unregistered.push(resource(estate, name)),
            MissingEvidence::Suspect(one, on) => {
                let about = findings::unsimulated_problems(of.findings)
                    .filter(|it| findings::role_of(estate, it) == Some(one));
                for finding in about.take(MAX_SUSPECTS.saturating_sub(clauses.len())) {
                    let help = finding.help.as_ref().map(|help| help.replace('`', "\""));
                    answer.to_do.extend(help.map(|help| sentence(&format!("first {help}"))));
                    let (role, node) = (role(estate, one), node(estate, on));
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
            list(restarted, "and"),
            agree(count, "its", "their")
        ));
    }
    if let count @ 1.. = unplaced.len() {
        clauses.push(format!(
            "it is unknown whether {} {} can go to another node: the estate states no replicas. \
             What follows assumes that every node has a synchronized replica with automatic failover",
            agree(count, "role", "roles"),
            list(unplaced, "and")
        ));
    }
    if !unregistered.is_empty() {
        answer.unknown.push(format!(
            "whether clients find {}: the new address was not registered, so DNS has it only if \
             RegisterAllProvidersIP is 1",
            list(unregistered, "and")
        ));
    }
    clauses
}

/// Adds the facts that are missing from the estate, each with the command that reads it.
pub(super) fn add_unread(answer: &mut AnswerV1, estate: &Estate, assessment: &Assessment) {
    let of_risks = assessment.unread.iter().filter(|one| one.influence == Influence::Risk);
    if !assessment.effects.aftermath.risks.is_empty() {
        let facts = unknown::summary(estate, of_risks.map(|one| one.fact));
        answer
            .sentences
            .extend(facts.map(|facts| format!("The cost of one more failure depends on {facts}.")));
    }
    unknown::add(answer, estate, &assessment.unread);
}

/// Prepends a warning to a sweep's answer if the result depends on facts that are missing from the estate.
pub(crate) fn qualify_sweep(answer: &mut AnswerV1, estate: &Estate, evidence: &SweepEvidence) {
    let Some(facts) = unknown::summary(estate, evidence.deciding_facts()) else { return };
    let mut lead = format!("The result is unknown: it depends on {facts}.");
    let empty: Vec<String> = roles_without_resources(estate).map(|one| role(estate, one)).collect();
    if let count @ 1.. = empty.len() {
        lead += &format!(
            " Without {} resources, nothing is simulated of {}.",
            agree(count, "its", "their"),
            list(empty, "and")
        );
    }
    answer.sentences[0].insert_str(0, "With the defaults: ");
    answer.sentences.insert(0, lead);
    let reason = |fact: UnknownFact| ReasonV1::new(ReasonKind::MissingFact, fact.key).about(estate, fact.of);
    answer.reasons.extend(evidence.deciding_facts().map(reason));
}

/// Adds a warning to a comparison's answer if defaults replaced missing facts that could change the result.
pub(crate) fn qualify_comparison(answer: &mut AnswerV1, path: &str, estate: &Estate) {
    let mut unread = unread_facts(estate);
    unread.retain(|one| one.influence == Influence::Verdict);
    if let Some(facts) = unknown::summary(estate, unread.iter().map(|one| one.fact)) {
        answer.sentences.insert(1, format!("The real result may differ: {path} has {facts}."));
        unknown::add(answer, estate, &unread);
        answer.unknown.sort();
        answer.unknown.dedup();
    }
}
