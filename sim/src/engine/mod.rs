//! The discrete-event engine. [`step::step`] simulates the next event, and is the only function that changes
//! the simulation state.
//!
//! The handlers form four layers, each of which calls only those below it: `operator`, `membership`,
//! `groups`, `resources`. A lower layer informs a higher one through notifications, which [`step`] delivers
//! once the lower layer is done.
//!
//! | Layer | Subjects |
//! |---|---|
//! | `operator` | orders, scripted steps, faults, settings |
//! | `membership` | nodes, heartbeats, regroup, votes, witness, joining |
//! | `groups` | owner, failover, drain, failback, start order |
//! | `resources` | online and offline, restart, health checks, services, checkpoints, running packages |
//!
//! `context/notifications.rs` lists the notifications, such as: a group is offline, a resource has reached its
//! restart threshold, the witness has failed.
//!
//! Restarts and failovers that no threshold ends are cut off by `resources/loops.rs`, so every driver finds the
//! cluster at rest.
//!
//! # Follow one failure
//!
//! `callboard what-if shipped:ssis-own-role node-power-off N2` simulates these events:
//!
//! * 0 s, `ScriptStepDue` (operator): N2 loses power. Nobody else knows.
//! * 5 s, `HeartbeatsMissed` (membership): N1 has missed five heartbeats and starts a regroup.
//! * 5.6 s, `RegroupSettled` (membership): N1 removes N2 and is one vote short, so it asks for the witness.
//! * 11.6 s, `WitnessArbitrated` (membership, groups, resources): N1 wins. It becomes the owner of N2's groups and
//!   starts their resources.
//! * 21.6 s, `OnlineCompleted` (resources): disk P is online, so SSIS starts and reads its configuration.
//! * 26.6 s, `OnlineCompleted` (resources): SSIS is online.

pub mod canonical;
pub(crate) mod context;
pub mod due;
pub(crate) mod groups;
pub(crate) mod membership;
pub(crate) mod operator;
pub(crate) mod resources;
pub(crate) mod start;
pub mod step;
