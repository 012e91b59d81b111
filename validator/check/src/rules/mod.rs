//! The validation rules. Each has a source file, a Markdown page and an entry in [`RULES`].

#[macro_use]
pub mod rule;

mod adapter_failed;
mod agent_stopped;
mod ambiguous_name;
mod another_second_hop;
mod backups_end_at_failover;
mod builds_differ;
mod change_waits_for_restart;
mod client_bypasses_listener;
mod client_misses_clustered_ssis;
mod client_on_server;
mod clients_may_be_refused;
mod cluster_holds_unused_disks;
mod cluster_service_not_automatic;
mod clustered_service_starts_by_itself;
mod clustered_ssis_service;
mod configuration_file_denied;
mod configuration_file_off_group_disk;
mod configuration_key_not_replicated;
mod configurations_differ;
mod database_disk_may_be_absent;
mod database_disk_not_required;
mod database_settings_stay_behind;
mod database_suspect;
mod dependency_fix;
mod deprecated_service;
mod disk_not_required;
mod disks_outside_the_role;
mod double_hop;
mod duplicate_address;
mod duplicate_dns_name;
mod duplicate_drive_letter;
mod duplicate_netbios_name;
mod duplicate_probe_port;
mod duplicate_spn;
mod endpoint_certificate_expiring;
mod failback_without_sense;
mod failed_expectation;
mod failover_budget_below_drill;
mod failures_do_not_count;
mod files_on_the_sql_disk;
mod folder_rights_missing;
mod foreign_service_name;
mod group_with_one_host;
mod group_without_database;
mod group_without_host;
mod impossible_dependency;
mod instance_in_the_connect_box;
mod invalid_address;
mod key_shared_by_resources;
mod lapsed_acknowledgement;
mod later_release;
mod lease_outlasts_heartbeats;
mod local_account;
mod log_not_backed_up;
mod log_room_short;
mod log_waits_for_no_reader;
mod long_computer_name;
mod long_transaction;
mod misleading_expectation;
mod misplaced_key;
mod missing_key;
mod misspelt_checkpoint_key;
mod mixed_releases;
mod modes_contradict_promise;
mod mount_point_without_root_disk;
mod name_misleads_clients;
mod needed_job_disabled;
mod needed_object_differs;
mod never_brought_online;
mod no_automatic_partner;
mod no_automatic_recovery;
mod no_name_of_its_own;
mod no_network_name_for_clients;
mod no_replica_for_backups;
mod no_room_on_the_survivor;
mod node_needs_a_licence;
mod node_not_up;
mod not_modelled;
mod not_the_selected_group;
mod one_node_cluster;
mod other_objects_differ;
mod oversized_file;
mod own_resource_in_core_group;
mod owner_cannot_run_ssis;
mod owners_set_by_hand;
mod package_disk_not_required;
mod packages_folder_missing;
mod pending_timeout_is_capped;
mod placement_contradicts_layout;
mod preferred_owner_cannot_own;
mod probe_port_not_read;
pub mod problem_in_export;
mod quorum_lost_by_planned_fault;
mod refused_checkpoint;
mod refused_step;
mod registry_copies_disagree;
mod registry_differs_between_nodes;
mod registry_entry_misses_file;
mod registry_export_syntax;
mod rejected_replica;
mod remote_client_without_dcom;
mod replica_accounts_differ;
mod replica_cannot_reconnect;
mod replica_cannot_restart;
mod replica_not_started_at_boot;
mod required_provider_missing;
mod resource_not_online;
mod restart_pending;
mod retry_before_restart_period;
mod role_without_usable_address;
mod routing_ends_at_failover;
mod same_subnet_tolerates_more;
mod server_name_is_not_virtual;
mod service_accounts_differ;
mod service_cannot_start;
mod service_not_installed;
mod service_starts_by_itself;
mod setup_dependency_missing;
mod side_service_fails_the_role_over;
mod spn_on_wrong_account;
mod sql_server_not_required;
mod sql_server_rather_than_agent;
mod sql_server_without_disk;
mod ssis_fails_sql_server_over;
mod ssis_not_installed_on_node;
mod start_order_across_groups;
mod store_path_is_not_shared;
mod system_lacks_permissions;
mod toml_syntax;
mod too_many_to_keep_apart;
mod two_services_one_node;
mod undecodable_bytes;
mod unfit_distributed_name;
mod unfit_witness;
mod unknown_key;
mod unknown_name;
mod unreachable_in_the_cloud;
mod unreadable_configuration;
mod unreadable_file;
mod use_network_name_without_name;
mod version_skew;
mod volume_smaller;
mod wording;
mod wrong_resource_type;
mod wrong_value;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use rule::{Check, Implication, Rule};

