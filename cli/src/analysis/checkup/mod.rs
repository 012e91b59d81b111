//! The diagnosis that `report` and `plan --change fix` share: what is broken, the mistakes, and their cures.
//!
//! `exam` lists the symptoms of one estate, `candidates` is the table of the `edit`s that may cure a symptom,
//! and `search` keeps those that do in a simulation.

mod candidates;
mod edit;
mod exam;
mod search;

use std::sync::atomic::AtomicBool;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::ClusterDescription;
use callboard_validator::finding::Finding;

pub(crate) use self::edit::Edit;
pub(crate) use self::exam::{Exam, Symptom};
use self::search::Search;

/// The examination of an estate, with a remedy for each mistake.
pub(crate) struct Checkup {
    /// The estate as it is stated. All ids are those of its model.
    pub(crate) exam: Exam,
    pub(crate) mistakes: Vec<Mistake>,
    /// The estate with every [`Remedy::Change`]; `None` if there is no such change.
    pub(crate) fixed: Option<ClusterDescription>,
}

/// Symptoms that have one remedy.
pub(crate) struct Mistake {
    /// Never empty. Harm that a simulation shows comes first.
    pub(crate) symptoms: Vec<Symptom>,
    pub(crate) remedy: Remedy,
}

pub(crate) enum Remedy {
    /// A change that can be planned.
    Change(Cure),
    /// A change that works, but that a person must decide on or provide for.
    Decision(Cure),
    /// A witness that fails with no node keeps quorum, but somebody must choose it.
    Witness,
    /// No candidate cures it.
    NotFound,
    /// The search ended before its turn.
    NotSought,
}

/// Edits that remove a mistake in a simulation, and make nothing else worse.
pub(crate) struct Cure {
    pub(crate) edits: Vec<Edit>,
    /// The longest outage that is left of those that it cures.
    pub(crate) outage: Option<Millis>,
    /// Whether an unread fact can still spoil the result.
    pub(crate) is_in_doubt: bool,
}

impl Checkup {
    /// Examines an estate, and searches for cures. `describe` is called only if there is something to cure.
    pub(crate) fn new(
        estate: &Estate,
        findings: &[Finding],
        known: Known<'_>,
        describe: impl FnOnce() -> Option<ClusterDescription>,
        stop: &AtomicBool,
    ) -> Checkup {
        let exam = Exam::new(estate.clone(), findings.to_vec(), known, stop);
        if !exam.symptoms.is_empty()
            && let Some(search) = describe().and_then(|description| Search::new(description, stop))
        {
            let mut checkup = search.run();
            // An error in the spelling of a file is gone once callboard has written that file itself.
            let is_lost = |symptom: &&Symptom| matches!(symptom, Symptom::Error(error) if checkup.exam.findings.iter().all(|one| one.code != error.code));
            let lost = exam.symptoms.iter().filter(is_lost).map(|one| Mistake::new(one, Remedy::NotFound));
            checkup.mistakes.extend(lost.collect::<Vec<_>>());
            return checkup;
        }
        let mistakes = exam.symptoms.iter().map(|symptom| Mistake::new(symptom, Remedy::NotFound)).collect();
        Checkup { exam, mistakes, fixed: None }
    }
}

impl Mistake {
    fn new(symptom: &Symptom, remedy: Remedy) -> Mistake {
        Mistake { symptoms: vec![symptom.clone()], remedy }
    }
}
