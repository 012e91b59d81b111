//! Words which of the possible causes of a symptom or message hold in a cluster.

use callboard_diagnosis::checkup::inquiry::{Fact, Inquiry, Proof, Standing};
use callboard_diagnosis::checkup::{Exam, Problem, Remedy};
use callboard_diagnosis::findings::role_of_finding;
use callboard_diagnosis::reference::complaints::{RoleKind, UsualCause};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::availability::IneligibleReplica;
use callboard_sim::verdict::recovery::Recovery;
use callboard_text::fixes::name_replica;
use callboard_text::phrases::{display_duration, display_host, quote_argument};
use callboard_text::printable;

use super::causes::describe_cause;
use super::naming::{self, Naming};
use super::{MAX_LISTED, fold_problems, statements, way_back, word_problem};
use crate::answer::model::Subject;
use crate::answer::phrases::validation::help_clause;
use crate::answer::phrases::wording::format_node;
use crate::answer::phrases::{failure_causes, headroom, links, replicas};
use crate::answer::{Answer, Priority, Prominence, Statement};
use crate::json::parts::{CommandV1, LabelV1};
use crate::json::symptom::JudgedCauseV1;

/// A description proves too little for advice with one of these words.
const DESTRUCTIVE_WORDS: [&str; 8] =
    ["drop", "remove", "delete", "evict", "force", "forcequorum", "reseed", "shrink"];

/// The user's cluster, as `explain` was given it.
pub(crate) struct Facts<'a> {
    pub(crate) path: &'a str,
    pub(crate) inquiry: Inquiry<'a>,
    /// The way back from its outages.
    pub(crate) way_back: Option<Recovery>,
}

