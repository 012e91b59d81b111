//! Lets a key index a table of an estate that is held as JSON.

use std::ops::{Index, IndexMut};

use serde_json::Value as Json;

use super::Key;

/// Looks up a key in a table of an estate. Gives null if the key is omitted.
impl Index<Key> for Json {
    type Output = Json;

    fn index(&self, key: Key) -> &Json {
        &self[key.name()]
    }
}

impl IndexMut<Key> for Json {
    fn index_mut(&mut self, key: Key) -> &mut Json {
        &mut self[key.name()]
    }
}
