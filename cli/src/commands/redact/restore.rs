//! `redact --restore`: puts the original names back into output that was produced from an anonymized estate.

use callboard_text::{printable, printable_lines};
use callboard_validator::files::FileNameOrigin;
use callboard_validator::redact::PrivateList;
use callboard_validator::source::input::FileFormat;

use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::write_json;

/// Prints callboard's output about a redacted estate, with the original names put back.
pub(super) fn print_with_original_names(answer: &str, list: &str, io: &mut Io<'_>) -> Result<Exit, Error> {
    let not_a_list = |_| Error::Unreadable {
        name: list.to_owned(),
        why: "it is not a private list; `callboard redact` writes one as FOLDER.private.json".to_owned(),
    };
    let list: PrivateList =
        serde_json::from_str(&inputs::read_text(list, FileNameOrigin::Typed, io)?).map_err(not_a_list)?;
    let text = inputs::read_text(answer, FileNameOrigin::Typed, io)?.replace("\r\n", "\n");
    let restored = match FileFormat::of("", &text) {
        FileFormat::Json => list.restore(&text, &escape_json),
        _ => list.restore(&text, &|name| printable(name).into_owned()),
    };
    write!(io.out, "{}", printable_lines(&restored))?;
    Ok(Exit::Ok)
}

fn escape_json(name: &str) -> String {
    let mut json = Vec::new();
    write_json(&name, &mut json).expect("memory can be written");
    let quoted = json.trim_ascii_end();
    String::from_utf8_lossy(&quoted[1..quoted.len() - 1]).into_owned()
}
