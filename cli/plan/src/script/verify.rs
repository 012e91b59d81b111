//! Decides whether a file is the script of a plan.

use callboard_validator::source::text::decode;

use super::{plan_hash_in, release_in};

/// The reason why a file cannot pass for the script that was approved.
pub enum Mismatch {
    OtherPlan,
    /// Only the release that wrote a script can verify it. The earliest ones did not state themselves.
    OtherRelease(Option<String>),
    /// It has the same text, but not the same checksum.
    Reencoded,
    Edited {
        line: usize,
    },
    /// Comments follow it that are no signature.
    Commented {
        line: usize,
    },
}

/// Compares a file with the script that this release writes. Only a signature may follow it.
pub fn compare(file: &[u8], script: &str) -> Result<(), Mismatch> {
    if file.strip_prefix(script.as_bytes()).is_some_and(|rest| is_signature(&String::from_utf8_lossy(rest))) {
        return Ok(());
    }
    let is_comment = |line: &[u8]| line.first().is_none_or(|first| *first == b'#');
    let appended = file.strip_prefix(script.as_bytes());
    if appended.is_some_and(|rest| rest.split(|byte| b"\r\n".contains(byte)).all(is_comment)) {
        return Err(Mismatch::Commented { line: script.lines().count() + 1 });
    }
    let text =
        decode(file.to_vec()).map_or_else(|_| String::from_utf8_lossy(file).into_owned(), |one| one.text);
    if plan_hash_in(&text).is_some_and(|hash| Some(hash) != plan_hash_in(script)) {
        return Err(Mismatch::OtherPlan);
    }
    if release_in(&text) != release_in(script) {
        return Err(Mismatch::OtherRelease(release_in(&text).map(str::to_owned)));
    }
    let same = text.lines().zip(script.lines()).take_while(|(found, written)| found == written).count();
    let rest = Vec::from_iter(text.lines().skip(same)).join("\n");
    let has_same_text = same == script.lines().count() && is_signature(&rest);
    Err(if has_same_text { Mismatch::Reencoded } else { Mismatch::Edited { line: same + 1 } })
}

/// Accepts one signature block, or nothing. Not every comment is harmless: `#Requires` loads modules.
fn is_signature(text: &str) -> bool {
    let is_base64 = |data: &str| data.chars().all(|one| one.is_ascii_alphanumeric() || "+/=".contains(one));
    match &Vec::from_iter(text.split(['\r', '\n']).filter(|line| !line.is_empty()))[..] {
        [] => true,
        ["# SIG # Begin signature block", data @ .., "# SIG # End signature block"] => {
            data.iter().all(|line| line.strip_prefix("# ").is_some_and(is_base64))
        }
        _ => false,
    }
}
