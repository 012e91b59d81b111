//! Joins the symptoms that are one problem to a reader.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{Id, NodeSet};
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_text::phrases::natural_key;
use callboard_validator::finding::{Finding, Subject};
use callboard_validator::rule::{Implication, RuleEffect};
use callboard_validator::rules::{by_code, is_runtime_state_rule};

use super::effects::{Fit, Suspect, best_fit};
use super::rerun::Rerun;
use super::settings::of_replica;
use super::ssis_remedy::SsisRemedy;
use super::symptom::is_about_gap;
use super::{Exam, Fix, Remedy, Symptom};
use crate::proof::{Proved, SsisPlan};

/// Wrong facts of one kind with their effects, or effects that no fact explains. They have one remedy.
#[derive(Clone)]
pub struct Problem {
    /// Never empty. The one that shows best what is at stake comes first.
    pub symptoms: Vec<Symptom>,
    pub remedy: Remedy,
    is_broken_now: bool,
    /// The proof of its remedy, once the gate has given one.
    pub proof: Option<Proved>,
    /// The plan of `--change ssis`, if that ends it although the fix plan does not.
    pub ssis_plan: Option<SsisPlan>,
    /// The fixes of SSIS, if they end it.
    pub ssis_remedy: Option<Arc<SsisRemedy>>,
    /// Whether something that is broken now says the same, so that answers leave it out.
    pub is_repetition: bool,
    /// The position of the problem that stands for all which one fix ends, if they are several. It can be this one.
    pub shared_fix: Option<usize>,
    /// Whether its harm outlasts the fix plan, because another problem is left to a person.
    pub outlasts_plan: bool,
    /// Whether its fix would open automatic failover to a node on which an accepted cause breaks the role.
    pub meets_accepted_cause: bool,
    /// The result of its fix in a run other than those that found it.
    pub rerun: Option<Rerun>,
}

impl Problem {
    pub fn new(estate: &Estate, symptoms: Vec<Symptom>, remedy: Remedy) -> Problem {
        let is_broken_now = symptoms[0].defect(estate).is_some();
        Problem {
            symptoms,
            remedy,
            is_broken_now,
            proof: None,
            ssis_plan: None,
            ssis_remedy: None,
            is_repetition: false,
            shared_fix: None,
            outlasts_plan: false,
            meets_accepted_cause: false,
            rerun: None,
        }
    }

    /// Returns the fewest symptoms that state all of its facts, beginning with the one that explains the lead best.
    pub fn facts(&self, estate: &Estate) -> Vec<(Fit, &Symptom)> {
        let suspects = Suspect::among(estate, &self.symptoms);
        let is_effect = self.lead().is_effect(estate);
        let fit = |one: &Suspect<'_>| if is_effect { one.fit(estate, self.lead()) } else { Fit::Unrelated };
        let mut facts = Vec::from_iter(suspects.iter().map(|one| (fit(one), one.symptom)));
        facts.sort_by_key(|(fit, _)| Reverse(*fit));
        let mut stated = BTreeSet::new();
        facts.retain(|(_, symptom)| {
            let before = stated.len();
            stated.extend(symptom.causes(estate));
            stated.len() > before
        });
        facts
    }

    pub fn lead(&self) -> &Symptom {
        &self.symptoms[0]
    }

    pub fn is_broken_now(&self) -> bool {
        self.is_broken_now
    }

    /// Returns those of its findings that its fix is for. Another warning about its role can have a cause of its own.
    pub fn own_findings<'a>(&'a self, exam: &'a Exam) -> impl Iterator<Item = &'a Finding> {
        let explains_all = self.symptoms.iter().any(|one| {
            matches!(one, Symptom::Setting(_) | Symptom::Defect(Defect::WitnessOffline(_)))
                || matches!(one, Symptom::Harm(_, harm) if harm.is_outage())
        });
        self.findings(exam).filter(move |finding| {
            explains_all
                || is_runtime_state_rule(finding.code)
                || self.symptoms.iter().any(|one| {
                    one.finding() == Some(*finding)
                        || one.causes(&exam.estate).iter().any(|cause| finding.stated_causes.contains(cause))
                })
        })
    }

