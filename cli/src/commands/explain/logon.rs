//! `explain` with a failed logon and a file that has a chain or SSIS: asks `hop`.

use callboard_diagnosis::reference::complaints::{self, Collection, Complaint, Recognition};
use callboard_diagnosis::reference::messages::find::{MatchQuality, MessageSearchResult};
use callboard_sim::call_chain::Symptom;
use callboard_validator::check;

use super::text::TextQuery;
use crate::answer;
use crate::answer::FinishedAnswer;
use crate::commands::hop::estate::consult;
use crate::inputs;
use crate::io::Io;
use crate::json::symptom::InquiryV1;

impl TextQuery<'_> {
    /// Returns `None` if the text is about something else, or if `hop` has nothing to say about it in this file.
    pub(super) fn ask_hop(
        &self,
        found: &MessageSearchResult,
        complaint: Option<&'static Complaint>,
        io: &mut Io<'_>,
    ) -> Option<(FinishedAnswer, InquiryV1)> {
        let path = self.cluster?;
        // Beside a file, a topic such as "double hop" is a question about that file.
        let is_topic = found.quality == MatchQuality::Topic;
        let complaint = complaint.or_else(|| match complaints::recognize(self.text, true) {
            Some(Recognition::Sure(complaint)) if is_topic => Some(complaint),
            _ => None,
        });
        let symptom = match complaint {
            Some(complaint) if complaint.collect == Collection::Chain => Symptom::Anonymous,
            None if !is_topic && !found.is_inside_event() => found.logon_error(self.text).symptom,
            _ => Symptom::Unknown,
        };
        if symptom == Symptom::Unknown {
            return None;
        }

        let name = inputs::resolve_estate(path.as_ref(), io).ok()?;
        let report = check::estate(io.files.as_ref(), &name);
        let estate = report.model_for_call_analysis()?;
        let may_be_from_ssis = symptom == Symptom::Anonymous
            && (complaint.is_some()
                || found.logon_error(self.text).targets.iter().all(|kind| kind.properties().has_sql_logins))
            && estate.services.ids().any(|service| estate.is_ssis(service));
        if estate.call_graph.calls.is_empty() && !may_be_from_ssis {
            return None;
        }

        let opinion = consult(path, &name, complaint.is_none().then_some(self.text), io).ok()?;
        let is_answered = match opinion.error() {
            Some((chain, error)) if report.estate.is_some() && has_causes_in_cluster(symptom) => {
                error.simulated || chain.error_causes.iter().any(|cause| cause.is_read)
            }
            Some(_) => true,
            None => complaint.is_some() || may_be_from_ssis,
        };
        is_answered.then(|| answer::logon::describe(opinion, path, complaint))
    }
}

/// Whether a cluster can give such a message for a reason that `hop` does not know, such as a replica's missing login.
fn has_causes_in_cluster(symptom: Symptom) -> bool {
    use Symptom::*;
    matches!(
        symptom,
        LoginFailed
            | Forbidden
            | AccessDenied
            | Certificate
            | ShareNotFound
            | Stated
            | AccountBlocked
            | NoController
    )
}
