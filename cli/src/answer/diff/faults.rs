//! Words the faults that only one of two estates shows.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::readiness::{Listing, Objection};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_sim::model::ids::NodeSet;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use crate::analysis::checkup::causes::{Cause, Part, PlacedObjection, Selection, Weight};
use crate::analysis::difference::causes::{CauseChanges, Side};
use crate::analysis::findings::unsimulated_problems;
use crate::answer::checkup;
use crate::answer::phrases::validation::finding_clause;
use crate::answer::phrases::wording::format_nodes;
use crate::json::diff::DiffV1;
use crate::json::parts::LabelV1;
use crate::text::count_with_noun;
use crate::text::like_groups::Groups;
use crate::text::line::{GROUP, Line};
use crate::text::phrases::display_host;
use crate::text::side_effects::describe_gaps;
use crate::text::takeover::describe_objection;
use crate::text::transactions::describe_lost_coordinator;

#[derive(Default)]
pub(super) struct FaultClauses {
    /// The obstacles, gaps and findings that have come, the worst first, and then those that have ended.
    pub(super) harms: Vec<String>,
    /// The problems that none of those has named.
    pub(super) other_problems: Vec<String>,
    pub(super) remarks: Vec<String>,
    /// The results that are listed even if the verdict is unknown.
    pub(super) despite_doubt: Vec<String>,
    /// The faults of each file that were not checked in the other.
    pub(super) unread: Vec<(LabelV1, Vec<String>)>,
}

impl FaultClauses {
    pub(super) fn of(DiffV1 { a, b, .. }: &DiffV1, causes: &CauseChanges) -> FaultClauses {
        let CauseChanges { before, after, .. } = causes;
        let is_harm = |one: &PlacedObjection| one.weight() == Weight::Warning;
        // A role that stays offline outweighs anything that it would lack once it runs.
        let stops_role =
            |one: &PlacedObjection| one.objection.meaning().condition <= TakeoverCondition::HasData;
        let (new, fixed) = (format!("new in {b}: "), format!("this problem is fixed in {b}: "));
        let gaps =
            |lead: &str, side: &Side| describe_replicas(side.observation.estate(), &side.own, lead, "");
        let findings = NamedFindings::of(causes);
        let harms = [
            describe_objections(b, after, |one| is_harm(one) && stops_role(one)),
            gaps(&new, after),
            describe_objections(b, after, |one| is_harm(one) && !stops_role(one)),
            findings.describe(a, b, causes),
            gaps(&fixed, before),
            describe_objections(a, before, is_harm),
        ];
        let new_remarks = describe_objections(b, after, |one| !is_harm(one));
        let old_remarks = describe_objections(a, before, |one| !is_harm(one) && one.is_fault());
        FaultClauses {
            harms: harms.concat(),
            other_problems: [
                describe_problems(b, after, &findings, &new),
                describe_problems(a, before, &findings, &fixed),
            ]
            .concat(),
            despite_doubt: [new_remarks.clone(), gaps(&fixed, before)].concat(),
            remarks: [new_remarks, old_remarks].concat(),
            unread: [describe_unread(a, b, before), describe_unread(b, a, after)].concat(),
        }
    }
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

    fn describe(&self, a: &str, b: &str, causes: &CauseChanges) -> Vec<String> {
        let count = count_with_noun(self.errors.len(), "new error");
        let errors = self.errors.first().map(|one| format!("{b} has {count}: {}", finding_clause(one)));
        let introduced =
            self.introduced.map(|one| format!("{b} is worse at a failover: {}", finding_clause(one)));
        let transactions = causes.lost_coordinators.iter().map(describe_lost_coordinator);
        let corrected = self.corrected.map(|one| {
            format!("{b} is better at a failover; it corrects this in {a}: {}", finding_clause(one))
        });
        errors.into_iter().chain(introduced).chain(transactions).chain(corrected).collect()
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
        let clause =
            format!("{GROUP} would not work on {}: {}", display_host(&gaps[0].replica), describe_gaps(gaps));
        Line::clause(group, clause).between(lead, end)
    }))
}

fn causes_of_gaps(selection: &Selection) -> BTreeSet<CauseId> {
    selection.gaps.values().flatten().map(CauseId::from_gap).collect()
}

fn describe_objections(file: &str, side: &Side, selects: impl Fn(&PlacedObjection) -> bool) -> Vec<String> {
    let estate = side.observation.estate();
    let mut alike: Vec<(&PlacedObjection, String, NodeSet)> = Vec::new();
    let mut unavailable = NodeSet::EMPTY;
    let mut clauses = Vec::new();
    for one in side.own.objections.iter().filter(|one| selects(one)) {
        let why = describe_objection(estate, &one.objection);
        let node = NodeSet::of(one.node);
        if matches!(one.objection, Objection::NodeDown | Objection::NodePaused) {
            if !unavailable.contains(one.node) {
                clauses.push(format!(
                    "only in {file}, no role can move to {}: {why}",
                    format_nodes(estate, node)
                ));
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
    clauses.extend(Groups::of(estate).fold(alike.into_iter().map(|(first, why, nodes)| {
        let nodes = format_nodes(estate, nodes);
        let what =
            if first.objection.meaning().report == Listing::Warning { "a warning" } else { "an obstacle" };
        Line::clause(
            &estate.groups[first.role].name,
            format!("{GROUP} on {nodes} has {what} only in {file}: {why}"),
        )
    })));
    clauses
}

fn describe_problems(
    file: &str,
    Side { observation, own, .. }: &Side,
    findings: &NamedFindings<'_>,
    lead: &str,
) -> Vec<String> {
    let mut told = causes_of_gaps(own);
    told.extend(own.objections.iter().flat_map(|one| one.ids(observation.estate())));
    told.extend(findings.causes());
    let all = observation.checkup.causes().all;
    let untold = Vec::from_iter(
        all.iter().filter(|one| own.problems.contains_key(&one.id) && !told.contains(&one.id)),
    );
    let describe = |cause: &Cause<'_>, text: String| {
        let is_gap = matches!(cause.part, Part::Gap(_));
        if is_gap && cause.is_broken_now {
            format!("in {file}, {text}, which is now the primary")
        } else if own.problems[&cause.id] {
            format!("a problem is worse in {file}: {text}")
        } else if is_gap {
            format!("in {file}, {text}, which is now a failover target")
        } else {
            format!("{lead}{text}")
        }
    };
    let mut clauses = checkup::fold_causes(&observation.checkup.exam, &untold, describe);
    clauses.dedup();
    clauses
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
