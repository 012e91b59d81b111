//! Words the faults that only one of two estates shows.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::causes::{Cause, Part, PlacedObjection, Selection, Weight};
use callboard_diagnosis::difference::causes::{CauseChanges, Side};
use callboard_diagnosis::findings::unsimulated_problems;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::fix::is_primary;
use callboard_sim::impact::readiness::{Listing, Objection};
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_sim::model::ids::NodeSet;
use callboard_text::count_with_noun;
use callboard_text::like_groups::Groups;
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::{display_host, quoted_name};
use callboard_text::side_effects::describe_gaps;
use callboard_text::takeover::describe_objection_to;
use callboard_text::transactions::describe_lost_coordinator;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use crate::answer::checkup;
use crate::answer::phrases::validation::finding_clause;
use crate::answer::phrases::wording::format_nodes;
use crate::json::diff::DiffV1;
use crate::json::parts::LabelV1;

#[derive(Default)]
pub(super) struct FaultClauses {
    /// The defects, obstacles, gaps and findings that have come, the worst first, and then those that have ended.
    pub(super) harms: [Vec<String>; 2],
    /// The new and the fixed problems that none of those has named.
    pub(super) other_problems: [Vec<String>; 2],
    pub(super) remarks: Vec<String>,
    /// The results that are listed even if the verdict is unknown.
    pub(super) despite_doubt: Vec<String>,
    /// The faults of each file that were not checked in the other.
    pub(super) unread: Vec<(LabelV1, Vec<String>)>,
}

/// The way in which a fault has changed, with the name of the second file. Each clause begins with it.
#[derive(Clone, Copy)]
enum Direction<'a> {
    New(&'a str),
    Fixed(&'a str),
}

impl Direction<'_> {
    fn lead(self) -> String {
        match self {
            Direction::New(file) => format!("new in {file}: "),
            Direction::Fixed(file) => format!("fixed in {file}: "),
        }
    }
}

impl FaultClauses {
    pub(super) fn of(DiffV1 { a, b, .. }: &DiffV1, causes: &CauseChanges) -> FaultClauses {
        let CauseChanges { before, after, .. } = causes;
        let is_harm = |one: &PlacedObjection| one.weight() == Weight::Warning;
        // A role that stays offline outweighs anything that it would lack once it runs.
        let stops_role =
            |one: &PlacedObjection| one.objection.meaning().condition <= TakeoverCondition::HasData;
        let new = Direction::New(b);
        let fixed = Direction::Fixed(b);
        let gaps = |direction: Direction<'_>, side: &Side| {
            describe_replicas(side.observation.estate(), &side.own, &direction.lead(), "")
        };

        let findings = NamedFindings::of(causes);
        let [new_defects, new_mistakes] = describe_problems(new, after, &findings);
        let [fixed_defects, fixed_mistakes] = describe_problems(fixed, before, &findings);
        let new_harms = [
            new_defects,
            describe_objections(new, after, |one| is_harm(one) && stops_role(one)),
            gaps(new, after),
            describe_objections(new, after, |one| is_harm(one) && !stops_role(one)),
            findings.describe_new(new, causes),
        ];
        let fixed_harms = [
            fixed_defects,
            Vec::from_iter(findings.corrected.map(|one| fixed.lead() + &finding_clause(one))),
            gaps(fixed, before),
            describe_objections(fixed, before, is_harm),
        ];

        let new_remarks = describe_objections(new, after, |one| !is_harm(one));
        let old_remarks = describe_objections(fixed, before, |one| !is_harm(one) && one.is_fault());
        FaultClauses {
            harms: [new_harms.concat(), fixed_harms.concat()],
            other_problems: [new_mistakes, fixed_mistakes],
            despite_doubt: [new_remarks.clone(), gaps(fixed, before)].concat(),
            remarks: [new_remarks, old_remarks].concat(),
            unread: [describe_unread(a, b, before), describe_unread(b, a, after)].concat(),
        }
    }
}

/// Names the warnings among some findings that the `old` ones lack, so that no verdict hides the cost of a change.
pub(super) fn describe_new_warnings<'a>(
    file: &str,
    findings: impl IntoIterator<Item = &'a Finding>,
    old: &[Finding],
) -> Vec<String> {
    let warnings = findings.into_iter().filter(|finding| {
        finding.severity == Severity::Warning && !old.iter().any(|known| known.covers(finding))
    });
    warnings.map(|finding| Direction::New(file).lead() + &finding_clause(finding)).collect()
}

