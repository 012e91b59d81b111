//! The keys of a scenario file. The doc comments become the descriptions in the JSON Schema.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::Deserialize;

use super::any_value::AnyValue;
use super::values::{Flag, Quantity, Side};
use crate::source::{Located, Place};
use crate::syntax::field::{Entries, Field};

/// A test of a cluster: an estate with optional overrides, a script of faults and commands, and the expected
/// results.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[schemars(transform = add_change_property)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ScenarioDocument {
    /// A short name for the scenario, such as "S01".
    pub(crate) id: Field<String>,
    /// The claim that the scenario tests, as a sentence that can be true or false. Required.
    pub(crate) title: Field<String>,
    /// The purposes of the scenario: "R" rehearsal, "P" pre-flight failure, "L" lesson. Not checked.
    pub(crate) uses: Vec<Located<String>>,
    /// The ids of the documented statements that the scenario demonstrates, such as "seed:059" or
    /// "tension:T1". `callboard rules --coverage` lists them.
    pub(crate) sources: Vec<Located<String>>,
    /// The estate file, an export or a folder of exports, relative to this file. Required, unless `run --estate`
    /// or `plan --scenarios` supplies the cluster.
    pub(crate) estate: Field<String>,
    /// The roles that the script is meant to hit, each with its owner node. If one runs elsewhere, the scenario is
    /// judged after a move to that node. Default: the owner nodes in `estate`.
    pub(crate) hit_roles: Entries<String>,
    /// The end of the simulation, where `final` is checked: at most 100 years. A bare number is milliseconds.
    /// Default: ten minutes after the last time that the script or an expectation names.
    pub(crate) horizon: Field<Quantity>,
    /// Overrides for keys of the estate, in this scenario only.
    #[serde(skip_deserializing)]
    pub(crate) change: EstateOverrides,
    /// The faults, commands and client requests to simulate.
    pub(crate) script: Vec<Located<ScriptDocument>>,
    /// Fixed outcomes for the simulation's random choices. All other choices take a typical value, or a
    /// random one with `--seed`. `callboard sweep` writes them into a counterexample.
    pub(crate) choice: Vec<Located<ChoiceDocument>>,
    /// The results that the scenario expects.
    pub(crate) expect: ExpectDocument,
    /// The takeaway of the scenario, shown with its result.
    pub(crate) lesson: LessonDocument,
}

/// Adds the key `change` (a scenario's overrides of its estate) to the JSON Schema. The derive skips that
/// key, because it is removed from the parsed TOML before deserialization.
fn add_change_property(schema: &mut Schema) {
    if let Some(properties) = schema.get_mut("properties").and_then(|properties| properties.as_object_mut()) {
        properties.insert(
            "change".to_owned(),
            EstateOverrides::json_schema(&mut SchemaGenerator::default()).into(),
        );
    }
}

impl ExpectDocument {
    /// Returns the source location of each expected result of a scenario, in the order in which they are
    /// evaluated.
    pub(crate) fn expectation_locations(&self) -> Vec<Place> {
        fn list_item_locations<T>(list: &[Located<T>]) -> impl Iterator<Item = Place> {
            list.iter().map(|item| item.place)
        }
        let clients = |is_timed: bool| {
            self.client.iter().filter(move |one| one.value.at.0.is_some() == is_timed).map(|one| one.place)
        };
        list_item_locations(&self.downtime)
            .chain(list_item_locations(&self.works))
            .chain(clients(false))
            .chain(self.verdict.place())
            .chain(self.last.0.iter().map(|(name, _)| name.place))
            .chain(list_item_locations(&self.by))
            .chain(list_item_locations(&self.never))
            .chain(clients(true))
            .chain(list_item_locations(&self.outage))
            .chain(list_item_locations(&self.event))
            .chain(self.votes.first().map(|first| first.place))
            .chain(list_item_locations(&self.replica))
            .chain(self.data_loss.place().or(self.estimated_data_loss.place()))
            .chain(self.promises.place())
            .collect()
    }
}

