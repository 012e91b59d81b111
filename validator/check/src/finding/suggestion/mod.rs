//! Automatic fixes for findings. Rules only propose edits, which are applied on request.

mod corrected;
pub(super) mod edit;
mod estate;

pub use corrected::{Corrected, corrected};
pub use edit::{Edit, EstateEdit, EstateTable, EstateValue};