impl Facts<'_> {
    /// Says that the files show the symptom itself, if they do. Returns the problems that it has thus stated.
    pub(crate) fn add_confirmation(&self, answer: &mut Answer, symptom: &UsualCause) -> Vec<&Problem> {
        let exam = &self.inquiry.checkup.exam;
        let standing = self.inquiry.judge(symptom);
        let facts = naming::fold(
            &exam.estate,
            standing.proofs(),
            |proof| role_of(&exam.estate, proof),
            |naming, proof| vec![confirmation(&describe_fact(exam, naming, symptom, &proof.fact))],
        );
        answer.add_first(MAX_LISTED, facts);

        let whole =
            standing.proofs().iter().filter(|proof| matches!(proof.fact, Fact::Fault(_) | Fact::Problem(_)));
        whole.filter_map(|proof| proof.problem).collect()
    }

    /// Adds the causes that hold with their fixes, those that are ruled out, and those that are left.
    pub(crate) fn add_causes(
        &self,
        answer: &mut Answer,
        judged: &[(&UsualCause, Standing<'_>)],
        confirmed: &[&Problem],
    ) -> Vec<JudgedCauseV1> {
        let exam = &self.inquiry.checkup.exam;
        let mut groups = Vec::new();
        let mut ruled_out = Vec::new();
        let mut all = Vec::new();
        for (cause, standing) in judged {
            let facts = Vec::from_iter(
                standing
                    .proofs()
                    .iter()
                    .map(|proof| describe_fact(exam, &Naming::own(&exam.estate), cause, &proof.fact)),
            );
            match standing {
                Standing::Holds(proofs) | Standing::Restates(proofs) => {
                    let state = |naming: &Naming<'_>, proof: &Proof<'_>| {
                        let fact = describe_fact(exam, naming, cause, &proof.fact);
                        let lead = if standing.holds() {
                            Statement::new(LabelV1::Cause, fact)
                        } else {
                            confirmation(&fact)
                        };
                        (lead, describe_fix(exam, naming, cause, proof))
                    };
                    groups.extend(naming::fold(
                        &exam.estate,
                        &proofs[..],
                        |proof| role_of(&exam.estate, proof),
                        state,
                    ));
                }
                Standing::OfSomeDatabase(proofs) => {
                    let fact = describe_fact(exam, &Naming::own(&exam.estate), cause, &proofs[0].fact);
                    answer.state(
                        LabelV1::Unknown,
                        [format!("{fact}; your files do not say for which database")],
                    );
                    self.add_unchecked(answer, cause);
                }
                Standing::OfSomeJob(proofs) => {
                    let facts = proofs
                        .iter()
                        .map(|one| describe_fact(exam, &Naming::own(&exam.estate), cause, &one.fact));
                    answer.state_first(
                        MAX_LISTED,
                        LabelV1::Unknown,
                        facts.map(|fact| format!("{fact}; that may be the job you mean")),
                    );
                }
                Standing::RuledOut => {
                    ruled_out.extend(cause.label.as_deref());
                    answer.state(
                        LabelV1::NotChecked,
                        cause.untested.iter().map(|rest| format!("whether {rest}")),
                    );
                }
                Standing::NotChecked => self.add_unchecked(answer, cause),
                Standing::NotApplicable => {}
            }
            all.push(JudgedCauseV1::new(cause, standing, facts));
        }
        answer.state(
            LabelV1::Note,
            (!ruled_out.is_empty()).then(|| format!("ruled out: {}", ruled_out.join("; "))),
        );
        answer.state_first(MAX_LISTED, LabelV1::NotChecked, links::describe_other_sides(&exam.estate));
        answer.add_first(MAX_LISTED, state_once(groups));

        let proofs = Vec::from_iter(judged.iter().flat_map(|(_, standing)| standing.proofs()));
        let stated =
            Vec::from_iter(proofs.iter().filter_map(|proof| proof.problem).chain(confirmed.iter().copied()));
        self.add_other_problems(answer, &stated, judged.iter().any(|(_, standing)| standing.holds()));
        self.add_closing(answer, &proofs);
        all
    }

    /// Names what is broken now.
    pub(crate) fn add_present_problems(&self, answer: &mut Answer) {
        self.add_other_problems(answer, &[], false);
    }

    /// Names what is broken now and is not `stated` yet. Beside a cause that was found, only outages are named.
    fn add_other_problems(&self, answer: &mut Answer, stated: &[&Problem], is_found: bool) {
        let exam = &self.inquiry.checkup.exam;
        let is_told = |problem: &Problem| stated.iter().any(|one| std::ptr::eq(*one, problem));

        let mut present = self.inquiry.present_problems();
        let has_outage = present.iter().any(|(_, defect)| defect.is_outage(&exam.estate));
        present
            .retain(|(problem, defect)| (!is_found || defect.is_outage(&exam.estate)) && !is_told(problem));
        let recovery =
            self.way_back.as_ref().filter(|one| has_outage && way_back::is_worth_stating(&exam.estate, one));
        if let Some(recovery) = recovery {
            let pointer = format!("run `callboard report {} --show recovery`", quote_argument(self.path));
            way_back::add(answer, &exam.estate, recovery, &pointer);
        }
        if present.is_empty() {
            return;
        }

        let problems = Vec::from_iter(present.into_iter().map(|(problem, _)| problem));
        let clauses = fold_problems(exam, &problems, |_, words| {
            format!("{}{}", statements::BROKEN_NOW, words.json.text)
        });
        // Under the label Problem, the general cause and fix below would read as theirs.
        let weight = if is_found { Prominence::Normal } else { Prominence::Alarm };
        let warn = |(clause, _)| vec![Statement::new(LabelV1::Warning, clause).weighing(weight)];
        answer.add_first(MAX_LISTED, clauses.into_iter().map(warn).collect());
        if !is_found && recovery.is_none() {
            let report = CommandV1::callboard(format!("report {}", quote_argument(self.path)));
            answer.add(Statement::to_do("see the fixes for what is broken now").with_commands([report]));
        }
    }

    /// Adds the logs that are full, or else the time until one is, for a question about a growing or full log.
    pub(crate) fn add_headroom(&self, answer: &mut Answer) {
        let exam = &self.inquiry.checkup.exam;
        let full = self.inquiry.find_full_logs();
        if !full.is_empty() {
            let problems = full
                .iter()
                .filter_map(|proof| proof.problem)
                .map(|one| word_problem(exam, &Naming::own(&exam.estate), one));
            let groups = problems
                .map(|one| vec![Statement::new(LabelV1::Problem, &one.json.summary), statements::fix(&one)]);
            return answer.add_first(MAX_LISTED, groups.collect());
        }

        headroom::add_to_inquiry(answer, &self.inquiry.checkup.exam.estate, &self.inquiry.roles());
    }

    /// Nothing is read inside a contained group, and the usual advice does not work there.
    fn add_unchecked(&self, answer: &mut Answer, cause: &UsualCause) {
        let place = cause.see.as_ref().map_or_default(|see| format!("; see {see}"));
        answer.state(LabelV1::NotChecked, [format!("whether {}{place}", cause.text)]);
        if cause.concerns == Some(RoleKind::ContainedGroup) && self.inquiry.has_subject() {
            if !self.inquiry.concerns(RoleKind::PlainGroup) {
                answer.withdraw(LabelV1::Fix, &Subject::Question);
            }
            answer.add_all(own_fix(cause));
        }
    }

    fn add_closing(&self, answer: &mut Answer, proofs: &[&Proof<'_>]) {
        if let Some(proof) = proofs.iter().filter_map(|one| one.problem).find_map(Problem::proof_of_plan) {
            statements::suggest_fix_plan(answer, proof, self.path);
        } else if !proofs.is_empty() {
            answer.suggest(
                Priority::Look,
                "see all problems",
                format!("report {}", quote_argument(self.path)),
            );
        } else if self.inquiry.checkup.problems.iter().filter(|one| !one.is_repetition).count()
            > self.inquiry.present_problems().len()
        {
            answer.add(Statement::new(
                LabelV1::Note,
                "the cluster has problems, which `callboard report` lists",
            ));
        }
        let caveat = if self.inquiry.has_subject() {
            "your files show the cluster when they were collected; it may have differed during the incident"
        } else {
            "your files have no role of the kind that you ask about"
        };
        answer.add(Statement::new(LabelV1::Note, caveat));
        answer.basis = super::origin::describe_basis(&self.inquiry.checkup.exam.estate, self.path);
    }
}

fn confirmation(fact: &str) -> Statement {
    Statement::new(LabelV1::Result, format!("your files confirm the symptom: {fact}"))
}

/// Makes a group of each fact and its fix. Facts can share a fix, and causes a fact.
fn state_once(pairs: Vec<(Statement, Option<Statement>)>) -> Vec<Vec<Statement>> {
    let mut groups: Vec<Vec<Statement>> = Vec::new();
    for (fact, fix) in pairs {
        if groups.iter().flatten().any(|known| *known == fact) {
            continue;
        }
        match groups.iter_mut().find(|group| group.len() <= MAX_LISTED && group.last() == fix.as_ref()) {
            Some(group) => group.insert(group.len() - 1, fact),
            None => groups.push([fact].into_iter().chain(fix).collect()),
        }
    }
    groups
}

fn role_of(estate: &Estate, proof: &Proof<'_>) -> Option<GroupId> {
    match &proof.fact {
        Fact::Fault(fault) => fault.symptom.role(estate),
        Fact::Problem(problem) => problem.lead().role(estate),
        Fact::Finding(finding) => role_of_finding(estate, finding),
        Fact::ManualFailover(id, _)
        | Fact::Obstacle(IneligibleReplica { replica: id, .. }, _)
        | Fact::Redo(id)
        | Fact::SendQueue(id)
        | Fact::LogWait(id, _) => Some(estate.resources[estate.replicas[*id].availability_group].group),
        Fact::Barred(role, _) | Fact::Setup(role) | Fact::Refused(role, ..) | Fact::StaysOffline(role, _) => {
            Some(*role)
        }
        Fact::Gap(_) | Fact::ImportWarning(_) | Fact::OrphanedUser(_) => proof.problem?.lead().role(estate),
    }
}

fn describe_fact(exam: &Exam, estate: &Naming<'_>, cause: &UsualCause, fact: &Fact<'_>) -> String {
    match fact {
        Fact::Fault(fault) => describe_cause(exam, estate, fault),
        Fact::ImportWarning(text) => printable(text).replace('`', "\""),
        Fact::Problem(problem) => word_problem(exam, estate, problem).json.text,
        Fact::Finding(finding) => estate.finding(finding),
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
        Fact::ManualFailover(id, _) => {
            let mode = if estate.replicas[*id].modes.is_synchronous() { "" } else { ", and is asynchronous" };
            format!("{} is set to manual failover{mode}", name_replica(estate, *id))
        }
        Fact::Obstacle(unfit, _) => format!(
            "a failover of {} to {} fails: {}",
            estate.object(estate.resources[estate.replicas[unfit.replica].availability_group].group),
            format_node(estate, unfit.node),
            replicas::describe_failover_obstacles(estate, &[*unfit])
        ),
        Fact::Refused(role, node, failed) => format!(
            "in a failover of {} to {}, {}",
            estate.object(*role),
            format_node(estate, *node),
            failure_causes::explain_failed_action(estate, failed).0
        ),
        Fact::StaysOffline(role, cause) => format!(
            "if {} is lost, {} offline: {}",
            format_node(estate, estate.groups[*role].owner_node),
            estate.with_verb(*role, "stays", "stay"),
            failure_causes::describe_offline_cause(estate, *role, cause)
        ),
        Fact::Redo(id) => {
            let time = display_duration(estate.replicas[*id].redo_time.unwrap_or_default());
            format!("{} needs about {time} for its redo queue", name_replica(estate, *id))
        }
        Fact::SendQueue(id) => {
            let megabytes = estate.replicas[*id].health.send_queue.unwrap_or_default() / 1024;
            format!("{megabytes} MB of log had not been sent to {}", name_replica(estate, *id))
        }
        Fact::LogWait(id, wait) => {
            format!(
                "the log of a database on {} waits for {} (log_reuse_wait_desc)",
                name_replica(estate, *id),
                printable(wait)
            )
        }
        Fact::Barred(role, node) => {
            format!(
                "{} is not a possible owner of every resource of {}",
                format_node(estate, *node),
                estate.object(*role)
            )
        }
        Fact::Setup(role) => format!("in {}, {}", estate.object(*role), cause.text),
    }
}

fn own_fix(cause: &UsualCause) -> Option<Statement> {
    Some(Statement::new(LabelV1::Try, cause.fix.as_ref()?).not_simulated())
}

fn describe_fix(
    exam: &Exam,
    estate: &Naming<'_>,
    cause: &UsualCause,
    proof: &Proof<'_>,
) -> Option<Statement> {
    const MAP_USER: &str =
        "if that login should have access, map the user to it with ALTER USER ... WITH LOGIN on the primary";
    const SYNCHRONIZE: &str = "make both replicas synchronous, and wait for SYNCHRONIZED; then fail over yourself, \
                               or make them automatic too";
    const FAIL_OVER: &str = "fail over to a synchronized secondary yourself; this cannot be automatic";
    const MAKE_ROOM: &str =
        "first make another secondary asynchronous; only then can this pair be synchronous";
    // Advice on several like findings would repeat the fix of each under every other.
    let is_shared = |problem: &&Problem| {
        matches!((&proof.fact, &problem.remedy), (Fact::Finding(_), Remedy::Untried))
            && problem.facts(&exam.estate).len() > 1
    };
    let fix = match (proof.problem.filter(|one| !is_shared(one)), &proof.fact) {
        (_, Fact::OrphanedUser(_)) => Statement::new(LabelV1::Try, MAP_USER).not_simulated(),
        (_, Fact::ManualFailover(_, Some(limit))) => {
            Statement::new(LabelV1::Try, format!("{FAIL_OVER}, because {limit}"))
        }
        (_, Fact::Obstacle(_, Some(limit))) => {
            Statement::new(LabelV1::Try, format!("{MAKE_ROOM}, because {limit}")).not_simulated()
        }
        (_, Fact::Obstacle(unfit, None)) => {
            replicas::advise_on_obstacle(estate, unfit, "").into_fix().not_simulated()
        }
        (_, Fact::Refused(_, _, failed)) => {
            failure_causes::explain_failed_action(estate, failed).1?.into_fix().not_simulated()
        }
        (_, Fact::StaysOffline(role, cause)) => failure_causes::advice_on_cause(estate, *role, cause)?,
        (Some(problem), _) => statements::fix(&word_problem(exam, estate, problem)),
        (None, Fact::Finding(finding)) => Statement::new(LabelV1::Try, help_clause(finding)?).not_simulated(),
        (None, Fact::ManualFailover(id, None)) if !estate.replicas[*id].modes.is_synchronous() => {
            Statement::new(LabelV1::Try, SYNCHRONIZE).not_simulated()
        }
        (None, _) => own_fix(cause)?,
    };
    let sentence = fix.to_sentence().to_lowercase();
    if !sentence.split(|c: char| !c.is_alphanumeric()).any(|word| DESTRUCTIVE_WORDS.contains(&word)) {
        return Some(fix);
    }
    let is_planned = proof.problem.is_some_and(|one| matches!(one.remedy, Remedy::Change(_)));
    let place = if is_planned { "its plan" } else { "the report" };
    let warning =
        Statement::new(LabelV1::Try, format!("the fix may discard something, so read {place} first"));
    Some(warning.with_proof(proof.problem.and_then(|one| one.proof)))
}
