//! Renders the `--show` sections of `import`.

use std::io::{self, Write};

use callboard_text::printable;

use crate::json::import::ImportV1;

pub(crate) const SECTION_NAMES: &[&str] = &["files", "findings", "not-understood"];

pub(crate) fn print_section(result: &ImportV1, name: &str, out: &mut dyn Write) -> io::Result<()> {
    let notes = match name {
        "files" => &result.files,
        "findings" => &result.findings,
        _ => &result.not_understood,
    };
    if !notes.is_empty() {
        writeln!(out, "{}", name.replace('-', " "))?;
    }
    notes.iter().try_for_each(|note| writeln!(out, "  {}: {}", printable(&note.place), printable(&note.text)))
}