    /// Returns the proof of its cure, if the fix plan makes that.
    pub fn proof_of_plan(&self) -> Option<Proved> {
        self.proof.filter(|_| matches!(self.remedy, Remedy::Change(_)))
    }

    /// Returns its simulated fixes, whoever makes them.
    pub fn fixes(&self) -> &[Fix] {
        if let Remedy::Change(cure) | Remedy::Decision(cure) = &self.remedy { &cure.edits } else { &[] }
    }

    /// Returns the errors and warnings of `validate` that show the problem.
    pub fn findings<'a>(&'a self, exam: &'a Exam) -> impl Iterator<Item = &'a Finding> {
        let own = self.symptoms.iter().filter_map(Symptom::finding);
        let lead = self.lead();
        let causes = lead.causes(&exam.estate);
        let victim = lead.victim(&exam.estate);
        let others = exam.lesser_warnings().filter(move |(warning, harmed)| {
            is_evidence(&exam.estate, warning, lead, &causes, victim.is_some() && *harmed == victim)
        });
        own.chain(others.map(|(warning, _)| warning))
    }
}

/// Returns whether a warning, which is no problem by itself, says what a symptom shows.
fn is_evidence(
    estate: &Estate,
    warning: &Finding,
    symptom: &Symptom,
    causes: &[CauseId],
    has_same_victim: bool,
) -> bool {
    if !symptom.gaps().is_empty() {
        return symptom.gaps().iter().any(|gap| is_about_gap(warning, gap));
    }
    if causes.iter().any(|cause| warning.stated_causes.contains(cause)) {
        return true;
    }
    match symptom {
        Symptom::Defect(Defect::NodeDown(node) | Defect::NodePaused(node)) => {
            is_runtime_state_rule(warning.code)
                && warning.name_of(Subject::Node) == Some(&estate.cluster.nodes[*node].name)
        }
        Symptom::Defect(Defect::WitnessOffline(witness)) if is_runtime_state_rule(warning.code) => {
            warning.name_of(Subject::Resource) == Some(&estate.resources[*witness].name)
        }
        Symptom::Defect(Defect::Offline(..)) => is_runtime_state_rule(warning.code) && has_same_victim,
        Symptom::Defect(Defect::ReplicaWithoutData(replica)) if is_runtime_state_rule(warning.code) => {
            warning.causes().contains(&of_replica(estate, CauseKind::NotSynchronizing, *replica))
        }
        Symptom::Defect(_) | Symptom::Harm(..) | Symptom::UnfitTarget(_) | Symptom::Setting(_) => {
            has_same_victim
                && (warning.implies(Implication::NoFailoverTarget)
                    || warning.implies(Implication::QuorumLoss))
        }
        Symptom::BrokenPromise(_)
        | Symptom::Finding(_)
        | Symptom::Unsupported(..)
        | Symptom::Incomplete(_) => false,
    }
}

/// Symptoms with the edits that have removed them; none if they remain.
#[derive(Default)]
pub(super) struct Draft {
    pub(super) symptoms: Vec<Symptom>,
    pub(super) edits: Vec<Fix>,
}

/// What the facts of one problem have in common: their victim, and a part of their identity. An effect has only a victim.
type Likeness = (Option<HarmedObject>, Option<CauseId>);

