//! The grouped list of commands in `callboard --help`.

use std::fmt::Write;

use clap::Command;

/// The headings of `callboard --help`, each with its commands. A command that is not named here is listed
/// under [`OTHER_COMMANDS_HEADING`].
const COMMAND_GROUPS: [(&str, &[&str]); 3] = [
    ("Everyday commands", &["import", "report", "what-if", "validate", "hop", "explain"]),
    ("Commands for changes", &["diff", "plan", "apply", "gate", "serve"]),
    ("Commands for teaching", &["lesson", "run", "compare"]),
];
const OTHER_COMMANDS_HEADING: &str = "More commands";

/// Replaces clap's single list of commands, which has no headings, with a grouped one.
///
/// The commands are hidden from clap's own list, so man pages and completions must not be made from the
/// result.
pub(crate) fn with_grouped_help(program: Command) -> Command {
    let (heading_style, name_style) =
        (*program.get_styles().get_header(), *program.get_styles().get_literal());
    let all: Vec<&str> = program.get_subcommands().map(Command::get_name).collect();
    let width = all.iter().map(|name| name.len()).max().unwrap_or_default();
    let is_grouped = |name: &&str| COMMAND_GROUPS.iter().any(|(_, names)| names.contains(name));
    let others: Vec<&str> = all.iter().copied().filter(|name| !is_grouped(name)).collect();

    let mut template = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    for (heading, names) in COMMAND_GROUPS.into_iter().chain([(OTHER_COMMANDS_HEADING, others.as_slice())]) {
        let _ = writeln!(template, "\n{heading_style}{heading}:{heading_style:#}");
        for command in names.iter().filter_map(|name| program.find_subcommand(name)) {
            let about = command.get_about().map(ToString::to_string).unwrap_or_default();
            let _ = writeln!(template, "  {name_style}{:width$}{name_style:#}  {about}", command.get_name());
        }
    }
    program
        .help_template(template + "\n{all-args}{after-help}")
        .override_usage("callboard [OPTIONS] <COMMAND>")
        .mut_subcommands(|command| command.hide(true))
}
