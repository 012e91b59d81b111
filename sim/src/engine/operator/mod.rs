//! The top layer of the engine: the commands, faults and settings changes of an administrator or script.

pub(crate) mod faults;
pub(crate) mod instances;
pub(crate) mod orders;
pub(crate) mod replicas;
pub(crate) mod script;
pub(crate) mod settings;
