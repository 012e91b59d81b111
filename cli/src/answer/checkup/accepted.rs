//! Words what the owner has accepted or acknowledged, and why an entry accepts nothing.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::{Level, Location, Rejection, Review};
use callboard_diagnosis::checkup::causes::Stage;
use callboard_diagnosis::findings::role_of_finding;
use callboard_sim::impact::cause::CauseId;
use callboard_text::count_with_noun;
use callboard_text::phrases::{join_list, quoted_name};

use super::MAX_LISTED;
use super::causes::describe_cause;
use super::naming::{self, Naming};
use crate::answer::{Answer, Statement, unquote};
use crate::json::accepted::{AcceptancesV1, AcceptedCauseV1, RejectedEntryV1};
use crate::json::parts::LabelV1;

/// Words one cause of a warning.
pub(crate) fn describe_warning(code: &str, message: &str) -> String {
    unquote(&format!("{} ({code})", message.replace('`', "\"")))
}

/// Returns a clause for each cause of a review.
pub(super) fn describe_all_causes(checkup: &Checkup, review: &Review) -> BTreeMap<CauseId, String> {
    let of_problems = checkup.causes().all.into_iter().map(|cause| {
        let text = describe_cause(&checkup.exam, &Naming::own(&checkup.exam.estate), &cause);
        (cause.id, unquote(&text))
    });
    let of_warnings = review.causes().iter().filter_map(|cause| {
        let (code, message) = cause.warning.as_ref()?;
        Some((cause.id.clone(), describe_warning(code, message)))
    });
    of_problems.chain(of_warnings).collect()
}

/// Words the review of a checkup; `None` if the cluster has no file of accepted causes.
pub(crate) fn describe(checkup: &Checkup, review: &Review) -> Option<AcceptancesV1> {
    let file = review.acceptances.file.as_ref()?;
    let cluster = review.acceptances.cluster.for_entry();
    let texts = describe_all_causes(checkup, review);

    let causes = review.causes().iter().filter_map(|cause| {
        let entry = review.entry_for(&cause.id)?;
        Some(AcceptedCauseV1 {
            fact: (&cause.id).into(),
            text: texts[&cause.id].clone(),
            severity: cause.level.keyword().to_owned(),
            stage: cause.stage.map(|stage| stage.keyword().to_owned()),
            accepted: (&entry.terms).into(),
            line: entry.location.line,
        })
    });

    Some(AcceptancesV1 {
        file: file.name.clone(),
        checked_on: review.acceptances.today.map(|date| date.to_string()),
        causes: causes.collect(),
        cluster,
        rejected: describe_rejected(checkup, review).into_iter().map(|(_, entry)| entry).collect(),
    })
}

/// Words the mistakes in the file and the entries that accept nothing, each with its bytes in the file.
pub(crate) fn describe_rejected(checkup: &Checkup, review: &Review) -> Vec<(Range<usize>, RejectedEntryV1)> {
    let cluster = review.acceptances.cluster.for_entry();
    let texts = LazyCell::new(|| describe_all_causes(checkup, review));
    let at = |Location { line, bytes }, text, is_unused| (bytes, RejectedEntryV1 { line, text, is_unused });

    let mistakes = review.acceptances.file.iter().flat_map(|file| &file.mistakes);
    let mut rejected = Vec::from_iter(mistakes.cloned().map(|(place, text)| at(place, text, false)));
    for (entry, rejection) in &review.rejected {
        let is_unused = matches!(rejection, Rejection::Unused | Rejection::Superseded);
        let mut text = describe_rejection(*rejection, &cluster);
        if let Rejection::Expired(_) = rejection
            && let Some(cause) = texts.get(&entry.fact)
        {
            text += &format!(": {cause}");
        }
        rejected.push(at(entry.location.clone(), text, is_unused));
    }
    rejected.sort_by_key(|(_, entry)| entry.line);
    rejected
}

fn describe_rejection(rejection: Rejection, cluster: &str) -> String {
    let invalid = |why: &str| format!("this entry accepts nothing: {why}");
    let worse =
        |state: &str| format!("this entry no longer applies: its cause has become worse, and is {state} now");
    match rejection {
        Rejection::Unused => format!("this entry is unused: it matches no cause that was found in {cluster}"),
        Rejection::Superseded => "this entry is unused: another entry accepts the same cause".to_owned(),
        Rejection::Expired(until) => {
            format!("this entry expired on {until}; fix its cause, or set a later date")
        }
        Rejection::WorseStage(Stage::Missing) => worse("missing or different"),
        Rejection::WorseStage(stage) => worse(stage.keyword()),
        Rejection::WorseLevel(Level::BrokenNow) => worse("doing harm"),
        Rejection::WorseLevel(level @ (Level::Problem | Level::Warning)) => {
            worse(&format!("a {}", level.keyword()))
        }
        Rejection::NotTheCause => {
            invalid("the warning only shows a problem; `report -v` prints entries for its causes")
        }
        Rejection::AmbiguousCluster => {
            invalid(&format!("its cluster name is ambiguous; add a node, as in cluster = \"{cluster}\""))
        }
        Rejection::NoEndDate => invalid("what is broken now needs an end date in `until`"),
        Rejection::NoStage(stage) => invalid(&format!("it needs the line stage = \"{}\"", stage.keyword())),
        Rejection::Error => invalid("an error cannot be accepted"),
        Rejection::AboutInput => invalid("what was not read or simulated cannot be accepted"),
        Rejection::UnexplainedEffect => invalid("an effect cannot be accepted, only its cause"),
    }
}

