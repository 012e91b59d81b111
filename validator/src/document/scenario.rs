//! A scenario file: the keys of the format. The comments are the descriptions of the JSON Schema.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::Deserialize;

use super::any_value::AnyValue;
use super::values::{Flag, Quantity, Side};
use crate::source::{Located, Place};
use crate::syntax::field::{Entries, Field};

/// An estate, what is changed in it, what happens to it, and what is expected.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[schemars(transform = with_change)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ScenarioDocument {
    /// A short name, such as "S01".
    pub id: Field<String>,
    /// A sentence that can be true or false.
    pub title: Field<String>,
    /// What it is for: "R" rehearsal, "P" pre-flight failure, "L" lesson.
    pub uses: Vec<Located<String>>,
    /// The statements it demonstrates, with their sheet: "seed:059", "tension:T1".
    pub sources: Vec<Located<String>>,
    /// The estate file, relative to this file.
    pub estate: Field<String>,
    /// Nothing after this moment is simulated, at most 100 years. Default: ten minutes after the last moment the file names.
    pub horizon: Field<Quantity>,
    /// What this scenario changes in the estate.
    #[serde(skip_deserializing)]
    pub change: Change,
    /// What happens.
    pub script: Vec<Located<ScriptDocument>>,
    /// Fixed outcomes of random choices; all others are typical. A sweep writes them into a counterexample.
    pub choice: Vec<Located<ChoiceDocument>>,
    /// What is expected.
    pub expect: ExpectDocument,
    /// The point of the scenario.
    pub lesson: LessonDocument,
}

/// `change` is taken out of the tree before the rest is decoded, so that serde does not know it.
fn with_change(schema: &mut Schema) {
    if let Some(properties) = schema.get_mut("properties").and_then(|properties| properties.as_object_mut()) {
        properties.insert("change".to_owned(), Change::json_schema(&mut SchemaGenerator::default()).into());
    }
}

impl ExpectDocument {
    /// Where each expectation of a run is written, in the order in which they are judged.
    pub(crate) fn places(&self) -> Vec<Place> {
        fn of<T>(list: &[Located<T>]) -> impl Iterator<Item = Place> {
            list.iter().map(|one| one.place)
        }
        self.last
            .0
            .iter()
            .map(|(name, _)| name.place)
            .chain(of(&self.by))
            .chain(of(&self.never))
            .chain(of(&self.client))
            .chain(of(&self.outage))
            .chain(of(&self.event))
            .chain(self.votes.first().map(|first| first.place))
            .chain(of(&self.replica))
            .chain(self.data_loss.place().or(self.estimated_data_loss.place()))
            .chain(self.promises.place())
            .collect()
    }
}

impl ScenarioDocument {
    /// Whether it simulates or expects anything that only a run could show.
    pub fn wants_run(&self) -> bool {
        let ExpectDocument {
            validate: _,
            last,
            by,
            never,
            client,
            outage,
            promises,
            event,
            votes,
            replica,
            data_loss,
            estimated_data_loss,
        } = &self.expect;
        let expects_nothing = last.0.is_empty()
            && by.is_empty()
            && never.is_empty()
            && client.is_empty()
            && outage.is_empty()
            && event.is_empty()
            && votes.is_empty()
            && replica.is_empty()
            && data_loss.0.is_none()
            && estimated_data_loss.0.is_none()
            && promises.0.is_none();
        !self.script.is_empty() || !expects_nothing
    }
}

/// The keys of an estate, laid over it: named things merge by `name` (files and folders by `path`), `remove = true` takes one out, `unset = ["key"]` takes keys out.
#[derive(Debug, Clone, Default)]
pub struct Change;

impl JsonSchema for Change {
    fn schema_name() -> Cow<'static, str> {
        "Change".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "object",
            "description": "Estate keys that override the estate. Entries merge by name (files and folders by path). remove = true removes an entry, and unset = [\"key\"] removes keys."
        })
    }
}

/// One line of the script: a moment, a verb, its target, its arguments.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ScriptDocument {
    /// When, since the start. A bare number is milliseconds.
    pub at: Field<Quantity>,
    /// The verb.
    #[serde(rename = "do")]
    pub verb: Field<String>,
    /// What it is done to.
    pub target: Field<String>,
    /// Where to: a node (`move`, `drain`, `failover`).
    pub to: Field<String>,
    /// How: "cluster-service" or "shutdown" (`node-stop`); "normal", "force-quorum", "prevent-quorum" or "clear-quarantine" (`node-start`).
    pub how: Field<String>,
    /// On which node (`service-kill`, `service-hang`, `package-run` without a resource, `file-edit` of a local file, `disk-path-loss`, `service-start`), or that of a replica (`resume`, `set`).
    pub node: Field<String>,
    /// A registry key relative to HKEY_LOCAL_MACHINE (`registry-edit`, `checkpoint-add`, `checkpoint-remove`).
    pub key: Field<String>,
    /// A registry value's name; the default value without it (`registry-edit`).
    pub value_name: Field<String>,
    /// Registry data; without it the value is deleted (`registry-edit`).
    pub data: Field<String>,
    /// The new content, relative to this file; without it the file is deleted (`file-edit`).
    pub from: Field<String>,
    /// A package's name.
    pub package: Field<String>,
    /// How long a package runs (`package-run`), or a fault lasts; without it a fault lasts to the end.
    pub lasts: Field<Quantity>,
    /// "msdb" or "file-system" (`client-list`, `client-load`, `client-save`).
    pub store: Field<String>,
    /// Two sides, each a node, a site or a list of them (`network-cut`, `network-heal`).
    pub between: Field<Vec<Located<Side>>>,
    /// One network of several (`network-cut`, `network-heal`).
    pub on: Field<String>,
    /// What drained roles do: "no", "immediate" or "policy" (`resume`).
    pub failback: Field<String>,
    /// Whether roles that cannot move are stopped (`drain`).
    pub force: Field<bool>,
    /// A key of an estate (`set`).
    pub property: Field<String>,
    /// The property's new value, as an estate would state it (`set`).
    pub value: Field<AnyValue>,
    /// The cluster's local time, such as "22:30" (`clock`).
    pub time_of_day: Field<String>,
    /// Whether the failover is forced, as with FORCE_FAILOVER_ALLOW_DATA_LOSS (`failover`).
    pub allow_data_loss: Field<Flag>,
}

