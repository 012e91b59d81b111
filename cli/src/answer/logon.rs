//! The answer of `explain` about a failed logon in a file that `hop` can simulate. It is that of `hop`.

use callboard_diagnosis::reference::complaints::Complaint;
use callboard_sim::call_chain::{ChainFault, NoKerberosReason};
use callboard_text::phrases::quote_argument;

use super::chains::described::{DescribedChain, FaultClause};
use super::chains::error::rank_by_error;
use super::{Answer, FinishedAnswer, Statement};
use crate::json::chains::ChainErrorV1;
use crate::json::parts::{CommandV1, LabelV1, ToneV1};
use crate::json::symptom::{InquiryV1, JudgedCauseV1, NamedSymptomV1};

/// What `hop` says about an estate, with or without a message.
pub(crate) struct HopOpinion {
    pub(crate) answer: Answer,
    pub(crate) chains: Vec<DescribedChain>,
    pub(crate) has_ssis_double_hop: bool,
}

impl HopOpinion {
    /// Returns the chain that the message fits best, and the bearing of the message on it.
    pub(crate) fn error(&self) -> Option<(&DescribedChain, &ChainErrorV1)> {
        rank_by_error(&self.chains).first().copied()
    }

    /// Judges the usual causes of a symptom. A fact that is none of them is added.
    fn judge(&self, complaint: &'static Complaint) -> Vec<JudgedCauseV1> {
        let is_shown =
            |clause: &&FaultClause| clause.is_fact && !matches!(clause.fault, ChainFault::OutcomeUnknown(_));
        let facts_of = |id: Option<&str>| {
            let shown = self.chains.iter().flat_map(|chain| &chain.clauses.causes).filter(is_shown);
            Vec::from_iter(
                shown.filter(|clause| usual_cause(&clause.fault) == id).map(|clause| clause.text.clone()),
            )
        };

        let usual = complaint
            .causes()
            .map(|cause| JudgedCauseV1::of_hop(&cause.id, &cause.text, facts_of(Some(&cause.id))));
        let other = JudgedCauseV1::of_hop("logon-refused", "a logon on the way is refused", facts_of(None));
        usual.chain(Some(other).filter(JudgedCauseV1::holds)).collect()
    }
}

/// Answers for a symptom or, without one, for the message that `hop` was given.
pub(crate) fn describe(
    opinion: HopOpinion,
    path: &str,
    complaint: Option<&'static Complaint>,
) -> (FinishedAnswer, InquiryV1) {
    let mut causes = complaint.map_or_default(|complaint| opinion.judge(complaint));
    for cause in opinion.error().iter().flat_map(|(_, error)| &error.causes) {
        causes.push(JudgedCauseV1::of_hop(
            cause.id,
            &cause.text,
            Vec::from_iter(cause.is_stated.then(|| cause.text.clone())),
        ));
    }
    if opinion.has_ssis_double_hop {
        let fact = "the user, the SSIS service and a package store are on three computers".to_owned();
        causes.insert(
            0,
            JudgedCauseV1::of_hop(
                "ssis-double-hop",
                "SSIS cannot pass on the user's credentials",
                vec![fact],
            ),
        );
    }

    let mut answer = opinion.answer;
    if let Some(mut headline) = answer.headline().cloned() {
        let (tone, word) = if causes.iter().any(JudgedCauseV1::holds) {
            (ToneV1::Bad, "FOUND")
        } else if opinion.chains.iter().any(|chain| !chain.json.causes.is_empty()) {
            (ToneV1::Caution, "NOT CONFIRMED")
        } else {
            (ToneV1::Unknown, "NO CAUSE FOUND")
        };
        headline.tone = tone;
        word.clone_into(&mut headline.word);
        answer.head(headline);
    }

    let message = if complaint.is_some() { "" } else { " --error \"MESSAGE\"" };
    let command = CommandV1::callboard(format!("hop {}{message}", quote_argument(path)));
    answer
        .add(Statement::new(LabelV1::Note, "for the details and more options, run").with_commands([command]));
    (
        answer.finish(),
        InquiryV1 { symptom: complaint.map(NamedSymptomV1::of), causes, ..InquiryV1::default() },
    )
}

/// Returns the id of the entry in `causes.toml` that stands for a fault, if one does.
fn usual_cause(fault: &ChainFault) -> Option<&'static str> {
    use ChainFault::*;
    use NoKerberosReason::*;

    match fault {
        NotAllowedToDelegate { .. }
        | TargetInOtherDomain { .. }
        | NoProtocolTransition { .. }
        | SmbUsesComputerAccount { .. }
        | PackageNeedsTgt { .. } => Some("no-delegation"),
        NoKerberos(SpnNotRegistered | SpnDuplicate(_))
        | WrongDecryptionKey { .. }
        | AccountWithoutSpn { .. } => Some("spn"),
        NoKerberos(CalledByIpAddress) => Some("alias"),
        TgtWithheld { .. } => Some("credential-guard"),
        SensitiveAccount { .. } | InProtectedUsers { .. } => Some("protected-user"),
        NoKerberos(ServiceAcceptsOnlyNtlm) | ServiceDoesNotImpersonate => Some("no-impersonation"),
        _ => None,
    }
}
