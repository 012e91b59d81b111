//! The discrete-event engine. [`step::step`] simulates the next event, and is the only function that changes
//! the simulation state.
//!
//! The handlers form four layers, each of which calls only those below it: `operator`, `membership`,
//! `groups`, `resources`. A lower layer informs a higher one through notifications, which [`step`] delivers
//! once the lower layer is done.

pub mod canonical;
pub(crate) mod context;
pub mod due;
pub(crate) mod groups;
pub(crate) mod membership;
pub(crate) mod operator;
pub(crate) mod resources;
pub(crate) mod start;
pub mod step;
