//! The causes in `messages/causes.toml`. `messages/README.md` explains their keys.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use callboard_sim::impact::cause::CauseKind;
use callboard_sim::model::unknown::WarningKind;
use callboard_validator::rules::by_code;
use serde::de::Error;
use serde::{Deserialize, Deserializer};

use super::pattern::Pattern;

/// These rules say what an error would cost, or report many unrelated faults. Their findings prove no cause of a message.
const GENERAL_RULES: [&str; 6] = ["CLU003", "CLU007", "CLU040", "CLU058", "SSIS001", "SSIS019"];

#[expect(clippy::expect_used, reason = "the file is built in, and tests read it")]
pub(super) static CAUSES: LazyLock<BTreeMap<String, Cause>> = LazyLock::new(|| {
    let mut causes: BTreeMap<String, Cause> =
        toml::from_str(include_str!("../../../messages/causes.toml")).expect("the causes are valid");
    for (id, cause) in &mut causes {
        cause.id.clone_from(id);
    }
    causes
});

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Cause {
    #[serde(skip)]
    pub(crate) id: String,
    /// A clause that can follow "whether".
    pub(crate) text: String,
    /// Its name in the list of what is ruled out; `None` if no file can rule it out.
    pub(crate) label: Option<String>,
    /// The place where a person can see it.
    pub(crate) see: Option<String>,
    pub(crate) concerns: Option<RoleKind>,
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
    pub(crate) log_waits: Vec<String>,
    /// The kind of import warning that proves it.
    #[serde(deserialize_with = "read_warning_kind")]
    pub(crate) import_warning: Option<WarningKind>,
    /// Whether its fact only makes it possible.
    pub(crate) is_precondition: bool,
    pub(crate) needs: Vec<Need>,
    /// The estate keys that must have been read to rule it out.
    pub(crate) keys: Vec<String>,
    /// The advice where the checkup has none.
    pub(crate) fix: Option<String>,
    /// The ids of the messages that it can cause.
    pub(super) messages: Vec<String>,
    /// The rules of those messages that it stands for.
    rules: Vec<String>,
}

/// The roles that can have a symptom or a cause.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum RoleKind {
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
    Cloud,
    /// The configuration file of SSIS.
    Configuration,
    /// The real users, for whom an assumed workstation proves nothing.
    Clients,
}

impl Cause {
    /// Whether a description with these terms says it already.
    pub(crate) fn is_stated_by(&self, terms: &[&str]) -> bool {
        self.restates.as_ref().is_some_and(|pattern| pattern.matches(terms))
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

pub(crate) fn all_causes() -> impl Iterator<Item = &'static Cause> {
    CAUSES.values()
}

/// Lists the causes of a message with these rules. The table says which fault is meant where a rule reports several.
pub(crate) fn causes_of_message(id: &str, rules: &[&str]) -> Vec<Cause> {
    let mut causes =
        Vec::from_iter(all_causes().filter(|one| one.messages.iter().any(|own| own == id)).cloned());
    for rule in rules.iter().filter_map(|code| by_code(code)) {
        if !GENERAL_RULES.contains(&rule.code) && !causes.iter().any(|cause| cause.stands_for(rule.code)) {
            causes.push(Cause {
                id: rule.code.to_owned(),
                text: format!("something outside your files breaks {} ({})", rule.code, rule.summary),
                faults: vec![CauseKind::Rule(rule.code)],
                ..Cause::default()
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
