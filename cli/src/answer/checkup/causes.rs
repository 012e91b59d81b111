//! Words each cause of a problem by itself, for a list of many clusters.

use super::describe_problem;
use crate::analysis::checkup::{Checkup, Problem, Remedy, Symptom};
use crate::answer::model::unquote;
use crate::json::fleet::ClusterCauseV1;
use crate::json::parts::LineV1;
use crate::text::phrases::display_host;
use crate::text::side_effects::describe_gaps;

pub(crate) fn describe_causes(checkup: &Checkup) -> Vec<ClusterCauseV1> {
    let causes = checkup.causes();
    let mut all = Vec::new();
    for of_problem in causes.chunk_by(|one, next| std::ptr::eq(one.problem, next.problem)) {
        let problem = of_problem[0].problem;
        let whole = describe_problem(&checkup.exam, problem);
        for cause in of_problem {
            let text = match cause.gap {
                Some(gap) => {
                    format!("{} on {}", describe_gaps(std::slice::from_ref(gap)), display_host(&gap.replica))
                }
                None => describe_alone(checkup, cause.symptom),
            };
            all.push(ClusterCauseV1 {
                problem: (text != whole.summary).then(|| whole.summary.clone()),
                broken_now: problem.is_broken_now(),
                ..ClusterCauseV1::new(cause.key.clone(), unquote(&text))
            });
        }
    }
    all
}

fn describe_alone(checkup: &Checkup, symptom: &Symptom) -> String {
    let alone = Problem { symptoms: vec![symptom.clone()], remedy: Remedy::NotSought };
    let described = describe_problem(&checkup.exam, &alone);
    described.cause.unwrap_or(described.summary)
}

/// Returns the first reason why the result for a cluster is in doubt.
pub(crate) fn describe_first_doubt(checkup: &Checkup) -> Option<LineV1> {
    super::doubts::describe(&checkup.exam).first()?.to_lines().into_iter().next()
}