impl ScenarioDocument {
    /// Whether the scenario has a script, or an expectation that only a simulation can check.
    pub(crate) fn needs_simulation(&self) -> bool {
        !self.script.is_empty() || !self.expect.expectation_locations().is_empty()
    }
}

/// The schema of `[change]`, which overrides keys of the estate. Entries merge by `name` (files and folders
/// by `path`). `remove = true` deletes an entry, and `unset = ["key"]` deletes keys.
#[derive(Debug, Clone, Default)]
pub(crate) struct EstateOverrides;

impl JsonSchema for EstateOverrides {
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

/// One step of the script: a time, a verb, its target and its arguments.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct ScriptDocument {
    /// The time of the step, since the start. A bare number is milliseconds. Default: once the cluster is stable
    /// after the step above, or 0 for the first step.
    pub(crate) at: Field<Quantity>,
    /// The fault, command or request, such as `lose`: any verb of `what-if`. Required.
    #[serde(rename = "do")]
    pub(crate) verb: Field<String>,
    /// The name or path of the node, role, resource or other object that the script step acts on.
    pub(crate) target: Field<String>,
    /// Several targets, in place of `target`. They are hit at the same moment; `patch` takes them in turn.
    pub(crate) targets: Vec<Located<String>>,
    /// The destination node (`move`, `drain`, `failover`).
    pub(crate) to: Field<String>,
    /// The variant of the verb: "cluster-service" (default) or "shutdown" for `node-stop`; "normal"
    /// (default), "force-quorum", "prevent-quorum" or "clear-quarantine" for `node-start`; "one-way" for
    /// `network-cut`.
    pub(crate) how: Field<String>,
    /// The node on which the verb acts (`service-kill`, `service-hang`, `package-run` without a resource,
    /// `file-edit` of a local file, `disk-path-loss`, `service-start`), or the node of a replica (`resume`,
    /// `set`).
    pub(crate) node: Field<String>,
    /// A registry key relative to HKEY_LOCAL_MACHINE (`registry-edit`, `checkpoint-add`,
    /// `checkpoint-remove`).
    pub(crate) key: Field<String>,
    /// The name of a registry value (`registry-edit`). Default: the key's default value.
    pub(crate) value_name: Field<String>,
    /// The new data of a registry value; without it the value is deleted (`registry-edit`).
    pub(crate) data: Field<String>,
    /// A file with the new content, relative to this file; without it the target is deleted (`file-edit`).
    pub(crate) from: Field<String>,
    /// The name of an SSIS package (`package-run`, `client-list`, `client-load`, `client-save`).
    pub(crate) package: Field<String>,
    /// How long a package runs (`package-run`), or a fault lasts; without it a fault lasts to the end.
    pub(crate) lasts: Field<Quantity>,
    /// The package store: "msdb" or "file-system" (`client-list`, `client-load`, `client-save`).
    pub(crate) store: Field<String>,
    /// The two sides between which the network is cut or restored, each a node, a site or a list of them
    /// (`network-cut`, `network-heal`).
    pub(crate) between: Field<Vec<Located<Side>>>,
    /// The only cluster network that the step cuts or restores (`network-cut`, `network-heal`).
    pub(crate) on: Field<String>,
    /// Whether drained roles return: "no", "immediate" or "policy" (`resume`). Default: the assumption
    /// `resume-failback`.
    pub(crate) failback: Field<String>,
    /// Whether roles that cannot move are stopped (`drain`).
    pub(crate) force: Field<bool>,
    /// The estate key to change on the running cluster (`set`).
    pub(crate) property: Field<String>,
    /// The property's new value, as an estate would state it (`set`).
    pub(crate) value: Field<AnyValue>,
    /// The cluster's local time, such as "22:30" (`clock`).
    pub(crate) time_of_day: Field<String>,
    /// Whether the failover is forced, as with FORCE_FAILOVER_ALLOW_DATA_LOSS (`failover`).
    pub(crate) allow_data_loss: Field<Flag>,
    /// The verb of the fault that ends, such as "disk-path-loss" (`repair`).
    pub(crate) fault: Field<String>,
}

