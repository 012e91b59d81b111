//! The static model of estates and scenarios. It is valid by construction: names are resolved to ids, ranges
//! are checked, and dependencies have no cycles. Nothing here changes during a run.

pub mod assumptions;
pub mod availability_group;
pub mod call;
pub mod capacity;
pub mod client;
pub mod cluster;
pub mod decision;
pub mod dependency;
pub mod distributed;
pub mod domain;
#[doc(hidden)]
pub mod down_state;
pub mod effect;
pub mod estate;
pub mod expectation;
pub mod fact;
pub mod fault_class;
#[doc(hidden)]
pub mod flaw;
pub mod group;
pub mod group_set;
pub mod ids;
mod interruption;
#[doc(hidden)]
pub mod logon_check;
pub mod network;
pub mod object;
#[doc(hidden)]
pub mod owners;
pub mod platform;
pub mod promise;
pub mod rates;
pub mod registry;
mod releases;
#[doc(hidden)]
pub mod replica_health;
pub mod resource;
pub mod scenario;
pub mod server_object;
pub mod service;
pub mod service_type;
#[doc(hidden)]
pub mod space;
pub mod spelling;
pub mod ssis;
#[doc(hidden)]
pub mod stall;
pub mod states;
pub mod storage;
pub mod time;
pub mod transfer;
pub mod unknown;
pub mod verb;
pub mod version;
