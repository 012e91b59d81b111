//! One thing that an answer says. Its line, its sentence and its entry in JSON are all drawn from it.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{Discriminant, discriminant};

use callboard_plan::advice::Proved;
use callboard_sim::decisions::served::{UnservedCause, UnservedStore};
use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_text::phrases::to_sentence;
use callboard_validator::finding::Finding;

use super::FixId;
use crate::json::advice::{AdviceCommandV1, AdviceKindV1, AdviceV1};
use crate::json::parts::{CommandV1, LabelV1, StepV1};

/// The mark that stands for the label `Try` in a sentence.
pub(super) const NOT_SIMULATED: &str = " (not simulated)";
/// The words that begin a remark about what a fix costs.
pub(crate) const SIDE_EFFECT: &str = "side effect: ";

/// The thing that a statement is about. An answer keeps only the first statement with a given label and
/// subject. Objects go by name, because two models of one estate can number them differently.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Subject {
    /// The question as a whole, about which an answer can say many things.
    #[default]
    Question,
    Quorum,
    /// The reason why a role stays offline.
    Outage(String),
    /// The configuration that a service loads.
    Configuration(String),
    /// One kind of reason why SSIS on a node does not serve packages.
    Unserved(String, Discriminant<UnservedCause>),
    /// The setup of SSIS on all nodes.
    SsisSetup,
    /// A login, a job or the like that a replica lacks.
    ServerObject {
        server: String,
        kind: ServerObjectKind,
        name: String,
    },
    /// All that a role needs and an instance lacks.
    Gaps(String),
    /// An error that takes no part in a run.
    UnrelatedError,
    /// The log that a primary keeps for a replica which gets no data.
    HeldLog,
    /// The service of a SQL Server instance.
    Instance(String),
}

impl Subject {
    pub(crate) fn of_unserved(estate: &Estate, store: UnservedStore) -> Subject {
        Subject::Unserved(estate.cluster.nodes[store.node].name.clone(), discriminant(&store.cause))
    }

    pub(crate) fn of_gap(gap: &Gap) -> Subject {
        Subject::ServerObject { server: gap.replica.clone(), kind: gap.kind, name: gap.name.clone() }
    }
}

/// The place of a statement among those with the same label.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Prominence {
    /// A reason not to use the rest, such as a cluster that is down from the start. It precedes all labels.
    Alarm,
    First,
    #[default]
    Normal,
    /// It has no sentence, because the hash of a plan covers the sentences.
    LineOnly,
    /// It stands for the statements that have no line, so neither the sentences nor `-v` have it.
    Count,
    /// It has no line: only `-v` and JSON show it. Never a second wording of a line.
    Verbose,
    /// Only the sentences have it, because the terminal shows it in a table, a section or line 1.
    SentenceOnly,
}

impl Prominence {
    pub(super) fn has_sentence(self) -> bool {
        !matches!(self, Prominence::LineOnly | Prominence::Count)
    }

    /// Whether the statement is shown without `-v`.
    pub(super) fn has_line(self) -> bool {
        self < Prominence::Verbose
    }
}

/// The claim of a step to be the next one, the strongest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Priority {
    /// Something is wrong with the question or the change itself.
    Objection,
    /// It collects the facts without which there is no verdict.
    Fetch,
    /// It ends the problem for good.
    Fix,
    /// It brings roles back.
    Recover,
    /// It carries on with what was asked.
    Proceed,
    /// It is the first advice of the answer.
    Advice,
    /// It shows more.
    Look,
}

