//! The causes in `messages/causes.toml`. `messages/README.md` explains their keys.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use callboard_sim::impact::cause::CauseKind;
use callboard_sim::model::unknown::WarningKind;
use callboard_validator::rules::by_code;
use serde::de::Error;
use serde::{Deserialize, Deserializer};

use super::Complaint;
use super::pattern::Pattern;
use crate::reference::messages::{Entry, entries};

/// These rules say what an error would cost, or report many unrelated faults. Their findings prove no cause of a message.
const GENERAL_RULES: [&str; 6] = ["CLU003", "CLU007", "CLU040", "CLU058", "SSIS001", "SSIS019"];

#[expect(clippy::expect_used, reason = "the file is built in, and tests read it")]
pub(super) static CAUSES: LazyLock<BTreeMap<String, UsualCause>> = LazyLock::new(|| {
    let mut causes: BTreeMap<String, UsualCause> =
        toml::from_str(include_str!("../../../messages/causes.toml")).expect("the causes are valid");
    for (id, cause) in &mut causes {
        cause.id.clone_from(id);
    }
    causes
});

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct UsualCause {
    #[serde(skip)]
    pub id: String,
    /// A clause that can follow "whether".
    pub text: String,
    /// A clause on how it usually shows.
    pub typical: String,
    /// Its name in the list of what is ruled out; `None` if no file can rule it out.
    pub label: Option<String>,
    /// The part of it that stays open when the files rule it out, as a clause that can follow "whether".
    pub untested: Option<String>,
    /// The place where a person can see it.
    pub see: Option<String>,
    pub concerns: Option<RoleKind>,
    /// The terms for the things that it breaks; empty if it breaks all that its symptom covers.
    pub(crate) about: Vec<String>,
    pub(super) restates: Option<Pattern>,
    #[serde(deserialize_with = "read_faults")]
    pub(crate) faults: Vec<CauseKind>,
    /// The faults that its rules report too, and that do not prove it.
    #[serde(deserialize_with = "read_faults")]
    pub(crate) other_faults: Vec<CauseKind>,
    /// Whether the warnings of its rules are about something harmless.
    pub(crate) errors_only: bool,
    pub(crate) sign: Option<Sign>,
    /// The names of the obstacles that prove it, if a simulated failover meets them.
    pub(crate) obstacles: Vec<String>,
    /// Whether it keeps only an automatic failover from working, and not a planned one.
    pub(crate) is_automatic_only: bool,
    pub(crate) log_waits: Vec<String>,
    /// The value of `log_reuse_wait_desc` that it gives, if that value alone does not prove it.
    pub(crate) holds_log_as: Option<String>,
    /// The kind of import warning that proves it.
    #[serde(deserialize_with = "read_warning_kind")]
    pub(crate) import_warning: Option<WarningKind>,
    /// Whether its fact only makes it possible.
    pub(crate) is_precondition: bool,
    pub(crate) needs: Vec<Need>,
    /// The estate keys that must have been read to rule it out.
    pub(crate) keys: Vec<String>,
    /// The advice where the checkup has none.
    pub fix: Option<String>,
    /// The message or rule that has the advice, if `fix` does not.
    pub fix_of: Option<String>,
    /// The ids of the messages that it can cause.
    pub(super) messages: Vec<String>,
    /// The rules of those messages that it stands for.
    rules: Vec<String>,
}

/// The roles that can have a symptom or a cause.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RoleKind {
    Group,
    PlainGroup,
    ContainedGroup,
    /// An availability group or a failover cluster instance.
    Sql,
    /// Any role for clients but an availability group.
    Service,
    Core,
    Ssis,
    ClusteredSsis,
    UnclusteredSsis,
}

/// A fact that is finer than a fault of the checkup, or is no fault.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Sign {
    ManualFailover,
    PartnerNotSynchronized,
    NoTarget,
    NamedNodeBarred,
    NoQuorum,
    FragileQuorum,
    VotersDown,
    ReplicaDown,
    NoData,
    Suspended,
    Disconnected,
    NotJoined,
    Reverting,
    Unusable,
    OlderRelease,
    Behind,
    SendQueue,
    SynchronousSendQueue,
    AgentOffline,
    LongRedo,
    NameOffline,
    CaptureJob,
    NoListener,
    NoRouting,
    NoDatabaseFailover,
    Synchronous,
    SeveralAddresses,
    DoubleHop,
    LogonRefused,
    FullWithoutBackup,
    SsisOffline,
    FailedProviderOfSql,
    FailedProviderOfSsis,
    FailedProviderOfName,
    ClusterServiceStopped,
}

