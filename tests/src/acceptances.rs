//! The file of accepted problems.

use crate::Said;

/// The name under which `report` looks for it.
pub const FILE: &str = "callboard-accepted.toml";

/// Returns the entries that a command prints for pasting, each with the reason "change 4711".
pub fn printed_entries(said: &Said) -> Vec<String> {
    let blocks = said.out.split("\n\n").filter(|block| block.contains("\n[[accept]]\n"));
    blocks.map(|block| block.trim_end().replace("no reason given yet", "change 4711") + "\n").collect()
}
