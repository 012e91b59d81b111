//! Findings (diagnostics) and the report that collects them. Sorting, severity overrides and rendering happen
//! elsewhere.

pub(crate) mod codes;
pub(crate) mod ledger;
pub mod suggestion;

use std::borrow::Cow;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use codes::FindingRuleMetadata;
use ledger::FindingCollector;
use suggestion::edit::Edit;

use crate::source::{Located, Place, Sources};
use crate::words::names::same_name;

/// The severity of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Severity {
    /// The finding is information that needs no action.
    Info,
    /// The setup works now, but can break at a failover or is not recommended.
    Warning,
    /// The file is invalid, or the setup cannot work as documented.
    #[default]
    Error,
}

impl Severity {
    /// Returns the severity's lowercase name, which all output formats use.
    pub fn name(self) -> &'static str {
        match self {
            Severity::Info => "info",
            Severity::Warning => "warning",
            Severity::Error => "error",
        }
    }

    /// Parses a severity name, ignoring case. Synonyms such as `warn` and `note` are accepted.
    pub fn named(name: &str) -> Option<Severity> {
        match name.trim().to_lowercase().as_str() {
            "info" | "information" | "note" => Some(Severity::Info),
            "warning" | "warn" => Some(Severity::Warning),
            "error" => Some(Severity::Error),
            _ => None,
        }
    }
}

/// The strength of the evidence behind a rule or finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the words are explained by `explain`")]
pub enum Grade {
    Documented,
    Observed,
    Derived,
    Secondary,
    Assumed,
}

impl Grade {
    /// Returns the lowercase name of this strength of evidence, such as `documented`, which all output
    /// formats use.
    pub fn name(self) -> &'static str {
        match self {
            Grade::Documented => "documented",
            Grade::Observed => "observed",
            Grade::Derived => "derived",
            Grade::Secondary => "secondary",
            Grade::Assumed => "assumed",
        }
    }
}

/// The kind of thing that [`Finding::object`] names. Things of different kinds can have the same name.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    Cluster,
    Node,
    Role,
    Resource,
    Client,
    /// A login, job or other object of a SQL Server instance.
    ServerObject,
    /// An SSIS configuration file.
    File,
    /// Something that the model has no object for, such as a key, a folder or an SPN.
    Other,
}

/// A diagnostic: one violation of a rule, with its message and source location.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// The code of the violated rule, such as `CLU001`.
    pub code: &'static str,
    /// The severity of the finding, which may differ from its rule's default.
    pub severity: Severity,
    /// The message that describes the problem.
    pub message: String,
    /// The name of the affected node, role, resource or file.
    pub object: String,
    #[doc(hidden)]
    pub subject: Subject,
    /// The source location of the problem.
    pub place: Option<Place>,
    /// Advice on how to fix the problem.
    pub help: Option<String>,
    /// Related source locations, each with a label.
    pub related: Vec<(Place, String)>,
    /// The strength of the evidence that the finding is right, from documented by Microsoft to assumed.
    pub grade: Grade,
    /// The ids of the documentation that supports the finding.
    pub sources: Vec<&'static str>,
    /// The user's reason, if an `[[acknowledge]]` entry downgraded this warning to information.
    pub acknowledged: Option<String>,
    /// File edits that fix the problem. Empty if the rule has no automatic fix.
    pub suggestion: Vec<Edit>,
    /// The work that the automatic fix leaves to a person, and without which it does harm.
    #[doc(hidden)]
    pub manual_step: Option<String>,
    /// Whether the rule knows that the fact does no harm in a simulation, unlike its other findings.
    #[doc(hidden)]
    pub has_no_effect: bool,
    /// Whether a client reaches nothing in the simulation. That is a problem, even where the rule only warns.
    #[doc(hidden)]
    pub strands_client: bool,
    /// Whether the facts prove that a failover fails, although the rule's other findings only warn of that.
    #[doc(hidden)]
    pub breaks_failover: bool,
    /// The wrong facts that it reports; empty if its rule and object say it all. Read them with `causes`.
    #[doc(hidden)]
    pub stated_causes: Vec<CauseId>,
    /// The kind of flaw that it reports, whose row gives it its weight.
    #[doc(hidden)]
    pub flaw: Option<FlawKind>,
    /// The objects that the message lists; empty if `causes` and the message say it all. Read them with `parts`.
    #[doc(hidden)]
    pub stated_parts: Vec<FindingPart>,
    /// Whether the finding would be a warning without its `[[acknowledge]]` entry.
    #[doc(hidden)]
    pub is_acknowledged_warning: bool,
    /// The user's decision to accept all its causes. It is set only for output, after every analysis.
    #[doc(hidden)]
    pub accepted: Option<Acceptance>,
    /// The states of which it only reports a consequence. A short answer that names one of them leaves it out.
    #[doc(hidden)]
    pub follows_from: Vec<CauseId>,
    /// The wording for a short answer, if `message` lists more objects than a reader needs.
    #[doc(hidden)]
    pub brief: Option<String>,
    /// Whether the user got the wrong value from Microsoft's procedure.
    #[doc(hidden)]
    pub is_from_outdated_page: bool,
    /// The reason why the file `object` cannot be read, if that is what it reports.
    #[doc(hidden)]
    pub why_unreadable: Option<String>,
}

