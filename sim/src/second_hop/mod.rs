//! Decides which client can reach which SSIS package store, in two ways: by Microsoft's documentation of when
//! a double hop fails, and by simulating a KDC. The two results are always kept separate (`delegation:D-77`).
//!
//! The decision is made in `follow`. Microsoft's rule is in `decisions/double_hop.rs`, and the KDC in `delegation`.

#[doc(hidden)]
pub mod before_and_after;
pub(crate) mod change;
#[doc(hidden)]
pub mod cited;
pub mod conditions;
pub mod domain;
pub mod follow;
pub(crate) mod kdc_only;
#[doc(hidden)]
pub mod listed;
pub mod names;
pub mod placement;
pub mod regroup;
pub mod remedy;
pub mod seats;
pub mod table;
pub mod target;
pub mod words;

/// The note for users that Microsoft does not support delegation by the SSIS service (`delegation:D-71`,
/// `D-72`).
pub const NOT_SUPPORTED: &str = "not supported by Microsoft for this service";