use crate::finding::{Finding, Severity};

/// All validation rules, grouped by code prefix and sorted by code. Codes are permanent: a retired rule keeps
/// its entry and is marked retired.
pub static RULES: &[&Rule] = &[
    &clustered_ssis_service::RULE,
    &ssis_not_installed_on_node::RULE,
    &placement_contradicts_layout::RULE,
    &wrong_resource_type::RULE,
    &owner_cannot_run_ssis::RULE,
    &sql_server_not_required::RULE,
    &package_disk_not_required::RULE,
    &start_order_across_groups::RULE,
    &foreign_service_name::RULE,
    &configuration_key_not_replicated::RULE,
    &misspelt_checkpoint_key::RULE,
    &configuration_file_off_group_disk::RULE,
    &packages_folder_missing::RULE,
    &folder_rights_missing::RULE,
    &server_name_is_not_virtual::RULE,
    &store_path_is_not_shared::RULE,
    &registry_entry_misses_file::RULE,
    &registry_copies_disagree::RULE,
    &never_brought_online::RULE,
    &remote_client_without_dcom::RULE,
    &unreadable_configuration::RULE,
    &version_skew::RULE,
    &two_services_one_node::RULE,
    &not_the_selected_group::RULE,
    &change_waits_for_restart::RULE,
    &no_network_name_for_clients::RULE,
    &no_name_of_its_own::RULE,
    &sql_server_rather_than_agent::RULE,
    &files_on_the_sql_disk::RULE,
    &instance_in_the_connect_box::RULE,
    &local_account::RULE,
    &configurations_differ::RULE,
    &node_needs_a_licence::RULE,
    &deprecated_service::RULE,
    &service_starts_by_itself::RULE,
    &service_accounts_differ::RULE,
    &configuration_file_denied::RULE,
    &client_misses_clustered_ssis::RULE,
    &double_hop::RULE,
    &another_second_hop::RULE,
    &client_on_server::RULE,
    &duplicate_spn::RULE,
    &spn_on_wrong_account::RULE,
    &impossible_dependency::RULE,
    &group_without_host::RULE,
    &group_with_one_host::RULE,
    &ssis_fails_sql_server_over::RULE,
    &failover_budget_below_drill::RULE,
    &failback_without_sense::RULE,
    &quorum_lost_by_planned_fault::RULE,
    &no_room_on_the_survivor::RULE,
    &one_node_cluster::RULE,
    &not_modelled::RULE,
    &ambiguous_name::RULE,
    &same_subnet_tolerates_more::RULE,
    &pending_timeout_is_capped::RULE,
    &retry_before_restart_period::RULE,
    &preferred_owner_cannot_own::RULE,
    &required_provider_missing::RULE,
    &unfit_witness::RULE,
    &too_many_to_keep_apart::RULE,
    &refused_checkpoint::RULE,
    &use_network_name_without_name::RULE,
    &service_not_installed::RULE,
    &clustered_service_starts_by_itself::RULE,
    &failures_do_not_count::RULE,
    &lease_outlasts_heartbeats::RULE,
    &key_shared_by_resources::RULE,
    &own_resource_in_core_group::RULE,
    &disks_outside_the_role::RULE,
    &role_without_usable_address::RULE,
    &registry_differs_between_nodes::RULE,
    &side_service_fails_the_role_over::RULE,
    &invalid_address::RULE,
    &duplicate_address::RULE,
    &duplicate_drive_letter::RULE,
    &duplicate_dns_name::RULE,
    &sql_server_without_disk::RULE,
    &disk_not_required::RULE,
    &mount_point_without_root_disk::RULE,
    &cluster_service_not_automatic::RULE,
    &node_not_up::RULE,
    &resource_not_online::RULE,
    &problem_in_export::RULE,
    &no_automatic_partner::RULE,
    &system_lacks_permissions::RULE,
    &owners_set_by_hand::RULE,
    &replica_accounts_differ::RULE,
    &modes_contradict_promise::RULE,
    &rejected_replica::RULE,
    &replica_not_started_at_boot::RULE,
    &mixed_releases::RULE,
    &unreachable_in_the_cloud::RULE,
    &unfit_distributed_name::RULE,
    &probe_port_not_read::RULE,
    &duplicate_netbios_name::RULE,
    &long_computer_name::RULE,
    &duplicate_probe_port::RULE,
    &needed_object_differs::RULE,
    &needed_job_disabled::RULE,
    &other_objects_differ::RULE,
    &client_bypasses_listener::RULE,
    &no_replica_for_backups::RULE,
    &routing_ends_at_failover::RULE,
    &service_cannot_start::RULE,
    &replica_cannot_restart::RULE,
    &database_disk_may_be_absent::RULE,
    &database_disk_not_required::RULE,
    &clients_may_be_refused::RULE,
    &builds_differ::RULE,
    &backups_end_at_failover::RULE,
    &database_settings_stay_behind::RULE,
    &cluster_holds_unused_disks::RULE,
    &adapter_failed::RULE,
    &restart_pending::RULE,
    &agent_stopped::RULE,
    &log_not_backed_up::RULE,
    &replica_cannot_reconnect::RULE,
    &endpoint_certificate_expiring::RULE,
    &database_suspect::RULE,
    &long_transaction::RULE,
    &no_automatic_recovery::RULE,
    &setup_dependency_missing::RULE,
    &name_misleads_clients::RULE,
    &group_without_database::RULE,
    &log_waits_for_no_reader::RULE,
    &log_room_short::RULE,
    &volume_smaller::RULE,
    &toml_syntax::RULE,
    &unknown_key::RULE,
    &wrong_value::RULE,
    &undecodable_bytes::RULE,
    &missing_key::RULE,
    &unknown_name::RULE,
    &unreadable_file::RULE,
    &oversized_file::RULE,
    &registry_export_syntax::RULE,
    &later_release::RULE,
    &lapsed_acknowledgement::RULE,
    &misplaced_key::RULE,
    &failed_expectation::RULE,
    &misleading_expectation::RULE,
    &refused_step::RULE,
];

