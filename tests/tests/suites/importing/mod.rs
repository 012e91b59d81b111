//! `import` and `redact`.

mod change_laws;
mod collect_all;
mod collect_flaws;
mod collected_fields;
mod fact_laws;
mod import;
mod import_laws;
mod import_replicas;
mod redact;
mod redact_laws;
mod saved_results;
mod server_objects;