/// A labelled clause, with its commands as data.
///
/// A clause begins in lower case unless it begins with a name, has no final period, and has names in quotes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Statement {
    pub(super) label: LabelV1,
    pub(super) subject: Subject,
    pub(super) weight: Prominence,
    pub(super) clause: String,
    /// The steps of a fix that are too many for its clause. They share its commands, and precede its remarks.
    pub(super) sequence: Vec<String>,
    pub(super) remarks: Vec<String>,
    pub(super) details: Vec<String>,
    pub(super) commands: Vec<CommandV1>,
    pub(super) steps: Vec<StepV1>,
    /// The entry in `advice`, without its text; `None` for a statement of fact.
    pub(super) advice: Option<AdviceV1>,
    pub(super) claim: Option<Priority>,
    pub(super) is_verbatim: bool,
    /// Whether its sentence, which has no label, must say that it was not simulated.
    pub(super) is_marked_untried: bool,
    /// The halves of the clause of a problem that gives its own reason.
    pub(super) halves: Option<Box<Halves>>,
    /// The reason that the clause of a cause states.
    pub(super) explains: Option<Subject>,
    /// The fixes that it advises.
    pub(super) fixes: BTreeSet<FixId>,
    /// The clause that is left if another statement advises those fixes.
    pub(super) alternative: Option<String>,
    pub(super) mention: Mention,
    /// The finding that it states.
    pub(super) citation: Option<Citation>,
    /// The rules whose codes its words have already.
    pub(super) quoted_rules: BTreeSet<&'static str>,
    /// The words for the short answer, if they are fewer than those of the clause.
    pub(super) brief: Option<String>,
    /// Whether the short answer says that `-v` has more.
    pub(super) points_to_details: bool,
    /// The clause for a page, which has no options; empty if a page leaves the statement out.
    pub(super) page_clause: Option<String>,
    /// The same for the remarks, by their positions.
    pub(super) page_remarks: BTreeMap<usize, String>,
}

/// The causes that a statement is made from, and what it says of them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Mention {
    #[default]
    None,
    Description(BTreeSet<CauseId>),
    Reason(BTreeSet<CauseId>),
    Fix(BTreeSet<CauseId>),
    /// A description that gives way to another one of all its `causes`, or of any state that it `follows_from`.
    Finding {
        causes: Vec<CauseId>,
        follows_from: Vec<CauseId>,
    },
}

impl Mention {
    /// Describes findings that share one line.
    pub(crate) fn of_findings(findings: &[&Finding]) -> Mention {
        let causes = findings.iter().flat_map(|finding| finding.causes().into_owned()).collect();
        let states = &findings[0].follows_from;
        let is_shared = findings.iter().all(|finding| finding.follows_from == *states);
        Mention::Finding { causes, follows_from: if is_shared { states.clone() } else { Vec::new() } }
    }
}

/// The rule of a finding, and where the reader finds it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Citation {
    pub(crate) code: &'static str,
    /// The file, with the line if the user can edit it. A statement with a place begins with its citation.
    pub(crate) place: Option<String>,
    pub(crate) has_line: bool,
}

impl Citation {
    pub(crate) fn of_rule(finding: &Finding) -> Citation {
        Citation { code: finding.code, place: None, has_line: false }
    }

    /// Returns the place, if that has a line.
    pub(super) fn line(&self) -> Option<&str> {
        self.place.as_deref().filter(|_| self.has_line)
    }

    pub(super) fn to_text(&self) -> String {
        self.line().map_or(self.code.to_owned(), |line| format!("{} {line}", self.code))
    }
}

/// An effect and its reason. The reason moves to the line of a cause that explains the same subject.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Halves {
    pub(crate) effect: String,
    pub(crate) reason: String,
    pub(crate) subject: Subject,
    /// The wrong facts that the reason names; empty if it says more than that.
    pub(crate) causes: BTreeSet<CauseId>,
}

impl Statement {
    /// Creates a statement. Under a label that tells the reader to do something, it is advice. A fix or a recovery gets
    /// the label `Try`, because only [`Statement::proved`] can give it its own.
    pub(crate) fn new(label: LabelV1, clause: impl Into<String>) -> Statement {
        let kind = match label {
            LabelV1::Fix | LabelV1::Try => Some(AdviceKindV1::Change),
            LabelV1::Recover => Some(AdviceKindV1::Recovery),
            LabelV1::ToDo | LabelV1::Steps | LabelV1::Or | LabelV1::Next => Some(AdviceKindV1::Other),
            _ => None,
        };
        let advice = kind.map(|kind| AdviceV1 { kind, ..AdviceV1::default() });
        Statement { clause: clause.into(), advice, ..Statement::default() }.with_label(label)
    }

    /// Creates advice that a simulation has shown to work.
    pub(crate) fn proved(proof: Proved, label: LabelV1, clause: impl Into<String>) -> Statement {
        Statement { label, ..Statement::new(label, clause).with_proof(Some(proof)) }
    }

    /// Creates a statement that keeps its letter case and its quotes in every output: a text from a message
    /// file or a stored plan, or one that begins with a file name.
    pub(crate) fn verbatim(label: LabelV1, text: impl Into<String>) -> Statement {
        Statement { is_verbatim: true, ..Statement::new(label, text) }
    }

    pub(crate) fn to_do(clause: impl Into<String>) -> Statement {
        Statement::new(LabelV1::ToDo, clause)
    }

