//! The one gate for advice. Other modules propose fixes; only this one says that a fix is proved.
//!
//! `gate` applies a fix to a copy of the cluster and tests the result, and `selection` finds which of several fixes
//! pass. The fixes come from `cures` for the problems of a checkup, from `suggestions` for the automatic fixes of
//! findings, and from `ssis_plan`. Recoveries and the fixes of `hop` are simulated by their own searches.
//!
//! An answer needs a [`Proved`] for the labels `Fix` and `Recover`, for a patch, and for a next step that plans a change.
//! All other advice has the label `Try`.

#![allow(clippy::disallowed_methods, reason = "this is the gate")]

mod cures;
mod gate;
mod selection;
mod ssis_plan;
mod suggestions;
mod worded;

pub use self::cures::with_proofs;
pub use callboard_diagnosis::proof::{Proved, Refutation};

pub use self::suggestions::{CheckedFile, Suggestions};

pub use self::worded::{proof_of_fix_plan, proof_of_problem};

pub use self::gate::proof_of_layout_plan;
