//! The serde types of the input files. Values keep their source locations, and are not validated yet.
//!
//! The doc comments of these types become the descriptions in the JSON Schemas.

pub(crate) mod any_value;
pub mod call;
pub mod estate;
pub mod keys;
pub(crate) mod lesson;
pub(crate) mod recorded;
pub mod replica;
pub mod scenario;
pub mod secrets;
pub mod space;
pub mod spelling;
pub(crate) mod stored;
pub mod values;
