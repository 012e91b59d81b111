//! Adds the information from cluster logs: measured times, and a scenario for each recorded failover.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::check;
use callboard_check::finding::Severity;
use callboard_check::source::files::MemoryFiles;
use callboard_check::syntax::to_toml_string;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::record::RecordKind;
use callboard_sim::world::ResourceState;

use super::estate::ESTATE_FILE_NAME;
use super::inventory::{Fact, FactValue, Inventory};
use super::notes::Notes;
use super::read::log::{LoggedTimesAndMoves, RoleMove, TransitionDirection};
use super::record::ObjectKind;

/// The smallest tolerance for comparing a simulated time with a logged one. The tolerance is one second or 20
/// %, as in `docs/contributing/observed.md`.
const MIN_TOLERANCE_MS: u64 = 1_000;

pub(super) fn add_measured_times(
    history: &LoggedTimesAndMoves,
    inventory: &mut Inventory,
    notes: &mut Notes,
) {
    for ((name, direction), measured) in &history.start_and_stop_durations {
        let (at, value) = (
            format!("{}:{}", measured.file, measured.line),
            FactValue::Times(measured.shortest_ms, measured.longest_ms),
        );
        let key = match direction {
            TransitionDirection::Online => "online-time",
            TransitionDirection::Offline => "offline-time",
        };
        match inventory.get(ObjectKind::Resource, &[name]) {
            Some(_) => {
                inventory
                    .get_or_insert(ObjectKind::Resource, &[name], &at)
                    .facts
                    .insert(key.to_owned(), Fact { value, at });
            }
            None => {
                notes.push_skipped_input(
                    &at,
                    format!("`{key} = {value}` of `{name}`, which no file lists as a resource"),
                );
            }
        }
    }
}

/// Generates a scenario file for each role move in the cluster logs, and returns the file names.
pub(super) fn add_scenarios(
    history: &LoggedTimesAndMoves,
    files: &mut MemoryFiles,
    notes: &mut Notes,
) -> BTreeSet<String> {
    let estate = history.moves.first().and_then(|_| check::estate(files, ESTATE_FILE_NAME).estate);
    let mut scenarios_by_stem = BTreeMap::<String, BTreeMap<_, String>>::new();
    for role_move in &history.moves {
        let role: String = role_move.role.chars().filter(|c| c.is_alphanumeric()).take(40).collect();
        let stem = format!("failover-{}-{role}", role_move.time.strftime("%Y%m%d-%H%M%S")).to_lowercase();
        let name = format!("{stem}.toml");
        match estate.as_ref().and_then(|estate| build_move_scenario(role_move, estate, &name, files)) {
            Some(text) => {
                // Several logs can record the same move, which needs only one scenario.
                let identity =
                    [&role_move.role, &role_move.from_node, &role_move.to_node].map(|name| folded(name));
                scenarios_by_stem.entry(stem).or_default().insert(identity, text);
            }
            None => notes.push_skipped_input(
                &format!("{}:{}", role_move.file, role_move.line),
                format!(
                    "the move of `{}` to {}; it needs that node's log, and an estate that has both",
                    role_move.role, role_move.to_node
                ),
            ),
        }
    }
    let mut names = BTreeSet::new();
    for (stem, scenarios) in scenarios_by_stem {
        for (index, text) in scenarios.into_values().enumerate() {
            // The role's part of a stem has no hyphen, so a numbered name can't be that of another move.
            let name = if index == 0 { format!("{stem}.toml") } else { format!("{stem}-{}.toml", index + 1) };
            files.0.insert(name.clone(), text.into_bytes());
            names.insert(name);
        }
    }
    names
}

/// Builds the text of a scenario that replays one logged role move. Logged and simulated times both count
/// from the first resource start on the new node.
fn build_move_scenario(
    role_move: &RoleMove,
    estate: &Estate,
    name: &str,
    files: &MemoryFiles,
) -> Option<String> {
    let role = estate.groups.find(|role| same_name(&role.name, &role_move.role))?;
    let members = || estate.groups[role].resources.iter().map(|member| &estate.resources[*member]);
    let mut seen = BTreeSet::new();
    let starts: Vec<_> = role_move
        .resource_starts
        .iter()
        .filter(|(name, ..)| members().any(|member| member.name == *name) && seen.insert(name))
        .collect();
    let first = starts.iter().map(|(_, start, _)| *start).min()?;
    let title = format!(
        "{} goes from {} to {} as on {}",
        role_move.role,
        role_move.from_node,
        role_move.to_node,
        role_move.time.strftime("%Y-%m-%d %H:%M")
    );
    let [title, group, from, to, source] =
        [&title, &role_move.role, &role_move.from_node, &role_move.to_node, &role_move.file]
            .map(|text| to_toml_string(text));
    let mut text = format!(
        "# Recorded in {source}, line {}.\ntitle = {title}\nestate = \"{ESTATE_FILE_NAME}\"\n\n[[change.group]]\nname = {group}\nowner-node = {from}\n",
        role_move.line
    );
    // The address of the other subnet was the one in use.
    for member in members().filter(|member| {
        !member.starts_online
            && (seen.contains(&member.name)
                || matches!(member.kind, ResourceKind::IpAddress { .. }) && member.persistent_state)
    }) {
        text += &format!(
            "\n[[change.resource]]\nname = {}\nstate = \"Online\"\npersistent-state = 1\n",
            to_toml_string(&member.name)
        );
    }
    let step = if role_move.is_caused_by_node_down {
        format!("\"node-power-off\"\ntarget = {from}")
    } else {
        format!("\"move\"\ntarget = {group}\nto = {to}")
    };
    text += &format!("\n[[script]]\nat = \"0s\"\ndo = {step}\n");

    let with_draft = |wanted: &str| {
        if wanted == name {
            Ok(text.clone().into_bytes())
        } else {
            files.0.get(wanted).cloned().ok_or_else(String::new)
        }
    };
    let (report, rehearsal) = check::scenario(&with_draft, name);
    let begins = |what: &RecordKind| matches!(what, RecordKind::ResourceStateChanged { resource, to: ResourceState::OnlinePending, .. } if estate.resources[*resource].group == role);
    let arrival = rehearsal?
        .simulate()
        .trace
        .iter()
        .find(|record| begins(&record.what))
        .map_or(0, |record| record.at.0);
    let errors: BTreeSet<String> = report
        .findings
        .iter()
        .filter(|found| found.severity == Severity::Error)
        .map(|found| found.code.to_owned())
        .collect();
    text += &format!(
        "\n# In the order of the log: the first that is not met is where the record and the simulation part.\n[expect]\nvalidate = {}\nby = [\n",
        FactValue::List(errors.into_iter().collect())
    );
    for (resource, _, end) in starts {
        let (after, state) = (end.abs_diff(first), to_toml_string(&format!("Online@{}", role_move.to_node)));
        text += &format!(
            "    {{ object = {}, state = {state}, at = \"{}ms\", tolerance = \"{}ms\" }},\n",
            to_toml_string(resource),
            arrival + after,
            MIN_TOLERANCE_MS.max(after / 5)
        );
    }
    Some(text + "]\n")
}
