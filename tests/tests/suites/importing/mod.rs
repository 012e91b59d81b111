//! `import` and `redact`.

mod advice_laws;
mod change_laws;
mod collect_all;
mod collect_flaws;
mod collected_fields;
mod distributed;
mod every_value;
mod fact_laws;
mod fact_sources;
mod first_run;
mod gap_laws;
mod headroom;
mod import;
mod import_laws;
mod import_replicas;
mod measured_faults;
mod redact;
mod redact_laws;
mod repair_laws;
mod saved_results;
mod server_objects;
mod source_laws;
mod source_pairs;
mod ssis_sources;
mod symptom_laws;
mod weekly;
