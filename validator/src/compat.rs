//! Released names of methods that have been renamed. Other old names stand in `renamed!` at the foot of
//! their file.

#![cfg(not(no_old_names))]

use callboard_sim::model::ids::NodeId;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::Timing;
use callboard_sim::model::version::{SqlVersion, SsisReleaseNames};
use callboard_sim::renamed_methods;
use callboard_sim::run::Run;

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::registry_export::RegistryExport;
use crate::change::{ClusterDescription, Kind, LiveCluster, Refusal, Registry, Setting, Value, Volume};
use crate::check::LoadedScenario;
use crate::document::scenario::ScenarioDocument;
use crate::document::values::TimeDistribution;
use crate::finding::suggestion::Edit;
use crate::finding::{Finding, Report};
use crate::reader::Reader;
use crate::source::{Place, SourceId};
use crate::survey::registry::{CheckpointFacts, RegistryValue};
use crate::survey::rights::Rights;
use crate::survey::script::Script;
use crate::survey::ssis::ConfigurationPathValue;
use crate::survey::{ClientFacts, Survey};
use crate::syntax::Complaint;
use crate::syntax::tree::Tree;
use crate::words::resource_types::ResourceType;

renamed_methods! {
    CheckpointFacts { with_key(self: &Self, key: &str) -> Option<Edit> = edit_to_change_key; }
    ClientFacts { is_meant_by(self: &Self, name: &str) -> bool = matches_principal; }
    ClusterDescription {
        contents(self: &Self, volume: &Volume) -> Vec<Setting> = file_and_folder_settings;
        content(self: &Self, setting: &Setting) -> Option<Value> = file_or_folder_value;
        reduced_for(self: &Self, other: &ClusterDescription) -> ClusterDescription = without_unneeded_secrets;
        with_keys_of(self: Self, estates: &[&ClusterDescription]) -> ClusterDescription
            = with_relevant_registry_keys;
    }
    Edit {
        of_resource(resource: usize, key: &'static str, text: impl Into<String>) -> Edit = set_resource_key;
    }
    Finding {
        also(self: &mut Self, place: impl Into<Option<Place>>, label: impl Into<String>) -> &mut Self
            = add_related;
    }
    Kind { word(self: Self) -> &'static str = display_name; }
    LiveCluster {
        knows(self: &Self, setting: &Setting) -> bool = is_known;
        spare(self: &Self) -> &ClusterDescription = addable_objects;
        placed_like(self: &Self, other: &LiveCluster) -> Result<LiveCluster, Refusal> = with_owner_nodes_from;
        annotate_like(self: &mut Self, other: &ClusterDescription) -> Result<(), Refusal>
            = copy_annotations_from;
        order(self: &mut Self, action: &Action) -> Result<(), Refusal> = start_action;
        reach(self: &Self, name: &str) -> Result<NodeId, Refusal> = require_powered_on;
    }
    LoadedScenario { play(self: &Self) -> Run = simulate; }
    Reader<'a> {
        complain(self: &mut Self, complaints: Vec<Complaint>) = report_complaints;
        text(self: &mut Self, name: &str, asked_at: Option<Place>) -> Option<SourceId> = load_text;
        toml(self: &mut Self, name: &str, asked_at: Option<Place>) -> Option<Tree> = load_toml;
        registry(self: &mut Self, name: &str, asked_at: Option<Place>) -> Option<RegistryExport>
            = load_registry_export;
        configuration(self: &mut Self, name: &str, asked_at: Option<Place>) -> Option<ConfigurationFile>
            = load_ssis_configuration;
    }
    Registry { has_values_of(self: &Self, other: &Registry) -> bool = has_same_values; }
    RegistryValue { is(self: &Self, key: &str, name: &str) -> bool = has_key_and_name; }
    Report { take_in(self: &mut Self, other: Report) = merge; }
    Rights {
        lists_and_writes(self: Self) -> bool = can_list_and_write;
        lacking(self: Self) -> &'static str = describe_missing;
        is_for(name: &str, account: &str) -> bool = entry_applies_to;
    }
    ScenarioDocument { wants_run(self: &Self) -> bool = needs_simulation; }
    Survey {
        service_on_owners(self: &Self, resource: usize) -> Vec<(usize, usize)> = installations_on_owners;
        installed(self: &Self, service: &str) -> &[(usize, usize)] = installations_of;
        stand_alone_entry(self: &Self, node: usize) -> Option<&RegistryValue> = unclustered_ssis_path_value;
        after(self: &Self, script: &Script) -> Survey = with_script_applied;
        no_disk_has(self: &Self, path: &str) -> String = describe_missing_volume;
        sql_for(self: &Self, ssis: usize) -> Option<usize> = sql_server_for_ssis;
        sql_named_for(self: &Self, ssis: usize) -> Vec<usize> = configured_sql_servers;
        configuration_entries(version: SqlVersion) -> [(String, String); 2] = configuration_path_entries;
        configuration_values(self: &Self, ssis: usize, version: SqlVersion) -> Vec<ConfigurationPathValue<'_>>
            = configuration_path_values;
        entries_elsewhere(self: &Self, node: usize, key: &str) -> Vec<(&RegistryValue, &'static str)>
            = misplaced_path_values;
        is_default_configuration_file(path: &str) -> Option<&'static SsisReleaseNames>
            = release_of_default_file;
        saved_copy(self: &Self, ssis: usize, version: SqlVersion) -> Option<&RegistryValue>
            = checkpointed_path_value;
        copy_without_entry(self: &Self, ssis: usize, version: SqlVersion) -> Option<&CheckpointFacts>
            = checkpoint_without_path_value;
        stated_users(self: &Self) -> impl Iterator<Item = &ClientFacts> = clients_with_explicit_user;
        third_computers(self: &Self) -> String = describe_client_computers;
        of_kind(self: &Self, kind: ResourceType) -> impl Iterator<Item = usize> = resources_of_type;
        hosts_of(self: &Self, group: usize) -> &[usize] = possible_owners_of_role;
        may_run_on(self: &Self, resource: usize) -> String = describe_possible_owners;
        is_sound(self: &Self) -> bool = is_structurally_valid;
        states_capacity(self: &Self) -> bool = has_capacity_and_load;
    }
    TimeDistribution { rate(self: &Self) -> Option<Timing> = to_failure_or_repair_time; }
    Value { means(self: &Self, other: &Value) -> bool = is_equivalent_to; }
}