/// One object of a finding, which a user can accept without the others.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FindingPart {
    pub cause: CauseId,
    /// The message for this object alone.
    pub message: String,
}

/// The reason for which a user has accepted a cause, and the last day on which that applies.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Acceptance {
    pub reason: String,
    pub until: Option<jiff::civil::Date>,
}

impl std::fmt::Display for Acceptance {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.reason)?;
        self.until.map_or(Ok(()), |until| write!(f, " (until {until})"))
    }
}

/// The name of the file in which users accept single causes.
pub const ACCEPTED_FILE_NAME: &str = "callboard-accepted.toml";

/// The advice for a finding that may be intended.
pub const ACCEPT_IT: &str = "accept it in callboard-accepted.toml";

/// Returns that advice, if the finding has a cause that an entry can name. Otherwise only its rule can be acknowledged.
pub fn how_to_accept(code: &str, has_cause: bool) -> String {
    if has_cause { ACCEPT_IT.to_owned() } else { format!("acknowledge {code}") }
}

/// The label of a wrong value that Microsoft's procedure prescribes.
impl Finding {
    /// Creates a finding with the default severity, grade and sources of a rule.
    pub(crate) fn with_defaults(
        code: FindingRuleMetadata,
        object: String,
        place: Option<Place>,
        message: String,
    ) -> Self {
        Finding {
            code: code.rule_code,
            severity: code.severity,
            message,
            object,
            subject: code.subject,
            place,
            help: None,
            related: Vec::new(),
            grade: code.evidence_grade,
            sources: code.documentation_ids.to_vec(),
            acknowledged: None,
            suggestion: Vec::new(),
            manual_step: None,
            has_no_effect: false,
            strands_client: false,
            breaks_failover: false,
            stated_causes: Vec::new(),
            flaw: None,
            stated_parts: Vec::new(),
            is_acknowledged_warning: false,
            accepted: None,
            follows_from: Vec::new(),
            brief: None,
            is_from_outdated_page: false,
            why_unreadable: None,
        }
    }

