//! Words the way to an answer. It never repeats the guess, which may hold a password or a real command.

use callboard_text::phrases::quote_argument;
use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::what_if::InvalidArgument;

use super::slots::{Steps, has_placeholder};
use crate::disk::{STANDARD_INPUT, path_from_portable_name};
use crate::inputs::has_extension;

const MANUAL_PAGE: &str = "See \"Will this change cause downtime?\" in the manual: docs/downtime.md";

/// A row's way to an answer, applied to the user's cluster.
pub(super) enum Advice {
    Simulate(Steps),
    Edit(String),
    Plan(&'static str),
    NotSimulated(&'static str),
    Serve,
    /// No row fits, so the first error stays.
    Unknown(InvalidArgument),
}

/// Returns the message for the change `title` on the estate `name`, for which the user has `typed` a path.
pub(super) fn lines(title: &str, advice: &Advice, name: &str, typed: &str) -> Vec<String> {
    let file = quote_argument(typed);
    let mut lines = match advice {
        Advice::Simulate(Steps { words, choices }) => {
            let words = words
                .iter()
                .map(|word| if has_placeholder(word) { word.clone() } else { quote_argument(word) });
            let mut lines = vec![
                format!("what-if does not take these words; to simulate {title}, run:"),
                format!("  callboard what-if {file} {}", Vec::from_iter(words).join(" ")),
            ];
            lines.extend((!choices.is_empty()).then(|| format!("where {}", choices.join(", and "))));
            lines
        }
        Advice::Edit(edit) => {
            let mut lines =
                vec![format!("to simulate {title}, give `plan` an edited copy of the estate file:")];
            let steps = edit_steps(edit, name, typed);
            lines.extend((1..).zip(steps).map(|(number, step)| format!("  {number}. {step}")));
            lines
        }
        Advice::Plan(change) => {
            vec![
                format!("to simulate {title}, use `plan`:"),
                format!("  callboard plan {file} --change {change}"),
            ]
        }
        Advice::NotSimulated(advice) => {
            vec![format!("callboard cannot simulate {title}"), (*advice).to_owned()]
        }
        Advice::Serve => vec![
            format!(
                "what-if cannot simulate {title} in PowerShell or T-SQL; `serve` runs scripts on a mock of your cluster:"
            ),
            "  callboard serve --help".to_owned(),
        ],
        Advice::Unknown(InvalidArgument { message, help, .. }) => vec![
            help.as_ref().map_or_else(|| message.clone(), |help| format!("{message}; {help}")),
            "For a change of structure, give `callboard plan` an edited copy of the estate file.".to_owned(),
        ],
    };

    lines.push(MANUAL_PAGE.to_owned());
    lines
}

/// Lists the steps from the user's file to a plan. The copy stays beside the original, whose paths are relative.
fn edit_steps(edit: &str, name: &str, typed: &str) -> Vec<String> {
    let is_export = name != typed && !has_extension(name, &["toml"]);
    let file = quote_argument(typed);
    let (first, current) = if is_export {
        let folder = unused_name("cluster", "");
        (Some(format!("callboard import {file} -o {folder}")), format!("{folder}/estate.toml"))
    } else if typed.starts_with(BUILT_IN_FILE_PREFIX) {
        let copy = unused_name("current", ".toml");
        (Some(format!("callboard example {file} -o {copy}")), copy)
    } else if typed == STANDARD_INPUT {
        let copy = unused_name("current", ".toml");
        (Some(format!("save the estate as {copy}")), copy)
    } else {
        (None, name.to_owned())
    };

    let folder = current.rfind('/').map_or("", |at| &current[..=at]);
    let desired = quote_argument(&unused_name(&format!("{folder}desired"), ".toml"));
    let current = quote_argument(&current);
    let rest = [
        format!("copy {current} to {desired}, and in the copy {edit}"),
        format!("callboard plan {current} {desired}"),
    ];
    first.into_iter().chain(rest).collect()
}

/// Numbers a name if it is taken, so that following the advice overwrites nothing.
fn unused_name(stem: &str, extension: &str) -> String {
    let mut name = format!("{stem}{extension}");
    let mut number = 1;
    while path_from_portable_name(&name).exists() {
        number += 1;
        name = format!("{stem}-{number}{extension}");
    }
    name
}
