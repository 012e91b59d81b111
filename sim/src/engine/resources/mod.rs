//! The lowest layer of the engine: the states, restarts, health checks, services and checkpoints of single
//! resources.

pub(crate) mod checkpoints;
pub(crate) mod failure;
pub(crate) mod health;
pub(crate) mod lease;
pub(crate) mod loops;
pub(crate) mod monitors;
pub(crate) mod offline;
pub(crate) mod online;
pub(crate) mod packages;
pub(crate) mod pending;
pub(crate) mod replicas;
pub(crate) mod restart;
pub(crate) mod services;
pub(crate) mod shared_volumes;
