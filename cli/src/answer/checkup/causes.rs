//! Words each cause of a problem by itself, for a list of many clusters and for `diff`.

use callboard_diagnosis::checkup::causes::{Cause, ClusterObject, Part, suspender_of};
use callboard_diagnosis::checkup::{Checkup, Exam, Problem, Remedy, Symptom, WrongSetting};
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_text::fixes::{Names, name_replica};
use callboard_text::phrases::{display_host, quoted_name};
use callboard_text::side_effects::describe_gaps;
use callboard_text::takeover::describe_flaw;

use super::defects::summarize;
use super::naming::{self, Naming};
use super::{describe_problem, word_problem};
use crate::answer::broken_chains::describe_call;
use crate::answer::model::unquote;
use crate::answer::phrases::wording::format_resource;
use crate::json::checkup::ProblemV1;
use crate::json::fleet::ClusterCauseV1;

pub(crate) fn describe_causes(checkup: &Checkup, causes: &[Cause<'_>]) -> Vec<ClusterCauseV1> {
    let mut all = Vec::new();
    for of_problem in causes.chunk_by(|one, next| one.problem == next.problem) {
        let whole = describe_problem(&checkup.exam, &checkup.problems[of_problem[0].problem]).json;
        for cause in of_problem {
            let text = describe_cause(&checkup.exam, &Naming::own(&checkup.exam.estate), cause);
            // The summary of a finding is about the first fact of its kind, which can be another.
            let says_more = text != whole.summary
                && !matches!(cause.part, Part::Resource(_))
                && checkup.problems[cause.problem].lead().finding().is_none();
            let harm = cause.harm.map(|defect| summarize(&Naming::own(&checkup.exam.estate), defect));
            all.push(ClusterCauseV1 {
                problem: harm.or_else(|| says_more.then(|| whole.summary.clone())),
                broken_now: cause.is_broken_now,
                stage: cause.stage(&checkup.exam.estate).map(|stage| stage.keyword().to_owned()),
                fact: Some((&cause.id).into()),
                ..ClusterCauseV1::new(cause.keys[0].clone(), unquote(&text))
            });
        }
    }
    all
}

/// Returns what `state` makes of the words for each cause, once for all groups for which that is the same.
pub(crate) fn fold_causes(
    exam: &Exam,
    causes: &[&Cause<'_>],
    state: impl Fn(&Cause<'_>, String) -> String,
) -> Vec<String> {
    naming::fold(
        &exam.estate,
        causes,
        |one| one.symptom.role(&exam.estate),
        |naming, one| state(one, describe_with_harm(exam, naming, one)),
    )
}

/// Words a cause after what it breaks now, so that a full log is not just "the log waits for LOG_BACKUP".
pub(super) fn describe_with_harm(exam: &Exam, estate: &Naming<'_>, cause: &Cause<'_>) -> String {
    let text = describe_cause(exam, estate, cause);
    let own = match cause.part {
        Part::Whole | Part::Gap(_) if cause.is_broken_now => cause.symptom.defect(estate),
        Part::Whole
        | Part::Gap(_)
        | Part::Flaw(_)
        | Part::Database(_)
        | Part::Resource(_)
        | Part::Call(_) => None,
    };
    match cause.harm.or(own.as_ref()).map(|defect| summarize(&estate.anew(), defect)) {
        Some(harm) if harm != text => format!("{harm}, because {text}"),
        Some(_) | None => text,
    }
}

pub(super) fn describe_cause(exam: &Exam, estate: &Naming<'_>, cause: &Cause<'_>) -> String {
    match (cause.part, cause.symptom) {
        (Part::Gap(gap), _) => {
            format!("{} on {}", describe_gaps(std::slice::from_ref(gap)), display_host(&gap.replica))
        }
        (Part::Flaw(flaw), Symptom::Finding(finding)) if finding.causes().len() > 1 => {
            format!("{} ({})", describe_flaw(estate, flaw), finding.code)
        }
        (Part::Database(name), Symptom::Defect(Defect::ReplicaWithoutData(replica))) => {
            describe_database(estate, *replica, name)
        }
        (Part::Call(call), _) => describe_call(estate, call),
        (Part::Resource(resource), _) if cause.harm.is_some() => {
            format!("{} has failed", format_resource(estate, resource))
        }
        (Part::Resource(resource), _) => {
            describe_alone(
                exam,
                estate,
                Symptom::Defect(Defect::Offline(estate.resources[resource].group, vec![resource])),
            )
            .summary
        }
        (Part::Whole | Part::Flaw(_) | Part::Database(_), symptom) => {
            let described = describe_alone(exam, estate, symptom.clone());
            let Some(clause) = described.cause else { return described.summary };

            // The clause for a mode names only the server, which may have a replica of each group.
            let is_mode = matches!(
                symptom,
                Symptom::Setting(WrongSetting::ManualFailover(_) | WrongSetting::Asynchronous(_))
            );
            match symptom.role(&exam.estate).filter(|_| is_mode && exam.estate.availability_groups.len() > 1)
            {
                Some(role) => format!("{clause} in {}", estate.role_name(role)),
                None => clause,
            }
        }
    }
}

fn describe_database(estate: &Naming<'_>, id: ReplicaId, name: &str) -> String {
    let replica = &estate.replicas[id];
    let state = match replica.health.unusable_databases.iter().find(|(own, _)| own == name) {
        Some((_, state)) => state.name(),
        None if replica.missing_databases.iter().any(|own| own == name) => "not joined",
        None => match suspender_of(estate, id, name) {
            Some(host) if host == id => "suspended",
            Some(_) => "suspended on the primary, and so not synchronizing",
            None => "not synchronizing",
        },
    };
    format!("database {} is {state} on {}", display_host(name), name_replica(estate, id))
}

fn describe_alone(exam: &Exam, estate: &Naming<'_>, symptom: Symptom) -> ProblemV1 {
    word_problem(exam, estate, &Problem::new(&exam.estate, vec![symptom], Remedy::NotSought)).json
}

pub(crate) fn describe_removal(object: &ClusterObject) -> String {
    let noun = object.noun();
    let subject = if object.name.is_empty() {
        format!("the {noun}")
    } else {
        format!("{noun} {}", quoted_name(&object.name))
    };
    let place = if object.group.is_empty() { "the cluster".to_owned() } else { quoted_name(&object.group) };
    format!("{subject} is gone from {place}")
}
