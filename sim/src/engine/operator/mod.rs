//! What an operator does, or a script in their place: orders, faults, changed settings.

pub(crate) mod faults;
pub(crate) mod instances;
pub(crate) mod orders;
pub(crate) mod replicas;
pub(crate) mod script;
pub(crate) mod settings;
