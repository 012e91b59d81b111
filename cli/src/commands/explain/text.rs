//! `explain` with a text: decides whether it is a symptom or a message, and judges its causes by the user's cluster.

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::inquiry::Inquiry;
use callboard_diagnosis::lessons;
use callboard_diagnosis::recovery::find_way_back;
use callboard_diagnosis::reference::complaints::{self, Complaint, NormalState, Recognition};
use callboard_diagnosis::reference::messages::find::{MatchQuality, MessageSearchResult};
use callboard_plan::advice::with_proofs;
use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::ClusterDescription;
use callboard_validator::check;
use callboard_validator::finding::NotChecked;

use crate::answer::FinishedAnswer;
use crate::answer::checkup::Facts;
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::commands::accepted::Accepted;
use crate::error::Error;
use crate::io::Io;
use crate::json::symptom::InquiryV1;
use crate::notices::NoticeKind;
use crate::{answer, inputs};

const LIST_OF_SYMPTOMS: &str = "symptoms";
/// A longer text is a description, even if some messages have all of its words.
const MAX_WORDS_OF_TOPIC: usize = 3;

pub(super) struct TextQuery<'a> {
    pub(super) text: &'a str,
    pub(super) cluster: Option<&'a str>,
    /// False for the name of a missing file, and for the content of one that another command takes.
    pub(super) is_free_text: bool,
    pub(super) is_verbose: bool,
}

impl TextQuery<'_> {
    pub(super) fn answer(
        &self,
        found: &MessageSearchResult,
        io: &mut Io<'_>,
    ) -> Result<(FinishedAnswer, InquiryV1), Error> {
        let text = self.text;
        if text.trim().eq_ignore_ascii_case(LIST_OF_SYMPTOMS) {
            return Ok(answer::complaint::list(self.cluster));
        }
        let lesson = lessons::names().find(|name| name.replace('-', " ").eq_ignore_ascii_case(text.trim()));
        let recognized = self.recognize(found, self.cluster.is_some()).filter(|_| lesson.is_none());
        let normal = recognized.as_ref().and_then(|_| NormalState::described_by(text));
        let complaint = match &recognized {
            Some(Recognition::Sure(complaint)) => Some(*complaint),
            Some(Recognition::Choice(_)) | None => None,
        };
        let is_choice = matches!(recognized, Some(Recognition::Choice(_)));
        if !is_choice && let Some(answer) = self.ask_hop(found, complaint, io) {
            return Ok(answer);
        }

        let examined = self.cluster.map(|path| examine(path, io));
        if let Some(Err(error)) = &examined {
            io.notify(NoticeKind::Warning, format!("the answer does not use your cluster: {error}"))?;
        }
        let examined = examined.and_then(Result::ok);
        let facts = self.facts(examined.as_ref(), complaint);
        if let Some(answer) =
            normal.and_then(|normal| answer::complaint::describe_normal(normal, facts.as_ref()))
        {
            return Ok(answer);
        }
        if let Some(Recognition::Choice(offered)) = recognized {
            return Ok(answer::complaint::offer(&offered, text, self.cluster, facts.as_ref()));
        }
        Ok(match complaint {
            Some(complaint) => answer::complaint::describe(complaint, text, facts.as_ref(), self.is_verbose),
            None => answer::message::describe(text, found, lesson, facts.as_ref(), self.is_verbose),
        })
    }

    /// Returns the symptom that the text surely means beside some logs.
    pub(super) fn complaint(&self, found: &MessageSearchResult) -> Option<&'static Complaint> {
        match self.recognize(found, true)? {
            Recognition::Sure(complaint) => Some(complaint),
            Recognition::Choice(_) => None,
        }
    }

    /// Returns what a symptom adds to the answer about an incident. That answer says if the cluster can't be read.
    pub(super) fn beside_logs(&self, complaint: &'static Complaint, io: &mut Io<'_>) -> answer::Answer {
        let examined = self.cluster.and_then(|path| examine(path, io).ok());
        answer::complaint::beside_logs(complaint, self.facts(examined.as_ref(), Some(complaint)).as_ref())
    }

    fn facts<'a>(
        &'a self,
        examined: Option<&'a Examined>,
        complaint: Option<&'static Complaint>,
    ) -> Option<Facts<'a>> {
        let Examined { checkup, skipped, excused } = examined?;
        Some(Facts {
            path: self.cluster?,
            inquiry: Inquiry::new(checkup, skipped, self.text, complaint),
            way_back: find_way_back(&checkup.exam, excused),
        })
    }

    fn recognize(&self, found: &MessageSearchResult, has_files: bool) -> Option<Recognition> {
        if let Some(complaint) = Complaint::named(self.text) {
            return Some(Recognition::Sure(complaint));
        }
        let may_be_description = found.may_be_description(self.text);
        if !self.is_free_text || !may_be_description && !found.is_loose(self.text) {
            return None;
        }
        let is_topic = found.quality == MatchQuality::Topic
            && self.text.split_whitespace().count() <= MAX_WORDS_OF_TOPIC;
        complaints::recognize(self.text, has_files)
            .filter(|one| may_be_description && !is_topic || matches!(one, Recognition::Sure(_)))
    }
}

struct Examined {
    checkup: Checkup,
    /// The rules that could not be applied.
    skipped: Vec<NotChecked>,
    /// The roles whose outage is accepted.
    excused: Vec<GroupId>,
}

/// Examines the cluster as `report` does.
fn examine(path: &str, io: &mut Io<'_>) -> Result<Examined, Error> {
    let name = inputs::resolve_estate(path.as_ref(), io)?;
    let files = io.files.as_ref();
    let report = check::estate(files, &name);
    let estate = report.estate.as_deref().ok_or_else(|| Error::Unreadable {
        name: path.to_owned(),
        why: "it is missing, has errors or describes no cluster; `callboard validate` says which, \
                  and `callboard hop` checks a chain"
            .to_owned(),
    })?;
    let describe = || ClusterDescription::read(files, &name);
    let checkup = with_proofs(
        Checkup::new(estate, &report.findings, Known::default(), describe, &io.stop),
        PLAN_WORDING,
        &io.stop,
    );
    if let Some(pending) = &mut io.notices {
        pending.answered = crate::notices::CONDITIONS;
    }
    let excused = Accepted::read(&name, io).map(|one| one.review.accepted_outages(&checkup.exam.estate));
    Ok(Examined { checkup, skipped: report.not_checked, excused: excused.unwrap_or_default() })
}