/// One mistake on several nodes or in several files is one problem. In several roles it is not.
fn likeness(estate: &Estate, symptom: &Symptom) -> Likeness {
    use CauseKind::*;
    let common = |cause: CauseId| match cause.kind {
        // All that one replica lacks has one cure.
        Gap(_) => CauseId::new(Gap(ServerObjectKind::Login)).on(&cause.server),
        Asynchronous => CauseId::new(ManualFailover),
        DiskOnly | NoVote | NoWitness | WitnessOnNode => CauseId::new(Quorum),
        NoService => CauseId::new(NoService).about(&cause.item),
        Rule(code) => CauseId::new(Rule(by_code(code).and_then(|rule| rule.fixed_with).unwrap_or(code))),
        // Each instance gets a GRANT of its own.
        NoPermissions => CauseId::new(cause.kind).on(&cause.server),
        Flaw(_) | Objection(_) | PackagesUnserved | NoAddress | NotPossibleOwner | ManualFailover
        | RequiredSecondaries | NoAutoStart | AntiAffinity | Unsupported | NodeDown | NodePaused
        | WitnessOffline | ForcedQuorum | Offline | NotSynchronizing | Lag | Redo | LogFull
        | LogNearlyFull | BrokenLink | Outage | Takeover | Configuration | Authentication | Refusal
        | DataLoss | Quorum | Promise => CauseId::new(cause.kind),
    };
    let cause = symptom.causes(estate).into_iter().next().map(common);
    // One setting of the cluster enforces anti-affinity for all roles.
    (symptom.victim(estate).filter(|_| cause != Some(CauseId::new(AntiAffinity))), cause)
}

pub(super) fn are_alike(estate: &Estate, one: &Symptom, other: &Symptom) -> bool {
    likeness(estate, one) == likeness(estate, other)
}

/// Makes one draft of each problem, from the cures that were found and the symptoms that they leave.
pub(super) fn join(stated: &Exam, cured: Vec<Draft>, left: &[Symptom]) -> Vec<Draft> {
    let estate = &stated.estate;
    // A cure changes how the remaining faults show, and the reader has the cluster without it.
    let as_stated = |symptom: &Symptom| {
        stated.symptoms.iter().find(|one| one.is_same(symptom)).unwrap_or(symptom).clone()
    };
    let open_facts = Suspect::among(estate, left);
    let (explained, open): (Vec<_>, Vec<_>) = left
        .iter()
        .partition(|one| one.is_effect(estate) && best_fit(estate, &open_facts, one) > Fit::Unrelated);
    let cured =
        cured.into_iter().map(|one| Draft { symptoms: one.symptoms.iter().map(as_stated).collect(), ..one });
    let open = open.into_iter().map(|one| Draft { symptoms: vec![one.clone()], edits: Vec::new() });
    let mut drafts = merge_alike(estate, cured.chain(open));
    place_effects(
        estate,
        &mut drafts,
        explained.into_iter().map(|one| [as_stated(one), one.clone()]).collect(),
    );
    drafts
        .iter_mut()
        .for_each(|draft| draft.symptoms.sort_by_key(|one| (one.rank(), one.awaits_instance(estate))));
    drafts
}

fn merge_alike(estate: &Estate, drafts: impl Iterator<Item = Draft>) -> Vec<Draft> {
    let mut merged: Vec<Draft> = Vec::new();
    let mut positions: BTreeMap<(bool, Likeness), usize> = BTreeMap::new();
    for draft in drafts {
        let first = draft.symptoms.iter().find(|one| !one.is_effect(estate)).unwrap_or(&draft.symptoms[0]);
        let likeness = likeness(estate, first);
        let at = match likeness {
            (None, None) => merged.len(),
            _ => *positions.entry((draft.edits.is_empty(), likeness)).or_insert(merged.len()),
        };
        match merged.get_mut(at) {
            Some(known) => {
                known.symptoms.extend(draft.symptoms);
                known.edits.extend(draft.edits);
            }
            None => merged.push(draft),
        }
    }
    merged
}