    /// Creates a next step, which has no line if another one has a stronger claim.
    pub(crate) fn next(priority: Priority, clause: impl Into<String>) -> Statement {
        let step = Statement::new(LabelV1::Next, clause).claiming_next(priority);
        // Scripts take an empty `to_do` for good news, so an invitation to look further stays out of it.
        if priority == Priority::Look { step.without_advice() } else { step }
    }

    /// Presents a to-do as the fix of a cause.
    pub(crate) fn into_fix(self) -> Statement {
        Statement { commands: self.commands, fixes: self.fixes, ..Statement::new(LabelV1::Try, self.clause) }
    }

    pub(crate) fn about(self, subject: Subject) -> Statement {
        Statement { subject, ..self }
    }

    pub(crate) fn label(&self) -> LabelV1 {
        self.label
    }

    pub(crate) fn has_line(&self) -> bool {
        self.weight.has_line()
    }

    pub(crate) fn mentioning(self, mention: Mention) -> Statement {
        Statement { mention, ..self }
    }

    pub(crate) fn quoting_rules(self, quoted_rules: BTreeSet<&'static str>) -> Statement {
        Statement { quoted_rules, ..self }
    }

    pub(crate) fn citing(self, citation: Citation) -> Statement {
        Statement { citation: Some(citation), ..self }
    }

    /// Sets fewer words for the short answer. The sentences and `-v` keep the clause.
    pub(crate) fn briefly(self, brief: impl Into<Option<String>>) -> Statement {
        Statement { brief: brief.into(), ..self }
    }

    /// Ends the line in the short answer with "(-v)".
    pub(crate) fn pointing_to_details(self, points_to_details: bool) -> Statement {
        Statement { points_to_details, ..self }
    }

    /// Sets the clause that a page shows, because the terminal's names an option.
    pub(crate) fn on_page(self, clause: impl Into<String>) -> Statement {
        Statement { page_clause: Some(clause.into()), ..self }
    }

    /// Ends the clause with the option that shows more, except on a page.
    pub(crate) fn with_option(self, option: &str) -> Statement {
        Statement { clause: format!("{} ({option})", self.clause), page_clause: Some(self.clause), ..self }
    }

    /// Adds a remark that names an option, and the one that a page shows instead.
    pub(crate) fn with_terminal_remark(mut self, remark: String, on_page: String) -> Statement {
        self.page_remarks.insert(self.remarks.len(), on_page);
        self.with_remarks([remark])
    }

    /// Gives it the words of the short answer.
    pub(super) fn shorten(&mut self) {
        if let Some(brief) = self.brief.take() {
            self.clause = brief;
            self.is_verbatim = false;
        }
        if self.points_to_details {
            self.page_clause = Some(self.clause.clone());
            self.clause += " (-v)";
        }
    }

    /// Returns the clause, after the rule and the place of its finding.
    pub(super) fn cited_clause(&self) -> String {
        match &self.citation {
            Some(Citation { code, place: Some(place), .. }) => format!("{code} {place}: {}", self.clause),
            Some(_) | None => self.clause.clone(),
        }
    }

    pub(crate) fn with_sequence(self, sequence: Vec<String>) -> Statement {
        Statement { sequence, ..self }
    }

    pub(super) fn numbered_sequence(&self) -> impl Iterator<Item = String> {
        (1..).zip(&self.sequence).map(|(number, step)| format!("{number}. {step}"))
    }

    pub(crate) fn with_halves(self, halves: Option<Halves>) -> Statement {
        Statement { halves: halves.map(Box::new), ..self }
    }

    pub(crate) fn explaining(self, explains: Option<Subject>) -> Statement {
        Statement { explains, ..self }
    }

    pub(crate) fn advising(self, fixes: impl IntoIterator<Item = FixId>) -> Statement {
        Statement { fixes: fixes.into_iter().collect(), ..self }
    }

    /// Offers something else before its own advice.
    pub(crate) fn after_alternative(self, alternative: String) -> Statement {
        let both = self.introduced_by(&format!("{alternative}, or "));
        Statement { alternative: Some(alternative), ..both }
    }

    pub(crate) fn weighing(self, weight: Prominence) -> Statement {
        Statement { weight, ..self }
    }

    /// Offers the statement as the next step. If it wins, a `To do` moves there; a fix or a recovery stays
    /// beside its problem, and the next step points to it.
    pub(crate) fn claiming_next(self, priority: Priority) -> Statement {
        Statement { claim: Some(priority), ..self }
    }