/// Finds a rule by its code, such as `CLU001`, ignoring case.
pub fn by_code(code: &str) -> Option<&'static Rule> {
    static BY_CODE: LazyLock<BTreeMap<&str, &Rule>> =
        LazyLock::new(|| RULES.iter().map(|rule| (rule.code, *rule)).collect());
    BY_CODE.get(code).or_else(|| BY_CODE.get(code.to_ascii_uppercase().as_str())).copied()
}

/// Finds a rule by its name, such as `double-hop`, ignoring case.
pub fn by_name(name: &str) -> Option<&'static Rule> {
    RULES.iter().copied().find(|rule| rule.name.eq_ignore_ascii_case(name))
}

/// Returns whether a change plan that introduces this finding must be rejected: any error, or a warning that
/// the result cannot work.
pub fn blocks_change_plan(finding: &Finding) -> bool {
    match finding.severity {
        Severity::Error => true,
        Severity::Warning => finding.implies(Implication::Unworkable),
        Severity::Info => false,
    }
}

/// Returns whether a rule is about the state of a cluster at one moment, such as a node that is down, and not
/// about its configuration.
pub fn is_runtime_state_rule(code: &str) -> bool {
    by_code(code)
        .is_some_and(|rule| rule.checks.iter().any(|check| matches!(check, Check::State(_) | Check::Import)))
}

/// The rule under which `validate` also reports the entries of `callboard-accepted.toml` that accept nothing.
pub static LAPSED_ACKNOWLEDGEMENT: &Rule = &lapsed_acknowledgement::RULE;

/// Formats a duration in the largest unit that keeps it exact.
fn format_exact_duration(milliseconds: u64) -> String {
    match milliseconds {
        1.. if milliseconds.is_multiple_of(60_000) => format!("{} min", milliseconds / 60_000),
        _ if milliseconds.is_multiple_of(1_000) => format!("{} s", milliseconds / 1_000),
        _ => format!("{milliseconds} ms"),
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_duration_is_never_rounded() {
        assert_eq!(
            [0, 1_500, 90_000, 900_000].map(format_exact_duration),
            ["0 s", "1500 ms", "90 s", "15 min"]
        );
    }

    #[test]
    fn codes_and_names_are_unique_and_in_order_and_pages_begin_with_both() {
        for (position, rule) in RULES.iter().enumerate() {
            let earlier = &RULES[..position];
            assert!(
                earlier.iter().all(|other| other.code != rule.code && other.name != rule.name),
                "{}",
                rule.code
            );
            let family = |code: &str| code.trim_end_matches(|last: char| last.is_ascii_digit()).len();
            let before = earlier
                .last()
                .filter(|before| before.code[..family(before.code)] == rule.code[..family(rule.code)]);
            assert!(before.is_none_or(|before| before.code < rule.code), "{} stands too late", rule.code);
            assert!(rule.page.starts_with(&format!("# {} · {}\n", rule.code, rule.name)), "{}", rule.code);
        }
    }
}