/// Lists the warnings of the second estate that may be new, and that no other clause names.
pub(super) fn untold_warnings(causes: &CauseChanges) -> Vec<&Finding> {
    let Side { observation, own, .. } = &causes.after;
    let mut told = told_causes(&causes.after, &NamedFindings::of(causes));
    told.extend(own.problems.keys().cloned());

    let mut warnings = observation.checkup.other_warnings();
    warnings.retain(|finding| {
        finding.causes().iter().any(|id| {
            !told.contains(id)
                && (causes.new.contains(id)
                    || finding.stated_causes.is_empty() && !causes.after.knowledge.has_more_facts())
        })
    });
    warnings
}

/// Returns the causes that the clauses about gaps, objections and findings name.
fn told_causes(Side { observation, own, .. }: &Side, findings: &NamedFindings<'_>) -> BTreeSet<CauseId> {
    let mut told = causes_of_gaps(own);
    told.extend(own.objections.iter().flat_map(|objection| objection.ids(observation.estate())));
    told.extend(findings.causes());
    told
}

/// The findings that an answer has room for.
struct NamedFindings<'a> {
    /// Only the first is named, and the others are counted.
    errors: Vec<&'a Finding>,
    introduced: Option<&'a Finding>,
    corrected: Option<&'a Finding>,
}

