//! Prints the entries for `callboard-accepted.toml`. The whole section is valid TOML, and is never wrapped.

use std::collections::BTreeSet;
use std::io::{self, Write};

use callboard_text::printable;
use callboard_validator::finding::ACCEPTED_FILE_NAME;

use crate::json::accepted::OfferedEntryV1;

/// The name of the section for `--show`.
pub(crate) const SECTION: &str = "accept";

pub(crate) fn print(entries: &[OfferedEntryV1], out: &mut dyn Write) -> io::Result<()> {
    if entries.is_empty() {
        return Ok(());
    }
    writeln!(out, "# If a cause is intended, copy its entry to {ACCEPTED_FILE_NAME}, and give your reason.")?;
    writeln!(
        out,
        "# Keep that file in or above the folder of the input; for the weekly job, beside servers.txt."
    )?;

    let mut printed = BTreeSet::new();
    for entry in entries.iter().filter(|entry| printed.insert(&entry.lines)) {
        writeln!(out, "\n# {}", printable(&entry.text))?;
        entry.lines.iter().try_for_each(|line| writeln!(out, "{}", printable(line)))?;
    }
    Ok(())
}
