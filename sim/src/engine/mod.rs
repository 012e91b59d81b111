//! How a cluster behaves: [`step::step`] simulates the next event, and is the only thing that changes a world.
//!
//! Four layers, each of which calls only those below it: [`operator`], [`membership`], [`groups`], [`resources`]. What a
//! layer above must know travels up as news, which [`step`] delivers when the layer below is done.

pub mod canonical;
pub(crate) mod context;
pub mod due;
pub(crate) mod groups;
pub(crate) mod membership;
pub(crate) mod operator;
pub(crate) mod resources;
pub(crate) mod start;
pub mod step;
