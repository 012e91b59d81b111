//! Removes the text that a build server, Ansible or a code viewer puts in front of every line of a table.

use super::console::ConsoleLine;
use super::table::is_underline;

const MAX_MARGIN_WIDTH: usize = 64;

/// Strips timestamps, line numbers and similar margins. The dashes below a heading show where a margin ends.
pub(super) fn strip_margins(lines: &mut [ConsoleLine<'_>]) {
    let (mut at, mut done) = (1, 0);
    while at < lines.len() {
        if let Some(margin) = margin_before_underline(lines[at].text) {
            let has_margin = |line: &&ConsoleLine<'_>| strip_margin(line.text, margin).is_some();
            let above = lines[done..at].iter().rev().take_while(has_margin).count();
            if above > 0 {
                done = at + lines[at..].iter().take_while(has_margin).count();
                for line in &mut lines[at - above..done] {
                    line.text = strip_margin(line.text, margin).unwrap_or(line.text);
                }
            }
        }
        at = done.max(at + 1);
    }
}

fn margin_before_underline(line: &str) -> Option<&str> {
    let (margin, rule) = line.split_at(line.find("--").filter(|start| *start < MAX_MARGIN_WIDTH)?);
    let rule = rule.trim_end_matches(['"', ',']).trim_end();
    Some(margin.trim()).filter(|margin| {
        !margin.is_empty() && !is_underline(line) && rule.contains(' ') && is_underline(rule)
    })
}

/// Returns the rest of a line that begins with `margin`. Digits may differ, as they do in timestamps and line
/// numbers.
fn strip_margin<'a>(line: &'a str, margin: &str) -> Option<&'a str> {
    let is_digit = |c: char| c.is_ascii_digit();
    let mut rest = line.trim_start();
    for part in margin.as_bytes().chunk_by(|byte, next| byte.is_ascii_digit() == next.is_ascii_digit()) {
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
