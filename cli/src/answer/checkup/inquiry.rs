//! Words which of the possible causes of a symptom or message hold in a cluster.

use super::defects::name_replica;
use super::{MAX_LISTED, describe_problem, statements};
use crate::analysis::checkup::inquiry::{Fact, Inquiry, Proof, Standing};
use crate::analysis::checkup::{Exam, Problem, Remedy};
use crate::answer::phrases::links;
use crate::answer::phrases::validation::{finding_clause, help_clause};
use crate::answer::{Answer, Priority, Statement};
use crate::json::parts::LabelV1;
use crate::reference::complaints::Cause;
use crate::text::like_groups;
use crate::text::phrases::{display_host, quote_argument};
use crate::text::printable;

/// A description proves too little for advice with one of these words.
const DESTRUCTIVE_WORDS: [&str; 8] =
    ["drop", "remove", "delete", "evict", "force", "forcequorum", "reseed", "shrink"];

/// The user's cluster, as `explain` was given it.
pub(crate) struct Facts<'a> {
    pub(crate) path: &'a str,
    pub(crate) inquiry: Inquiry<'a>,
}

impl Facts<'_> {
    pub(crate) fn confirm(&self, cause: &Cause) -> bool {
        matches!(self.inquiry.judge(cause), Standing::Holds(_))
    }

    /// Adds the causes that hold with their fixes, those that are ruled out, and those that are left.
    pub(crate) fn add_causes<'c>(&self, answer: &mut Answer, causes: impl IntoIterator<Item = &'c Cause>) {
        let exam = &self.inquiry.checkup.exam;
        let mut proofs = Vec::new();
        for cause in causes {
            match self.inquiry.judge(cause) {
                Standing::Holds(found) => proofs.extend(found),
                Standing::RuledOut => {
                    answer.state(LabelV1::Note, [format!("it is ruled out that {}", cause.text)]);
                }
                Standing::Open => {
                    let place = cause.see.as_ref().map(|see| format!("; see {see}")).unwrap_or_default();
                    answer.state(LabelV1::NotChecked, [format!("whether {}{place}", cause.text)]);
                }
            }
        }
        answer.state_first(MAX_LISTED, LabelV1::NotChecked, links::describe_other_sides(&exam.estate));
        let mut groups = Vec::new();
        for proof in &proofs {
            let mut group = vec![Statement::new(LabelV1::Cause, describe_fact(exam, &proof.fact))];
            group.extend(describe_fix(exam, proof));
            if !groups.contains(&group) {
                groups.push(group);
            }
        }
        answer.availability_groups = like_groups::names(&exam.estate);
        answer.add_first(MAX_LISTED, groups);
        if proofs.iter().filter_map(|one| one.problem).any(|one| matches!(one.remedy, Remedy::Change(_))) {
            statements::suggest_fix_plan(answer, Priority::Fix, self.path);
        } else if !proofs.is_empty() {
            answer.suggest(
                Priority::Look,
                "see all problems",
                format!("report {}", quote_argument(self.path)),
            );
        } else if !self.inquiry.checkup.problems.is_empty() {
            answer.state(
                LabelV1::Note,
                ["the cluster has other problems, which `callboard report` lists".to_owned()],
            );
        }
        answer.state(
            LabelV1::Note,
            ["your files show the time of collection, not that of the incident".to_owned()],
        );
        answer.basis = format!("Simulated from {}; your cluster was not touched.", self.path);
    }
}

fn describe_fact(exam: &Exam, fact: &Fact<'_>) -> String {
    match fact {
        Fact::Problem(problem) => describe_problem(exam, problem).text,
        Fact::Finding(finding) => finding_clause(finding),
        Fact::Gap(gap) => format!(
            "{} \"{}\" {} on {}",
            gap.kind.info().noun,
            printable(&gap.name),
            gap.difference.predicate(gap.kind),
            display_host(&gap.replica)
        ),
        Fact::OrphanedUser(name) => format!(
            "database user \"{}\" is orphaned: the login of that name has its SID on no replica",
            printable(name)
        ),
        Fact::ManualFailover(replica) => {
            format!("{} is set to manual failover", name_replica(&exam.estate, *replica))
        }
    }
}

fn describe_fix(exam: &Exam, proof: &Proof<'_>) -> Option<Statement> {
    // Advice on several like findings would repeat the fix of each under every other.
    let is_shared = |problem: &&Problem| {
        matches!((&proof.fact, &problem.remedy), (Fact::Finding(_), Remedy::NotFound))
            && problem.facts(&exam.estate).len() > 1
    };
    let fix = match (proof.problem.filter(|one| !is_shared(one)), &proof.fact) {
(_, Fact::OrphanedUser(_)) => Statement::new(LabelV1::Fix, "if that login should have access, map the user to it with ALTER USER ... WITH LOGIN on the primary").not_simulated(),
        (Some(problem), _) => statements::fix(&describe_problem(exam, problem)),
        (None, Fact::Finding(finding)) => Statement::new(LabelV1::Fix, help_clause(finding)?).not_simulated(),
        (None, Fact::Problem(_) | Fact::Gap(_) | Fact::ManualFailover(_)) => return None,
    };
    let sentence = fix.to_sentence().to_lowercase();
    if !sentence.split(|c: char| !c.is_alphanumeric()).any(|word| DESTRUCTIVE_WORDS.contains(&word)) {
        return Some(fix);
    }
    let is_planned = proof.problem.is_some_and(|one| matches!(one.remedy, Remedy::Change(_)));
    let place = if is_planned { "its plan" } else { "the report" };
    Some(Statement::new(LabelV1::Fix, format!("the fix may discard something, so read {place} first")))
}
