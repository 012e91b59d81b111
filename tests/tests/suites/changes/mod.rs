//! `plan`, `apply`, `gate` and `serve`, and the PowerShell that callboard prints.

mod change_script;
mod dr_test;
mod faulty_groups;
mod fix;
mod fix_laws;
mod gate;
mod key_laws;
mod many_groups;
mod moved_roles_laws;
mod plan;
mod plan_cloud;
mod plan_group_laws;
mod plan_groups;
pub(crate) mod plan_laws;
mod plan_procedures;
mod plan_replicas;
mod printed_commands;
mod printed_sql;
mod real_backend;
mod round_trips;
mod scenario_laws;
pub(crate) mod serve;
mod serve_sql;
mod ssis_layouts;
mod ssis_trips;
mod state_laws;
mod upgrades;
