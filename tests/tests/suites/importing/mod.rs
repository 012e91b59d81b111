//! `import` and `redact`.

mod collect_all;
mod import;
mod import_laws;
mod import_replicas;
mod redact;
mod redact_laws;
mod server_objects;