/// Returns the end of a headline that counts the accepted causes of some clusters; empty if there are none.
pub(crate) fn count_for_headline<'a>(all: impl IntoIterator<Item = &'a AcceptancesV1>) -> String {
    match all.into_iter().map(|one| one.causes.len()).sum::<usize>() {
        0 => String::new(),
        count => format!("; {count} accepted"),
    }
}

/// Words an accepted cause with its reason.
pub(crate) fn describe_accepted(cause: &AcceptedCauseV1) -> String {
    let lead = if Level::named(&cause.severity) == Some(Level::BrokenNow) { "broken now: " } else { "" };
    format!("{lead}{}; reason: {}", cause.text, cause.accepted.to_terms())
}

/// Adds the accepted causes of one cluster, and the entries that accept nothing.
pub(crate) fn add_all(answer: &mut Answer, acceptances: Option<&AcceptancesV1>) {
    add_causes(answer, acceptances.as_slice());
    add_rejected(answer, acceptances.as_slice());
}

/// Adds a count for each file, and the first accepted causes with their reasons.
pub(crate) fn add_causes(answer: &mut Answer, clusters: &[&AcceptancesV1]) {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    let mut lines = Vec::new();
    for one in clusters.iter().filter(|one| !one.causes.is_empty()) {
        *counts.entry(&one.file).or_default() += one.causes.len();
        let lead = if clusters.len() > 1 { format!("in {}, ", one.cluster) } else { String::new() };
        lines.extend(one.causes.iter().map(|cause| format!("{lead}{}", describe_accepted(cause))));
    }

    let counts =
        counts.into_iter().map(|(file, count)| format!("{} in {file}", count_with_noun(count, "cause")));
    add_verbatim(answer, LabelV1::Accepted, counts);
    add_verbatim(answer, LabelV1::Accepted, lines);
}

/// Adds a warning for each entry that fails to accept its cause, and a note for each unused one.
pub(crate) fn add_rejected(answer: &mut Answer, clusters: &[&AcceptancesV1]) {
    // Clusters that share a file share its mistakes.
    let all = clusters.iter().flat_map(|one| one.rejected.iter().map(|entry| (&one.file, entry)));
    let all =
        BTreeMap::from_iter(all.map(|(file, entry)| ((file, entry.line, &entry.text), entry.is_unused)));
    for (label, is_unused) in [(LabelV1::Warning, false), (LabelV1::Note, true)] {
        let own = all.iter().filter(|(_, own)| **own == is_unused);
        add_verbatim(answer, label, own.map(|((file, line, text), _)| format!("{file}:{line}: {text}")));
    }
}

/// Names the warnings that `[[acknowledge]]` covers. Mere advice shares one line, which leaves room for the failures.
pub(crate) fn add_acknowledged(answer: &mut Answer, checkup: &Checkup) {
    let estate = &checkup.exam.estate;
    let (serious, advice) = checkup.split_acknowledged();
    let [serious_lines, advice_lines] = [&serious, &advice].map(|findings| {
        naming::fold(
            estate,
            findings,
            |finding| role_of_finding(estate, finding),
            |naming, finding| {
                let reason = finding.acknowledged.as_deref().unwrap_or_default();
                format!("{}; the whole rule is acknowledged: {reason}", unquote(&naming.finding(finding)))
            },
        )
    });

    add_verbatim(answer, LabelV1::Accepted, serious_lines);
    if !advice.is_empty() {
        let objects = BTreeSet::from_iter(advice.iter().map(|finding| quoted_name(&finding.object)));
        let clause =
            format!("{} about {}", count_with_noun(advice.len(), "warning"), join_list(objects, "and"));
        answer.add(
            Statement::verbatim(LabelV1::Accepted, clause)
                .with_details(advice_lines)
                .pointing_to_details(true),
        );
    }
}

/// Adds lines that quote a user's reason or a file name, which must stay as they are written.
fn add_verbatim(answer: &mut Answer, label: LabelV1, lines: impl IntoIterator<Item = String>) {
    answer.add_first(
        MAX_LISTED,
        lines.into_iter().map(|line| vec![Statement::verbatim(label, line)]).collect(),
    );
}