    /// Adds clauses that get a line of their own below the commands, such as the result of a fix.
    pub(crate) fn with_remarks(mut self, clauses: impl IntoIterator<Item = String>) -> Statement {
        self.remarks.extend(clauses);
        self
    }

    /// Adds a clause that only `-v` and the sentence have. It says more than the line, and does not repeat it.
    pub(crate) fn with_detail(self, clause: impl Into<String>) -> Statement {
        self.with_details([clause.into()])
    }

    pub(crate) fn with_details(mut self, clauses: impl IntoIterator<Item = String>) -> Statement {
        self.details.extend(clauses);
        self
    }

    pub(crate) fn with_commands(mut self, commands: impl IntoIterator<Item = CommandV1>) -> Statement {
        self.commands.extend(commands);
        self
    }

    pub(crate) fn with_steps(mut self, steps: impl IntoIterator<Item = StepV1>) -> Statement {
        self.steps.extend(steps);
        self
    }

    /// Sets the data of the advice. Its text is ignored, because that is the statement's sentence.
    pub(crate) fn with_advice(self, data: AdviceV1) -> Statement {
        Statement { advice: Some(data), ..self }
    }

    /// Keeps the statement out of `to_do`, as for a fix that a plan already makes.
    pub(crate) fn without_advice(self) -> Statement {
        Statement { advice: None, ..self }
    }

    /// With a proof, makes a fix of what was to be tried.
    pub(crate) fn with_proof(mut self, proof: Option<Proved>) -> Statement {
        if proof.is_some() {
            self.advice.iter_mut().for_each(|advice| advice.simulated = true);
            self.label = if self.label == LabelV1::Try { LabelV1::Fix } else { self.label };
        }
        self
    }

    /// Puts words in front that say where the statement comes from.
    pub(crate) fn introduced_by(self, lead: &str) -> Statement {
        let brief = self.brief.as_ref().map(|brief| format!("{lead}{brief}"));
        Statement { clause: format!("{lead}{}", self.clause), brief, halves: None, ..self }
    }

    /// Gives advice the label `Try`, and says in its sentence that it was not simulated.
    pub(crate) fn not_simulated(self) -> Statement {
        Statement { label: LabelV1::Try, is_marked_untried: true, ..self }
    }

    pub(super) fn repeats(&self, earlier: &Statement) -> bool {
        self.subject != Subject::Question
            && (self.label == earlier.label || self.label.is_fix() && earlier.label.is_fix())
            && self.subject == earlier.subject
    }

    pub(crate) fn with_label(self, label: LabelV1) -> Statement {
        let needs_proof = matches!(label, LabelV1::Fix | LabelV1::Recover);
        Statement { label: if needs_proof { LabelV1::Try } else { label }, ..self }
    }
}

impl StepV1 {
    /// Creates a numbered step. Its clause names the server on which the commands run.
    pub(crate) fn new(clause: impl Into<String>, commands: impl IntoIterator<Item = CommandV1>) -> StepV1 {
        StepV1 { text: clause.into(), page_text: None, commands: commands.into_iter().collect() }
    }

    /// Ends the text with the option that shows more, except on a page.
    pub(crate) fn with_option(self, option: &str) -> StepV1 {
        StepV1 { text: format!("{} ({option})", self.text), page_text: Some(self.text), ..self }
    }
}

impl AdviceCommandV1 {
    /// Creates the entry in JSON for a step that no simulation has tried.
    pub(crate) fn untried(clause: &str, server: &str, command: Option<String>) -> AdviceCommandV1 {
        let server = command.is_some().then(|| server.to_owned());
        AdviceCommandV1 { text: to_sentence(clause), server, command, simulated: false }
    }
}

impl CommandV1 {
    /// Creates a call of callboard. The arguments must be quoted already.
    pub(crate) fn callboard(arguments: impl AsRef<str>) -> CommandV1 {
        CommandV1 { text: format!("callboard {}", arguments.as_ref()), is_callboard: true }
    }

    /// Creates a command from a line that callboard ships, of either kind.
    pub(crate) fn whole(line: &str) -> CommandV1 {
        CommandV1 { text: line.to_owned(), is_callboard: line.starts_with("callboard ") }
    }

    /// Creates a command in PowerShell or T-SQL.
    pub(crate) fn on_server(text: impl Into<String>) -> CommandV1 {
        CommandV1 { text: text.into(), is_callboard: false }
    }
}
