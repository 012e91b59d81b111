//! Facts that an estate says were not read. The simulation goes on as if the key were left out; answers say so.

use super::estate::Estate;
use super::ids::GroupId;
use super::object::Object;

/// A key whose value nobody knows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnknownFact {
    /// Whose key it is.
    pub of: Object,
    /// The key, as an estate writes it.
    pub key: &'static str,
}

impl UnknownFact {
    /// The role that it is about, if it is about one.
    pub fn role(&self, estate: &Estate) -> Option<GroupId> {
        match self.of {
            Object::Group(role) => Some(role),
            Object::Resource(resource) => Some(estate.resources[resource].group),
            _ => None,
        }
    }
}
