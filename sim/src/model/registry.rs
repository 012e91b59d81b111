//! Registry values and checkpoints. Names and data are interned: the simulation state holds only their ids.

use super::ids::{DataId, EntryId, ResourceId};

/// The content of each registry value; `None` where the value does not exist.
pub type Values = super::ids::IdVec<EntryId, Option<DataId>>;

/// The name of a registry value, relative to `HKEY_LOCAL_MACHINE`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    /// The path of the registry key, as first written in the input.
    pub key: String,
    /// The name of the registry value; empty for the key's default value.
    pub value: String,
}

/// A registry checkpoint: a key that the cluster restores on each node where its resource starts
/// (`wsfc:W-CHK-01`).
#[derive(Debug, Clone)]
pub struct Checkpoint {
    /// The resource that the registry checkpoint belongs to.
    pub resource: ResourceId,
    /// The path of the checkpointed registry key, as written in the input.
    pub key: String,
    /// The registry values at or below the checkpointed key.
    pub covers: Vec<EntryId>,
    /// The saved data of each covered registry value, parallel to `covers`; `None` starts with the values on
    /// the owner node (`wsfc:W-CHK-06`).
    pub copy: Option<Vec<Option<DataId>>>,
}

/// Returns whether the registry key `key` is `root` or lies below it, ignoring case.
pub fn is_at_or_below(key: &str, root: &str) -> bool {
    match (key.get(..root.len()), key.as_bytes().get(root.len())) {
        (Some(start), None) => start.eq_ignore_ascii_case(root),
        (Some(start), Some(b'\\')) => start.eq_ignore_ascii_case(root),
        _ => false,
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::is_at_or_below;

    #[test]
    fn a_key_is_below_a_root_only_at_a_separator() {
        assert!(is_at_or_below(r"SOFTWARE\A", r"software\a"));
        assert!(is_at_or_below(r"SOFTWARE\A\B", r"software\a"));
        assert!(!is_at_or_below(r"SOFTWARE\AB", r"SOFTWARE\A"));
        assert!(!is_at_or_below(r"SOFTWARE", r"SOFTWARE\A"));
        assert!(!is_at_or_below("Ä", "A"), "a root that ends inside a character is no prefix");
    }
}
