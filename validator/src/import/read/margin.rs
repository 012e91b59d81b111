//! Removes the text that a build server, Ansible or a code viewer puts in front of every line of a table.

use super::console::Line;
use super::table::is_rule;

const MAX_MARGIN: usize = 64;

/// Strips timestamps, line numbers and similar margins. The dashes below a heading show where a margin ends.
pub(super) fn strip(lines: &mut [Line<'_>]) {
    let (mut at, mut done) = (1, 0);
    while at < lines.len() {
        if let Some(margin) = margin_of_rule(lines[at].text) {
            let has_margin = |line: &&Line<'_>| without(line.text, margin).is_some();
            let above = lines[done..at].iter().rev().take_while(has_margin).count();
            if above > 0 {
                done = at + lines[at..].iter().take_while(has_margin).count();
                for line in &mut lines[at - above..done] {
                    line.text = without(line.text, margin).unwrap_or(line.text);
                }
            }
        }
        at = done.max(at + 1);
    }
}

fn margin_of_rule(line: &str) -> Option<&str> {
    let (margin, rule) = line.split_at(line.find("--").filter(|start| *start < MAX_MARGIN)?);
    let rule = rule.trim_end_matches(['"', ',']).trim_end();
    Some(margin.trim())
        .filter(|margin| !margin.is_empty() && !is_rule(line) && rule.contains(' ') && is_rule(rule))
}

/// Returns the rest of a line that begins with the margin, whatever its digits are.
fn without<'a>(line: &'a str, margin: &str) -> Option<&'a str> {
    let is_digit = |c: char| c.is_ascii_digit();
    let mut rest = line.trim_start();
    for part in margin.as_bytes().chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit()) {
        rest = match part[0].is_ascii_digit() {
            true => rest.strip_prefix(is_digit)?.trim_start_matches(is_digit),
            false => rest.strip_prefix(str::from_utf8(part).ok()?)?,
        };
    }
    // Ansible prints each line as a JSON string.
    Some(if margin.ends_with('"') {
        rest.trim_end_matches(',').trim_end_matches('"').trim_end()
    } else {
        rest
    })
}