/// Facts that the files must state to rule a cause out, because a default proves nothing.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Need {
    /// More of the cluster than SQL Server sees.
    Cluster,
    /// A run of the collector.
    Nodes,
    /// No replica is in another cluster.
    AllReplicas,
    Permissions,
    Sessions,
    Accounts,
    /// The collector reads only those of the names that are online.
    ComputerObjects,
    BackupJob,
    Folders,
    Certificate,
    Disks,
    Builds,
    /// The `VirtualServerName` of each instance.
    ServerName,
    Cloud,
    /// The configuration file of SSIS.
    Configuration,
    /// The real users, for whom an assumed workstation proves nothing.
    Clients,
}

impl UsualCause {
    /// Returns the cause for whatever stops a simulated failover, and no other cause of the question stands for.
    pub(crate) fn of_simulated_failover() -> &'static UsualCause {
        static CAUSE: LazyLock<UsualCause> = LazyLock::new(|| UsualCause {
            id: "failover-fails".to_owned(),
            text: "the failover also fails in the simulation".to_owned(),
            ..UsualCause::default()
        });
        &CAUSE
    }

    /// Whether a description with these terms says it already.
    pub(crate) fn is_stated_by(&self, terms: &[&str]) -> bool {
        self.restates.as_ref().is_some_and(|pattern| pattern.matches(terms))
    }

    /// Returns its own advice, or that of the message or rule to which it points.
    pub fn advice(&self) -> Option<String> {
        let Some(name) = &self.fix_of else { return self.fix.clone() };
        let of_rule = || by_code(name)?.page.split("\n\n").find_map(|part| part.strip_prefix("**Fix.**"));
        let text = entries().find(|entry| entry.id == name).map(|entry| entry.fix).or_else(of_rule)?;
        Some(Vec::from_iter(text.split_whitespace()).join(" "))
    }

    pub(super) fn known_messages(&self) -> impl Iterator<Item = &'static Entry> {
        self.messages.iter().chain(&self.fix_of).filter_map(|id| entries().find(|entry| entry.id == id))
    }

    fn stands_for(&self, code: &'static str) -> bool {
        self.faults.contains(&CauseKind::Rule(code)) || self.rules.iter().any(|own| own == code)
    }
}

fn read_faults<'de, D: Deserializer<'de>>(source: D) -> Result<Vec<CauseKind>, D::Error> {
    let read = |word: &String| {
        let kind = CauseKind::named(word).or_else(|| by_code(word).map(|rule| CauseKind::Rule(rule.code)));
        kind.ok_or_else(|| D::Error::custom(format!("unknown fault {word}")))
    };
    Vec::<String>::deserialize(source)?.iter().map(read).collect()
}

pub(crate) fn all_causes() -> impl Iterator<Item = &'static UsualCause> {
    CAUSES.values()
}

/// Lists the causes of a message with these rules. The table says which fault is meant where a rule reports several.
pub fn causes_of_message(id: &str, rules: &[&str]) -> Vec<UsualCause> {
    let of_symptom = Complaint::of_message(id).into_iter().flat_map(|symptom| {
        symptom.causes().map(|one| UsualCause { concerns: one.concerns.or(symptom.concerns), ..one.clone() })
    });
    let mut causes = Vec::from_iter(of_symptom);
    for cause in all_causes().filter(|one| one.messages.iter().any(|own| own == id)) {
        if causes.iter().all(|known| known.id != cause.id) {
            causes.push(cause.clone());
        }
    }

    for rule in rules.iter().filter_map(|code| by_code(code)) {
        if !GENERAL_RULES.contains(&rule.code) && !causes.iter().any(|cause| cause.stands_for(rule.code)) {
            causes.push(UsualCause {
                id: rule.code.to_owned(),
                text: format!("something outside your files breaks {} ({})", rule.code, rule.summary),
                faults: vec![CauseKind::Rule(rule.code)],
                ..UsualCause::default()
            });
        }
    }
    causes
}

fn read_warning_kind<'de, D: Deserializer<'de>>(from: D) -> Result<Option<WarningKind>, D::Error> {
    let name = String::deserialize(from)?;
    let found = WarningKind::NAMED.iter().find(|(own, _)| *own == name);
    found
        .map(|(_, kind)| Some(*kind))
        .ok_or_else(|| D::Error::custom(format!("no import warning has the kind {name}")))
}
