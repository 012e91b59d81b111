//! What files say: strings with places, which may be wrong.

pub mod any_value;
pub mod estate;
pub mod keys;
pub mod lesson;
pub mod recorded;
pub mod replica;
pub mod scenario;
pub(crate) mod spelling;
pub mod values;