/// Gives each effect to the facts that explain it best, because the cure that ends an outage is only the last of those
/// that it needs. `loose` has the effects that are in no draft, each as stated and as the cures leave it.
fn place_effects(estate: &Estate, drafts: &mut [Draft], loose: Vec<[Symptom; 2]>) {
    let mut effects = Vec::from_iter(loose.into_iter().map(|forms| (None, Vec::from(forms))));
    for (at, draft) in drafts.iter_mut().enumerate() {
        if !draft.symptoms.iter().all(|one| one.is_effect(estate)) {
            effects.extend(
                draft.symptoms.extract_if(.., |one| one.is_effect(estate)).map(|one| (Some(at), vec![one])),
            );
        }
    }
    let facts = Vec::from_iter(drafts.iter().map(|draft| Suspect::among(estate, &draft.symptoms)));
    let find_place = |(home, forms): (Option<usize>, Vec<Symptom>)| {
        forms.into_iter().find_map(|effect| {
            let ranks = facts
                .iter()
                .enumerate()
                .map(|(at, own)| (best_fit(estate, own, &effect), Some(at) == home, Reverse(at)));
            let (fit, is_home, Reverse(at)) = ranks.max()?;
            (fit > Fit::Unrelated || is_home).then_some((at, effect))
        })
    };
    for (at, effect) in Vec::from_iter(effects.into_iter().filter_map(find_place)) {
        drafts[at].symptoms.push(effect);
    }
}

/// Returns, for each draft, the others that would spoil the same failover.
pub(super) fn find_overlaps(estate: &Estate, drafts: &[Draft]) -> Vec<Vec<usize>> {
    let reach = |draft: &Draft| {
        let lead = &draft.symptoms[0];
        let facts = Suspect::among(estate, &draft.symptoms);
        // These are in the way of another problem's result, and have none of their own to share.
        let harms_later = facts
            .iter()
            .any(|one| matches!(one.effect, RuleEffect::WrongConfiguration | RuleEffect::Refusal));
        let spoils =
            draft.symptoms.iter().any(|one| matches!(one, Symptom::Harm(..) | Symptom::UnfitTarget(_)))
                || facts.iter().any(Suspect::spoils_failover);
        let nodes = draft.symptoms.iter().fold(NodeSet::EMPTY, |all, one| all.union(one.nodes(estate)));
        let nodes = if nodes.is_empty() { estate.cluster.all_nodes() } else { nodes };
        // A client is refused by the role that its facts concern.
        let is_refusal = matches!(lead.victim(estate), Some(HarmedObject::Client(_)));
        let victim = facts.first().filter(|_| is_refusal).and_then(|one| one.victim).or(lead.victim(estate));
        Some((victim.filter(|_| spoils || harms_later)?, nodes, spoils))
    };
    let all = Vec::from_iter(drafts.iter().map(reach));
    let overlap = |one: usize, other: usize| {
        one != other
            && all[one].zip(all[other]).is_some_and(|((a, on_a, spoils), (b, on_b, _))| {
                spoils && a == b && !on_a.intersection(on_b).is_empty()
            })
    };
    (0..all.len()).map(|one| (0..all.len()).filter(|other| overlap(one, *other)).collect()).collect()
}

/// Puts the problems that matter most first. Defects keep their order, which is already that.
pub(super) fn sort(problems: &mut [Problem], estate: &Estate) {
    let victim = |problem: &Problem| -> Option<HarmedObject> {
        if problem.is_broken_now() { None } else { problem.lead().victim(estate) }
    };
    problems.sort_by_cached_key(|problem| {
        let mut victim = victim(problem);
        let mut name = Vec::new();
        // Roles go by their names, not by their ids, so that G2 comes before G10.
        if let Some(HarmedObject::Role(role) | HarmedObject::CommittedData(role)) = &mut victim {
            name = natural_key(&estate.groups[*role].name.to_lowercase());
            *role = Id::from_index(0);
        }
        let urgency = problem.lead().defect(estate).map(|defect| defect.urgency(estate));
        (
            !problem.is_broken_now(),
            urgency,
            waits_for_secondary(estate, problem),
            problem.lead().rank(),
            victim,
            name,
        )
    });
}

/// Returns whether a log is nearly full only because of a secondary, whose repair must therefore come first.
fn waits_for_secondary(estate: &Estate, problem: &Problem) -> bool {
    let Symptom::Defect(Defect::LogNearlyFull(primary, held)) = problem.lead() else { return false };
    let waits = held.lasting_waits(&estate.replicas[*primary].health);
    waits.iter().all(|wait| wait.eq_ignore_ascii_case("AVAILABILITY_REPLICA"))
}