impl<'a> NamedFindings<'a> {
    fn of(CauseChanges { before, after, .. }: &'a CauseChanges) -> NamedFindings<'a> {
        let [corrected, introduced] =
            [before, after].map(|side| unsimulated_problems(&side.own.findings).next());
        // The readiness of nodes is worded node by node.
        let errors = after.own.findings.iter().filter(|one| {
            one.severity == Severity::Error
                && !one.implies(Implication::UnreadyNode)
                && introduced.is_none_or(|first| first.code != one.code)
        });
        NamedFindings { errors: errors.collect(), introduced, corrected }
    }

    fn describe_new(&self, new: Direction<'_>, causes: &CauseChanges) -> Vec<String> {
        let others = match self.errors.len() {
            0 | 1 => String::new(),
            count => format!(", and {}", count_with_noun(count - 1, "more error")),
        };
        let errors = self.errors.first().map(|one| finding_clause(one) + &others);
        let transactions = causes.lost_coordinators.iter().map(describe_lost_coordinator);
        let all = errors.into_iter().chain(self.introduced.map(finding_clause)).chain(transactions);
        all.map(|clause| new.lead() + &clause).collect()
    }

    fn causes(&self) -> impl Iterator<Item = CauseId> {
        [self.errors.first().copied(), self.introduced, self.corrected]
            .into_iter()
            .flatten()
            .flat_map(|one| one.causes().into_owned())
    }
}

fn describe_replicas(estate: &Estate, selection: &Selection, lead: &str, end: &str) -> Vec<String> {
    Groups::of(estate).fold(selection.gaps.iter().map(|(replica, gaps)| {
        let group = &estate.resources[estate.replicas[*replica].availability_group].name;
        let verb = if is_primary(estate, *replica) { "does" } else { "would" };
        let clause =
            format!("{GROUP} {verb} not work on {}: {}", display_host(&gaps[0].replica), describe_gaps(gaps));
        Line::clause(group, clause).between(lead, end)
    }))
}

fn causes_of_gaps(selection: &Selection) -> BTreeSet<CauseId> {
    selection.gaps.values().flatten().map(CauseId::from_gap).collect()
}

fn describe_objections(
    direction: Direction<'_>,
    side: &Side,
    selects: impl Fn(&PlacedObjection) -> bool,
) -> Vec<String> {
    let estate = side.observation.estate();
    let mut alike: Vec<(&PlacedObjection, String, NodeSet)> = Vec::new();
    let mut unavailable = NodeSet::EMPTY;
    let mut clauses = Vec::new();
    for one in side.own.objections.iter().filter(|one| selects(one)) {
        let why = describe_objection_to(estate, one.node, &one.objection);
        let node = NodeSet::of(one.node);
        if one.lacks_replica(estate) {
            // A replica that has gone is named among the removals.
            if let (Direction::Fixed(file), Objection::NotPossibleOwner) = (direction, &one.objection) {
                let role = quoted_name(&estate.groups[one.role].name);
                clauses
                    .push(format!("in {file}, {role} has a new replica on {}", format_nodes(estate, node)));
            }
        } else if matches!(one.objection, Objection::NodeDown | Objection::NodePaused) {
            if !unavailable.contains(one.node) {
                let name = format_nodes(estate, node);
                let state = if one.objection == Objection::NodeDown { "down" } else { "paused" };
                clauses.push(match direction {
                    Direction::New(file) => {
                        let predicate = if one.objection == Objection::NodeDown {
                            DownState::of(estate, one.node).predicate()
                        } else {
                            "is paused"
                        };
                        format!("new in {file}: {name} {predicate}, so no role can move to it")
                    }
                    Direction::Fixed(file) => format!("fixed in {file}: {name} is no longer {state}"),
                });
            }
            unavailable = unavailable.union(node);
        } else if let Some((.., nodes)) =
            alike.iter_mut().find(|(first, known, _)| first.role == one.role && *known == why)
        {
            *nodes = nodes.union(node);
        } else {
            alike.push((one, why, node));
        }
    }

    let has = match direction {
        Direction::New(_) => "has",
        Direction::Fixed(_) => "had",
    };
    clauses.extend(Groups::of(estate).fold(alike.into_iter().map(|(first, why, nodes)| {
        let nodes = format_nodes(estate, nodes);
        let what =
            if first.objection.meaning().report == Listing::Warning { "a warning" } else { "a problem" };
        Line::clause(&estate.groups[first.role].name, format!("{GROUP} on {nodes} {has} {what}: {why}"))
            .between(&direction.lead(), "")
    })));
    clauses
}

/// Words the problems that no other clause names: those that are broken now, and the others.
fn describe_problems(
    direction: Direction<'_>,
    side @ Side { observation, own, .. }: &Side,
    findings: &NamedFindings<'_>,
) -> [Vec<String>; 2] {
    let estate = observation.estate();
    let told = told_causes(side, findings);

    let mut all = observation.checkup.causes().all;
    if let Direction::Fixed(_) = direction {
        // A role can still be offline after one of its causes is fixed.
        all.iter_mut().for_each(|cause| cause.harm = None);
    }
    // An obstacle to a failover does not say that the same fact stops the role today.
    let is_untold =
        |one: &Cause<'_>| !told.contains(&one.id) || one.harm.is_some_and(|defect| defect.is_outage(estate));
    let untold = all.iter().filter(|one| own.problems.contains_key(&one.id) && is_untold(one));
    let (broken, others): (Vec<_>, Vec<_>) = untold.partition(|one| one.is_broken_now);

    let describe = |cause: &Cause<'_>, text: String| {
        let change = match (direction, cause.part) {
            (Direction::New(_), Part::Gap(_)) if cause.is_broken_now => ", which is now the primary",
            (Direction::New(_), _) if own.problems[&cause.id] && cause.harm.is_none() => {
                ", which is worse than before"
            }
            (Direction::New(_), Part::Gap(_)) => ", which is now a failover target",
            (Direction::New(_) | Direction::Fixed(_), _) => "",
        };
        format!("{}{text}{change}", direction.lead())
    };
    [broken, others].map(|causes| {
        let mut clauses = checkup::fold_causes(&observation.checkup.exam, &causes, describe);
        clauses.dedup();
        clauses
    })
}

fn describe_unread(
    file: &str,
    other: &str,
    Side { observation, unread_in_other, .. }: &Side,
) -> [(LabelV1, Vec<String>); 2] {
    let lead = format!("in {file}, ");
    let end = format!("; that was not checked in {other}");
    let [problems, warnings] =
        checkup::describe_selection(observation, unread_in_other, causes_of_gaps(unread_in_other))
            .map(|clauses| Vec::from_iter(clauses.iter().map(|clause| format!("{lead}{clause}{end}"))));
    let gaps = describe_replicas(observation.estate(), unread_in_other, &lead, &end);
    [(LabelV1::Problem, [gaps, problems].concat()), (LabelV1::Warning, warnings)]
}
