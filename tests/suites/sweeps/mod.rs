//! `sweep`: every fault of an estate.

mod side_by_side;
mod sites;
mod sweep;
mod sweep_laws;
