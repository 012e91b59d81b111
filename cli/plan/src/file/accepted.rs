//! The causes that `callboard-accepted.toml` accepts, as reports, findings and plans hold them.

use callboard_diagnosis::checkup::accepted::{AcceptedFile, Entry, Level, Location};
use callboard_diagnosis::checkup::causes::{Stage, kind_named};
use callboard_sim::impact::cause::CauseId;
use callboard_validator::finding::Acceptance;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The owner's decision to live with a cause.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AcceptanceV1 {
    /// The reason that the entry gives.
    pub(crate) reason: String,
    /// The last day on which the entry applies, as `YYYY-MM-DD`; null if it has no end.
    pub(crate) until: Option<String>,
}

impl From<&Acceptance> for AcceptanceV1 {
    fn from(terms: &Acceptance) -> AcceptanceV1 {
        AcceptanceV1 { reason: terms.reason.clone(), until: terms.until.map(|date| date.to_string()) }
    }
}

impl AcceptanceV1 {
    pub fn to_terms(&self) -> Acceptance {
        Acceptance {
            reason: self.reason.clone(),
            until: self.until.as_ref().and_then(|date| date.parse().ok()),
        }
    }
}

/// What a file of accepted causes means for one cluster.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct AcceptancesV1 {
    /// The path of the file.
    pub file: String,
    /// The name of the cluster in its entries.
    pub cluster: String,
    /// The date with which `until` was compared; null if expiry was not checked.
    pub checked_on: Option<String>,
    /// The accepted causes of problems and warnings, the worst first.
    pub causes: Vec<AcceptedCauseV1>,
    /// The mistakes in the file, and the entries for this cluster that accept nothing.
    pub rejected: Vec<RejectedEntryV1>,
}

/// One accepted cause.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct AcceptedCauseV1 {
    pub fact: CauseFactV1,
    /// The cause as a clause, whose wording may change.
    pub text: String,
    /// What it would be without its entry: `warning`, `problem` or `broken-now`.
    pub severity: String,
    /// For a database, service or server object: `stopped`, `disabled`, `missing` or `damaged`.
    pub stage: Option<String>,
    pub accepted: AcceptanceV1,
    /// The line of its entry, from 1.
    pub line: usize,
}

/// One wrong fact, or an effect that none explains. Names are in lower case, and empty where they do not apply.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct CauseFactV1 {
    /// A word such as `login`, `manual-failover` or `tempdb-folder-missing`, or the code of a rule.
    kind: String,
    /// The role or resource.
    object: String,
    /// The node or instance.
    server: String,
    /// The database, login, folder or other thing.
    item: String,
}

impl From<&CauseId> for CauseFactV1 {
    fn from(id: &CauseId) -> CauseFactV1 {
        let CauseId { kind, object, server, item } = id.clone();
        CauseFactV1 { kind: kind.keyword().to_owned(), object, server, item }
    }
}

impl CauseFactV1 {
    /// `None` for a kind that only a later version knows.
    pub fn to_id(&self) -> Option<CauseId> {
        let kind = kind_named(&self.kind)?;
        Some(CauseId::new(kind).of(&self.object).on(&self.server).about(&self.item))
    }
}

/// A part of `callboard-accepted.toml` that has no effect, because it cannot be used or is not needed.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct RejectedEntryV1 {
    /// The line number, from 1.
    pub line: usize,
    /// The reason, as a clause.
    pub text: String,
    /// Whether the entry is merely not needed.
    pub is_unused: bool,
}

/// An entry that would accept one cause.
#[derive(Clone, Serialize, JsonSchema)]
pub struct OfferedEntryV1 {
    /// The cause as a clause, whose wording may change.
    pub text: String,
    /// The lines to add to `callboard-accepted.toml`.
    pub lines: Vec<String>,
}

impl AcceptancesV1 {
    /// Restores the entries of a stored plan. Each covers its cause only as it was then.
    pub fn to_file(&self) -> AcceptedFile {
        let to_entry = |cause: &AcceptedCauseV1| {
            Some(Entry {
                cluster: self.cluster.clone(),
                fact: cause.fact.to_id()?,
                stage: cause.stage.as_deref().and_then(Stage::named),
                level: Level::named(&cause.severity),
                terms: cause.accepted.to_terms(),
                location: Location { line: cause.line, bytes: 0..0 },
            })
        };
        let entries = self.causes.iter().filter_map(to_entry).collect();
        AcceptedFile { name: self.file.clone(), entries, ..AcceptedFile::default() }
    }
}
