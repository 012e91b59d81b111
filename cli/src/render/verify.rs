//! Renders the comparison of simulated Kerberos results with those recorded from real domain controllers.

use std::io::{self, Write};

use callboard_sim::delegation::mode::KdcMode;
use callboard_text::printable;
use callboard_validator::recorded::{CaseTable, Mismatch, Tally, VerificationReport};
use callboard_validator::syntax::Complaint;

/// Prints the notes and errors from reading a file of recorded Kerberos test cases, each with its position.
pub(crate) fn print_case_file_problems(table: &CaseTable, err: &mut dyn Write) -> io::Result<()> {
    let mut print = |severity: &str, complaint: &Complaint| {
        let position = table.sources.position(complaint.place);
        let name = printable(&table.sources.get(complaint.place.source).name);
        let help = complaint.help.as_ref().map_or_default(|help| format!("; {}", printable(help)));
        let (line, column, message) = (position.line, position.column, printable(&complaint.message));
        writeln!(err, "{severity}: {name}:{line}:{column}: {message}{help}")
    };
    table.notes.iter().try_for_each(|note| print("note", note))?;
    table.complaints.iter().try_for_each(|complaint| print("error", complaint))
}

/// Prints every mismatch between simulated Kerberos results and those recorded from real domain controllers,
/// the counts for each KDC mode, and the totals.
pub(crate) fn render(
    table: &CaseTable,
    verified: &VerificationReport,
    out: &mut dyn Write,
) -> io::Result<()> {
    let Tally { passed, failed, unknown } = verified.total();
    match (passed, failed) {
        (0, 0) => {}
        (_, 0) => writeln!(out, "PASS  {passed} of {passed} simulated results match the record\n")?,
        _ => {
            writeln!(
                out,
                "FAIL  {failed} of {} simulated results differ from the record\n",
                passed + failed
            )?;
        }
    }
    for mismatch in &verified.mismatches {
        print_mismatch(table, mismatch, out)?;
    }
    for (mode, Tally { passed, failed, unknown }) in KdcMode::ALL.iter().filter_map(|mode| {
        let tally = verified.modes.get(mode)?;
        Some((mode, *tally))
    }) {
        write!(out, "{}: {passed} passed, {failed} failed", mode.name())?;
        writeln!(out, "{}", if unknown > 0 { format!(", {unknown} unknown") } else { String::new() })?;
    }
    writeln!(out, "{unknown} unknown")?;
    writeln!(out, "{passed} passed, {failed} failed")
}

fn print_mismatch(table: &CaseTable, mismatch: &Mismatch, out: &mut dyn Write) -> io::Result<()> {
    let line = table.sources.position(mismatch.place).line;
    let name = printable(&table.sources.get(mismatch.place.source).name);
    writeln!(out, "{} as {} ({name}:{line})", printable(&mismatch.case), mismatch.mode.name())?;
    writeln!(out, "  expected: {}", printable(&mismatch.expected))?;
    writeln!(out, "  found:    {}", printable(&mismatch.came))?;
    let why = mismatch.why.map_or_default(|why| format!(": {why}"));
    writeln!(out, "  decided by {}{why} ({})", mismatch.step.name(), mismatch.rules.join(", "))?;
    for difference in &mismatch.differences {
        let (expected, found) = (printable(&difference.expected), printable(&difference.came));
        writeln!(out, "  {}: expected `{expected}`, found `{found}`", difference.what)?;
    }
    writeln!(out)
}
