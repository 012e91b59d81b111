//! Files that exist only in a test.

use std::collections::BTreeMap;

use callboard_check::files::Files;

use crate::workspace;

/// The files of the workspace, with some replaced or added in memory.
#[derive(Debug, Clone, Default)]
pub struct Overlay(pub BTreeMap<String, Vec<u8>>);

impl Files for Overlay {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        match self.0.get(name) {
            Some(bytes) => Ok(bytes.clone()),
            None => std::fs::read(workspace().join(name)).map_err(|error| error.to_string()),
        }
    }
}