/// A fixed outcome for one random choice of the simulation.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct ChoiceDocument {
    /// The position of this random choice among all random choices of the simulation, from 0.
    pub(crate) number: Field<u32>,
    /// The kind of random choice: "placement", "tie-breaker-vote", "online-time", "offline-time",
    /// "node-boot", "heartbeat-phase", "failover", "restart" or "manual-restart". The entry is ignored if the
    /// simulation makes another kind of choice at the position `number`.
    pub(crate) what: Field<String>,
    /// The outcome to force on the random choice. For the choice of a node or vote, the index of the option,
    /// from 0. For a time, milliseconds. For an exponentially distributed time, its quantile in millionths.
    pub(crate) takes: Field<u32>,
}

/// The results that the scenario expects.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct ExpectDocument {
    /// The expected findings of validation, as "CODE:severity" or "CODE". Any other finding at or above
    /// `--fail-on` fails the scenario.
    pub(crate) validate: Vec<Located<String>>,
    /// The findings that may be present or not, as "CODE", or "CODE: NAME" for one object.
    pub(crate) tolerate: Vec<Located<String>>,
    /// Limits for the downtime that `what-if` shows, in the worst random outcome. Online but not working counts as
    /// down.
    pub(crate) downtime: Vec<Located<DowntimeDocument>>,
    /// The roles and resources that must work at the end of every random outcome, after any downtime.
    pub(crate) works: Vec<Located<String>>,
    /// The answer of `what-if` to the same steps: "yes", which includes YES, BUT, or "no".
    pub(crate) verdict: Field<String>,
    /// The expected final states of nodes, roles and resources, by name: "Online", "Online@N2", "Failed",
    /// "Online (wrong configuration)", "Online (wrong-file)".
    #[serde(rename = "final")]
    pub(crate) last: Entries<String>,
    /// The expected states of nodes, roles and resources that must begin at, or hold at, a given time.
    pub(crate) by: Vec<Located<TimedStateDocument>>,
    /// The states that nodes, roles and resources must never have for longer than an instant.
    pub(crate) never: Vec<Located<ForbiddenStateDocument>>,
    /// The expected answers to client requests of the script.
    pub(crate) client: Vec<Located<ClientExpectDocument>>,
    /// The expected interruptions of resources.
    pub(crate) outage: Vec<Located<OutageDocument>>,
    /// Whether the estate's promises for the script's faults are all "kept", or one is "broken". Their time
    /// limits count from the last fault. The expectation fails if no promise applies to those faults.
    pub(crate) promises: Field<String>,
    /// Windows events or SQL Server messages that a node must log.
    pub(crate) event: Vec<Located<EventDocument>>,
    /// The nodes that must have a quorum vote at the end, and `witness` if it must have one. No others may.
    pub(crate) votes: Vec<Located<String>>,
    /// The expected states of availability group replicas.
    pub(crate) replica: Vec<Located<ReplicaExpectDocument>>,
    /// The worst expected data loss of any availability group failover, including one that is still pending
    /// when the simulation ends: "none", "possible" or "unknown".
    pub(crate) data_loss: Field<String>,
    /// The expected estimate of the data that a failover may lose, in s. It must match exactly.
    pub(crate) estimated_data_loss: Field<Quantity>,
}

/// A limit for the downtime of a role or a resource.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct DowntimeDocument {
    /// The role or resource. If both have this name, the role.
    pub(crate) object: Field<String>,
    /// The longest acceptable total of its outages, with redo, such as "60s". It needs a unit.
    pub(crate) at_most: Field<Quantity>,
}

