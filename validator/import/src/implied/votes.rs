//! The witness, and what the current votes tell about dynamic quorum.

use callboard_check::words::names::same_name;
use callboard_check::words::resource_types::ResourceType;

use super::Draft;
use crate::estate::CORE_GROUP;
use crate::inventory::{Fact, FactValue, Inventory, InventoryObject};
use crate::notes::Notes;
use crate::record::{ObjectKind, is_guid};
use crate::views::{MEMBER_STATE_PROPERTY, WITNESS_TYPE_PROPERTY, witness_type};

/// Whether dynamic quorum has taken the vote of a node that runs.
pub(crate) fn has_lost_its_vote(node: &InventoryObject) -> bool {
    node.number_fact("node-weight") != Some(0)
        && node.number_fact("DynamicWeight") == Some(0)
        && matches!(node.text_fact("State"), None | Some("Up" | "Paused"))
}

/// Puts a witness that no list of resources has into the core group, where every witness is.
pub(super) fn place_witness(inventory: &mut Inventory, notes: &mut Notes) {
    name_witness_after_its_type(inventory);
    let Some(cluster) = inventory.cluster().cloned() else { return };
    // A registry export that is cut off has only the id.
    let Some(name) = cluster.text_fact("QuorumResource").filter(|name| !is_guid(name)) else { return };
    let witness = inventory.get(ObjectKind::Resource, &[name]);
    if witness.is_some_and(|witness| witness.has_fact("group"))
        || inventory.fully_listed_kinds.contains(&ObjectKind::Resource)
    {
        return;
    }
    let stated_type = witness.and_then(|witness| witness.text_fact("type")).map(str::to_owned);
    let kind = stated_type.as_deref().or(cluster.text_fact(WITNESS_TYPE_PROPERTY));
    let kind = kind.or_else(|| witness_type(name).map(ResourceType::name)).unwrap_or_else(|| {
        notes.push_assumption(format!(
            "the witness `{name}` is a file share; the output of Get-ClusterResource tells"
        ));
        ResourceType::FileShareWitness.name()
    });
    let is_core = |role: &&InventoryObject| {
        role.number_fact("GroupType") == Some(1) || same_name(role.name(), CORE_GROUP)
    };
    let core = inventory.objects_of_kind(ObjectKind::Group).into_iter().find(is_core).cloned();
    let role = core.as_ref().map_or(CORE_GROUP, InventoryObject::name);
    // A role is Online only if all its resources are.
    let state = core.as_ref().and_then(|core| core.text_fact("State")).filter(|state| *state == "Online");
    let at = &cluster.facts["QuorumResource"].at;
    Draft::new(inventory, ObjectKind::Group, role, at);
    Draft::new(inventory, ObjectKind::Resource, name, at)
        .text("group", role)
        .text("type", kind)
        .text("State", state)
        .defaults(&["depends-on", "possible-owners"]);
}

/// Gives a name to a witness of which only the quorum type tells, as with `Get-DbaWsfcCluster`.
fn name_witness_after_its_type(inventory: &mut Inventory) {
    let kind = inventory.cluster().and_then(|cluster| cluster.facts.get(WITNESS_TYPE_PROPERTY)).cloned();
    if let Some(kind) = kind.filter(|_| !inventory.listed_object_kinds.contains(&ObjectKind::Resource)) {
        inventory.fill(ObjectKind::Cluster, &[], "QuorumResource", kind);
    }
}

/// Compares the current votes with those that the simulation would assign.
pub(super) fn settle_dynamic_quorum(inventory: &mut Inventory, notes: &mut Notes) {
    let Some(votes) = CurrentVotes::of(inventory) else { return };
    if votes.leave_out_a_needed_witness() {
        doubt_witness(inventory, &votes.at, notes);
    }
    let is_from_sql_server =
        inventory.objects_of_kind(ObjectKind::Node).iter().any(|node| node.has_fact(MEMBER_STATE_PROPERTY));
    if let Some(is_on) = votes.show_dynamic_quorum().filter(|_| is_from_sql_server) {
        let fact = Fact { value: FactValue::Number(is_on.into()), at: votes.at };
        inventory.fill(ObjectKind::Cluster, &[], "dynamic-quorum", fact);
    }
}

/// Makes the state of the witness unknown, because the cluster does not count on it although it looks well.
fn doubt_witness(inventory: &mut Inventory, at: &str, notes: &mut Notes) {
    let Some(witness) = witness(inventory).filter(|witness| witness.text_fact("State") == Some("Online"))
    else {
        return;
    };
    let name = witness.name().to_owned();
    let text = format!(
        "the witness `{name}` is Online but has no vote, although the nodes need it; check that every node reaches it"
    );
    notes.push_unreliable_data_finding(at, text);
    inventory.get_or_insert(ObjectKind::Resource, &[&name], at).facts.remove("State");
}

fn witness(inventory: &Inventory) -> Option<&InventoryObject> {
    inventory.get(ObjectKind::Resource, &[inventory.cluster()?.text_fact("QuorumResource")?])
}

/// The votes at the time of the export, of the nodes that may have one.
struct CurrentVotes {
    at: String,
    /// For each node, whether it runs and whether it has its vote.
    nodes: Vec<(bool, bool)>,
    /// Whether the witness runs and whether it has its vote; `None` without a witness.
    witness: Option<(bool, bool)>,
}

impl CurrentVotes {
    /// Returns `None` unless the files have every vote.
    fn of(inventory: &Inventory) -> Option<CurrentVotes> {
        let cluster = inventory.cluster().filter(|cluster| {
            inventory.listed_object_kinds.contains(&ObjectKind::Node)
                && cluster.has_fact("QuorumResource")
                && cluster.text_fact("QuorumType").is_none()
        })?;
        let mut voters = inventory.objects_of_kind(ObjectKind::Node);
        voters.retain(|node| node.number_fact("node-weight") != Some(0));
        let vote = |node: &&InventoryObject| {
            Some((node.text_fact("State")? != "Down", node.number_fact("DynamicWeight")? != 0))
        };
        let witness = match witness(inventory) {
            Some(witness) => Some((
                witness.text_fact("State")? == "Online",
                cluster.number_fact("WitnessDynamicWeight")? != 0,
            )),
            None => None,
        };
        Some(CurrentVotes {
            nodes: voters.iter().map(vote).collect::<Option<_>>()?,
            at: voters.first()?.facts["DynamicWeight"].at.clone(),
            witness,
        })
    }

    /// Whether the witness has no vote although the number of running nodes is even.
    fn leave_out_a_needed_witness(&self) -> bool {
        let running = self.nodes.iter().filter(|(runs, _)| *runs).count();
        self.witness == Some((true, false)) && running > 0 && running.is_multiple_of(2)
    }

    /// Returns whether dynamic quorum is on; `None` if the votes would be the same without it. It keeps the
    /// total odd, and takes the votes of those that have left, down to three (`wsfc:W-Q-05`, `W-Q-12`).
    fn show_dynamic_quorum(&self) -> Option<bool> {
        let all = || self.nodes.iter().chain(&self.witness);
        if all().any(|(_, votes)| !votes) {
            return Some(true);
        }
        let keeps_three = all().count() == 3 && self.witness.is_some_and(|(runs, _)| runs);
        (all().count().is_multiple_of(2) || !keeps_three && all().any(|(runs, _)| !runs)).then_some(false)
    }
}