/// The outcome of a random choice.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ChoiceDocument {
    /// Its number among all decisions of the run, from 0.
    pub number: Field<u32>,
    /// What is decided: "placement", "tie-breaker-vote", "online-time", "offline-time", "node-boot", "heartbeat-phase", "failover", "restart" or "manual-restart".
    pub what: Field<String>,
    /// For a placement or vote, the option, from 0. For a time, milliseconds. For an exponential time, its quantile in millionths.
    pub takes: Field<u32>,
}

/// What is expected.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ExpectDocument {
    /// Findings before the run, as "CODE:severity": these must be there, and no other finding at or above `--fail-on` may be.
    pub validate: Vec<Located<String>>,
    /// States at the end, by name: "Online", "Online@N2", "Failed", "Online (wrong configuration)", "Online (wrong-file)".
    #[serde(rename = "final")]
    pub last: Entries<String>,
    /// States reached in time.
    pub by: Vec<Located<ByDocument>>,
    /// States that never occur.
    pub never: Vec<Located<NeverDocument>>,
    /// Answers to clients.
    pub client: Vec<Located<ClientExpectDocument>>,
    /// Interruptions of resources.
    pub outage: Vec<Located<OutageDocument>>,
    /// What happens to the estate's promises that cover the faults of the script: "kept" (each of them) or "broken" (one of them).
    pub promises: Field<String>,
    /// Windows events that a node logs.
    pub event: Vec<Located<EventDocument>>,
    /// The nodes that have a vote at the end, and `witness` if it has one.
    pub votes: Vec<Located<String>>,
    /// States of replicas.
    pub replica: Vec<Located<ReplicaExpectDocument>>,
    /// The worst loss of any failover that happens, or that an availability group waits for at the end: "none", "possible" or "unknown".
    pub data_loss: Field<String>,
    /// The estimate of that loss, in s.
    pub estimated_data_loss: Field<Quantity>,
}

/// The state of a replica.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ReplicaExpectDocument {
    /// The availability group.
    pub object: Field<String>,
    /// The node or the name of the replica.
    pub node: Field<String>,
    /// "PRIMARY", "SECONDARY" or "RESOLVING".
    pub role: Field<String>,
    /// "SYNCHRONIZED", "SYNCHRONIZING" or "NOT SYNCHRONIZING".
    pub synchronization_state: Field<String>,
    /// The moment at which it holds. Default: the end.
    pub at: Field<Quantity>,
}

/// A state reached in time.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ByDocument {
    /// A node, role or resource.
    pub object: Field<String>,
    /// Its state.
    pub state: Field<String>,
    /// The state begins at exactly this moment.
    pub at: Field<Quantity>,
    /// The state holds at this moment.
    pub within: Field<Quantity>,
    /// By how much the state may begin before or after `at`.
    pub tolerance: Field<Quantity>,
}

/// A state that never occurs.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct NeverDocument {
    /// A node, role or resource.
    pub object: Field<String>,
    /// The state.
    pub state: Field<String>,
}

/// The answer to a client's request of the script.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ClientExpectDocument {
    /// When the request was made.
    pub at: Field<Quantity>,
    /// By whom.
    pub client: Field<String>,
    /// "msdb" or "file-system", where several requests were made at that moment.
    pub store: Field<String>,
    /// "allowed", "denied-double-hop", "denied-dcom", "denied-permission", "unavailable", "wrong-store" or "missing-package".
    pub verdict: Field<String>,
    /// The connection: "ok", "denied-dcom" or "unavailable".
    pub connect: Field<String>,
    /// What a KDC of Windows does: "allowed", "not-asked", "refused", or the error of Kerberos, such as "KDC_ERR_BADOPTION".
    pub kdc: Field<String>,
}

/// An interruption of a resource.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct OutageDocument {
    /// The resource.
    pub object: Field<String>,
    /// When it begins. Without `from` there must be no interruption at all.
    pub from: Field<Quantity>,
    /// When it ends; without it, it lasts to the end.
    pub to: Field<Quantity>,
}

/// A Windows event.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct EventDocument {
    /// Its number, such as 1135.
    pub id: Field<u16>,
    /// The node that logs it.
    pub node: Field<String>,
    /// The earliest time. Default: the start.
    pub from: Field<Quantity>,
    /// The latest time. Default: the end.
    pub to: Field<Quantity>,
}

/// The point of the scenario.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct LessonDocument {
    /// One sentence.
    pub text: Field<String>,
}
