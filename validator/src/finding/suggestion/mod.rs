//! Automatic fixes for findings. Rules only propose edits, which are applied on request.

mod corrected;
pub(super) mod edit;
mod estate;

pub use corrected::{Corrected, corrected};
pub use edit::{Edit, EstateEdit, EstateTable, EstateValue};

/// The former name of [`EstateTable`].
#[deprecated = "use `EstateTable`"]
#[doc(hidden)]
pub use EstateTable as Table;

/// The former name of [`EstateValue`].
#[deprecated = "use `EstateValue`"]
#[doc(hidden)]
pub use EstateValue as Value;