    /// Returns the wrong facts that it reports. Never empty.
    #[doc(hidden)]
    pub fn causes(&self) -> Cow<'_, [CauseId]> {
        if self.stated_causes.is_empty() {
            Cow::Owned(vec![self.own_cause()])
        } else {
            Cow::Borrowed(&self.stated_causes)
        }
    }

    /// Splits the finding into the causes that a user accepts one by one. Never empty.
    #[doc(hidden)]
    pub fn parts(&self) -> Cow<'_, [FindingPart]> {
        if !self.stated_parts.is_empty() {
            return Cow::Borrowed(&self.stated_parts);
        }
        let to_part = |cause: &CauseId| FindingPart { cause: cause.clone(), message: self.message.clone() };
        self.causes().iter().map(to_part).collect()
    }

    /// Labels the wrong value at `place`, if there is one, as a value that Microsoft's procedure prescribes.
    pub(crate) fn blame_outdated_page(&mut self, place: Option<Place>) -> &mut Self {
        self.is_from_outdated_page |= place.is_some();
        self.add_related(place, "this comes from Microsoft's instructions, which are out of date")
    }

    /// Adds one of several objects that the message lists.
    pub(crate) fn add_part(&mut self, cause: CauseId, message: String) -> &mut Self {
        self.stated_parts.push(FindingPart { cause, message });
        self
    }

    /// Limits an acceptance of the finding to one server or item. The other name may be empty.
    pub(crate) fn only_for(&mut self, server: &str, item: &str) -> &mut Self {
        self.add_part(self.own_cause().on(server).about(item), self.message.clone())
    }

    /// The folder of a file changes with each export and its generated name with its content, so a rule states where the file lies.
    pub(crate) fn own_cause(&self) -> CauseId {
        let id = CauseId::new(CauseKind::Rule(self.code));
        match self.subject {
            Subject::File => id.of("file"),
            Subject::Node => id.on(&self.object),
            Subject::Cluster
            | Subject::Role
            | Subject::Resource
            | Subject::Client
            | Subject::ServerObject
            | Subject::Other => id.of(&self.object),
        }
    }

    /// Adds facts that another rule or the takeover grid can show too.
    pub(crate) fn caused_by(&mut self, causes: impl IntoIterator<Item = CauseId>) -> &mut Self {
        self.stated_causes.extend(causes);
        self.stated_causes.dedup();
        self
    }

    /// Names the node or instance, for a rule that can report several for one object.
    pub(crate) fn on(&mut self, server: &str) -> &mut Self {
        self.caused_by([self.own_cause().on(server)])
    }

    /// Names the item, for a rule that can report several for one object.
    pub(crate) fn about(&mut self, item: &str) -> &mut Self {
        self.caused_by([self.own_cause().about(item)])
    }

    /// Adds a flaw of its object.
    pub(crate) fn add_flaw(&mut self, kind: FlawKind, node: &str, subject: &str) -> &mut Self {
        self.flaw = Some(kind);
        self.caused_by([CauseId::from_flaw(kind, &self.object, node, subject)])
    }

    /// Returns whether both report the same rule for the same object, perhaps in two estates.
    pub(crate) fn has_same_object(&self, other: &Finding) -> bool {
        self.code == other.code
            && self.subject == other.subject
            && (self.subject == Subject::File || same_name(&self.object, &other.object))
    }

    /// Returns whether both report some fact under the same rule and object.
    #[doc(hidden)]
    pub fn is_same(&self, other: &Finding) -> bool {
        self.has_same_object(other)
            && (self.stated_causes == other.stated_causes
                || self.stated_causes.iter().any(|cause| other.stated_causes.contains(cause)))
    }

    /// Returns whether another finding reports nothing beyond this one.
    #[doc(hidden)]
    pub fn covers(&self, other: &Finding) -> bool {
        self.is_same(other)
            && (self.stated_causes == other.stated_causes
                || other.stated_causes.iter().all(|cause| self.stated_causes.contains(cause)))
    }

    /// Returns the name of the affected thing, if it is of this kind.
    #[doc(hidden)]
    pub fn name_of(&self, subject: Subject) -> Option<&str> {
        (self.subject == subject).then_some(&self.object)
    }

    /// Sets the advice on how to fix the problem.
    pub fn help(&mut self, help: impl Into<String>) -> &mut Self {
        self.help = Some(help.into());
        self
    }

    /// Adds a related source location with a label. Locations past a fixed limit are dropped.
    pub fn add_related(&mut self, place: impl Into<Option<Place>>, label: impl Into<String>) -> &mut Self {
        const MAX_RELATED_LOCATIONS: usize = 32;
        if let Some(place) = place.into().filter(|_| self.related.len() < MAX_RELATED_LOCATIONS) {
            self.related.push((place, label.into()));
        }
        self
    }

    /// Adds a file edit to the automatic fix. All edits of a finding are applied together.
    pub fn suggest(&mut self, edit: impl Into<Option<Edit>>) -> &mut Self {
        self.suggestion.extend(edit.into());
        self
    }

    /// Overrides the rule's default severity.
    pub fn severity(&mut self, severity: Severity) -> &mut Self {
        self.severity = severity;
        self
    }

    /// Overrides the rule's default for how strong the evidence behind the finding is.
    pub fn grade(&mut self, grade: Grade) -> &mut Self {
        self.grade = grade;
        self
    }
}

/// The reason why a validation rule was not checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SkipReason {
    /// The rule does not apply to this object.
    NotApplicable,
    /// The rule needs a value that the input does not provide.
    Unknown,
    /// The rule needs an estate file, but only a configuration file or registry export was given.
    NeedsAnEstate,
}

impl SkipReason {
    /// Returns the skip reason's lowercase name, which all output formats use.
    pub fn name(self) -> &'static str {
        match self {
            SkipReason::NotApplicable => "not-applicable",
            SkipReason::Unknown => "unknown",
            SkipReason::NeedsAnEstate => "needs-an-estate",
        }
    }
}

/// A record that a rule was skipped for an object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NotChecked {
    /// The code of the skipped rule.
    pub code: &'static str,
    /// The name of the object that was not checked.
    pub object: String,
    /// The category of the reason why the rule was skipped, such as not applicable or missing data.
    pub why: SkipReason,
    /// The reason why the rule was skipped, as a message for the user.
    pub detail: String,
}

/// The collector to which one validation rule reports the problems that it finds.
#[derive(Debug)]
pub struct Findings<'a> {
    current_rule_metadata: FindingRuleMetadata,
    collector: &'a mut FindingCollector,
    skipped_checks: &'a mut Vec<NotChecked>,
    /// The causes of the next findings, for a check that sees a file but not where it lies.
    pub(crate) causes: Vec<CauseId>,
}

