//! Settings that could not be imported from the real cluster. The simulation uses their defaults, and the
//! output says so.

use super::estate::Estate;
use super::ids::GroupId;
use super::object::Object;

/// A setting whose real value is unknown because it was not imported.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnknownFact {
    /// The object that has the setting.
    pub of: Object,
    /// The setting's key in estate files.
    pub key: &'static str,
}

impl UnknownFact {
    /// The role that the setting belongs to, if any.
    pub fn role(&self, estate: &Estate) -> Option<GroupId> {
        match self.of {
            Object::Group(role) => Some(role),
            Object::Resource(resource) => Some(estate.resources[resource].group),
            _ => None,
        }
    }
}