/// The expected role or synchronization state of a replica, or both.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct ReplicaExpectDocument {
    /// The name of the availability group.
    pub(crate) object: Field<String>,
    /// The replica to check, given by its node or by its server name.
    pub(crate) node: Field<String>,
    /// The expected role of the replica: "PRIMARY", "SECONDARY" or "RESOLVING".
    pub(crate) role: Field<String>,
    /// The expected state of the replica: "SYNCHRONIZED", "SYNCHRONIZING" or "NOT SYNCHRONIZING".
    pub(crate) synchronization_state: Field<String>,
    /// The time at which the replica is checked. Default: the end.
    pub(crate) at: Field<Quantity>,
}

/// An expected state of a node, role or resource that must begin at a given time (`at`), or hold at it
/// (`within`).
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
#[schemars(rename = "ByDocument")]
pub(crate) struct TimedStateDocument {
    /// The node, role or resource to check.
    pub(crate) object: Field<String>,
    /// The expected state, such as `Online@N2`.
    pub(crate) state: Field<String>,
    /// The exact time at which the state must begin.
    pub(crate) at: Field<Quantity>,
    /// The time at which the state must hold.
    pub(crate) within: Field<Quantity>,
    /// The tolerance for `at`: how much earlier or later the expected state may begin.
    pub(crate) tolerance: Field<Quantity>,
}

/// A state that a node, role or resource must never have for longer than an instant.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
#[schemars(rename = "NeverDocument")]
pub(crate) struct ForbiddenStateDocument {
    /// The node, role or resource to check.
    pub(crate) object: Field<String>,
    /// The state that must not occur, such as `Failed`.
    pub(crate) state: Field<String>,
}

/// The expected answer to a client request of the script.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct ClientExpectDocument {
    /// The time of the client's request. Default: its last request to `store` or, if the script has none, one at
    /// the end.
    pub(crate) at: Field<Quantity>,
    /// The kind of request, without `at`: "list" (default), "load" or "save".
    pub(crate) request: Field<String>,
    /// The client that makes the request.
    pub(crate) client: Field<String>,
    /// The SSIS package store, "msdb" or "file-system", of the client request to check, if the client makes
    /// several at the same time. If several match, the first counts.
    pub(crate) store: Field<String>,
    /// The expected answer: "allowed", "denied-double-hop", "denied-dcom", "denied-permission",
    /// "denied-logon", "unavailable", "wrong-store" or "missing-package".
    pub(crate) verdict: Field<String>,
    /// The expected result of connecting to the SSIS service: "ok", "denied-dcom" or "unavailable".
    pub(crate) connect: Field<String>,
    /// The expected answer of a Windows KDC: "allowed", "not-asked", "refused", or a Kerberos error such as
    /// "KDC_ERR_BADOPTION".
    pub(crate) kdc: Field<String>,
}

/// An expected interruption of a resource.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct OutageDocument {
    /// The resource that is interrupted.
    pub(crate) object: Field<String>,
    /// The exact time at which the resource's outage must begin. Default: there must be no outage at all.
    pub(crate) from: Field<Quantity>,
    /// The exact time at which the resource's outage must end. Default: the outage must last to the end of
    /// the simulation.
    pub(crate) to: Field<Quantity>,
}

/// A Windows event or SQL Server message that a node must log.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct EventDocument {
    /// The event ID, such as 1135.
    pub(crate) id: Field<u16>,
    /// The node that must log the event.
    pub(crate) node: Field<String>,
    /// The earliest time at which the event may be logged. Default: the start.
    pub(crate) from: Field<Quantity>,
    /// The latest time at which the event may be logged. Default: the end.
    pub(crate) to: Field<Quantity>,
}

/// The takeaway of the scenario, shown with its result.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct LessonDocument {
    /// The takeaway of the scenario, in one sentence.
    pub(crate) text: Field<String>,
}