impl<'a> Findings<'a> {
    pub(crate) fn new(
        rule: FindingRuleMetadata,
        found: &'a mut FindingCollector,
        not_checked: &'a mut Vec<NotChecked>,
    ) -> Self {
        Findings {
            current_rule_metadata: rule,
            collector: found,
            skipped_checks: not_checked,
            causes: Vec::new(),
        }
    }

    /// Reports a finding about `object`, and returns it so that help and labels can be added.
    pub fn report(
        &mut self,
        object: impl Into<String>,
        place: impl Into<Option<Place>>,
        message: impl Into<String>,
    ) -> &mut Finding {
        self.collector
            .push(Finding::with_defaults(
                self.current_rule_metadata,
                object.into(),
                place.into(),
                message.into(),
            ))
            .caused_by(self.causes.iter().cloned())
    }

    /// Reports a finding about another kind of thing than the `subject` of its rule.
    pub(crate) fn report_about(
        &mut self,
        subject: Subject,
        object: impl Into<String>,
        place: impl Into<Option<Place>>,
        message: impl Into<String>,
    ) -> &mut Finding {
        let finding = self.report(object, place, message);
        finding.subject = subject;
        finding
    }

    /// Returns the known name that is most similar to an unknown one, for a "did you mean" hint.
    pub(crate) fn suggest_name<'n>(
        &mut self,
        name: &Located<String>,
        known: impl Iterator<Item = &'n str> + Clone,
    ) -> Option<&'n str> {
        self.collector.suggest_name(self.current_rule_metadata.rule_code, name.as_ref(), known)
    }

    /// Records that the rule was skipped for `object`, and why.
    pub(crate) fn not_checked(
        &mut self,
        object: impl Into<String>,
        why: SkipReason,
        detail: impl Into<String>,
    ) {
        self.skipped_checks.push(NotChecked {
            code: self.current_rule_metadata.rule_code,
            object: object.into(),
            why,
            detail: detail.into(),
        });
    }
}

/// The result of one validation.
#[derive(Debug, Clone, Default)]
pub struct Report {
    /// The findings, sorted by source location.
    pub findings: Vec<Finding>,
    /// The rules that were skipped, with the reasons.
    pub not_checked: Vec<NotChecked>,
    /// The files that were read.
    pub sources: Sources,
    /// The name of the profile (the expected SSIS service name and registry key) that the rules checked
    /// against, if it is not the default for the SQL Server release.
    pub profile: Option<&'static str>,
    /// The simulator's model of the cluster, if the input could be converted to one.
    pub estate: Option<Box<Estate>>,
    /// The simulator's model of an estate that has no cluster, only accounts, clients, services and the calls
    /// between them. It is set instead of `estate`. Authentication along those calls can be analyzed, but the
    /// model cannot be simulated.
    pub model_without_cluster: Option<Box<Estate>>,
    /// The names of the disks that are Cluster Shared Volumes. The simulation treats them as plain disks.
    pub shared_volumes: Vec<String>,
    #[doc(hidden)]
    pub typos: Vec<crate::syntax::misspelled::Typo>,
}

impl Report {
    /// Returns the simulator's model for analyzing calls from clients through services: `estate`, or
    /// `model_without_cluster` if the file describes no cluster.
    pub fn model_for_call_analysis(&self) -> Option<&Estate> {
        self.estate.as_deref().or(self.model_without_cluster.as_deref())
    }

    /// Returns the errors and warnings that are new compared with an earlier report on the same cluster.
    pub(crate) fn new_findings_since(&self, earlier: &Report) -> Vec<Finding> {
        let is_known = |finding: &Finding| {
            earlier.findings.iter().any(|old| old.severity == finding.severity && old.covers(finding))
        };
        let new =
            self.findings.iter().filter(|finding| finding.severity > Severity::Info && !is_known(finding));
        new.cloned().collect()
    }

    /// Appends the findings, skipped rules and source files of another report.
    pub fn merge(&mut self, other: Report) {
        let offset = self.sources.append(other.sources);
        self.findings.extend(other.findings.into_iter().map(|finding| {
            Finding {
                place: finding.place.map(|place| place.with_source_offset(offset)),
                related: finding
                    .related
                    .into_iter()
                    .map(|(place, label)| (place.with_source_offset(offset), label))
                    .collect(),
                ..finding
            }
        }));
        self.not_checked.extend(other.not_checked);
    }

    /// Returns the highest severity among the findings.
    pub fn worst(&self) -> Option<Severity> {
        self.findings.iter().map(|finding| finding.severity).max()
    }

    /// Counts the findings that have this severity.
    pub fn count(&self, severity: Severity) -> usize {
        self.findings.iter().filter(|finding| finding.severity == severity).count()
    }
}
